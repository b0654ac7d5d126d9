using System.ComponentModel;
using System.Dynamic;
using System.Globalization;
using System.Numerics;
using System.Runtime.Serialization;
using Newtonsoft.Json;
using Newtonsoft.Json.Converters;
using Newtonsoft.Json.Linq;
using static Actors.GrainState.Tests.OddStates;

namespace Actors.GrainState.Tests;

/// <summary>Values that converters, or special rules of Json.NET, write and read.</summary>
internal static class ConvertedStates
{
    public static readonly Dictionary<string, StateCase> All = new()
    {
        ["a grain whose key looks like a date"] = Whole(Hold(GrainId.Create("day", "2026-01-02T03:04:05Z"))),
        ["a number of 400 digits"] = Whole(Hold(BigInteger.Pow(10, 400))),
        ["a string as a sequence"] = Whole(Hold<IEnumerable<char>>("abc")),
        ["null as a token"] = Whole(new List<JToken> { JValue.CreateNull() }),
        ["raw JSON"] = Whole(Hold(new JRaw("""{"a":1}"""))),
        ["a converter that writes null"] = Whole(new List<Maybe> { new(null), new(1) }),
        ["a member whose converter writes null"] = Whole(Hold(new Maybe(null))),
        ["constants with Json.NET's attribute"] = Whole(new Versioned { Count = 1 }),
        ["keys with a converter and no equality"] = Whole(new Dictionary<Tag, int> { [new("a")] = 1 }),
        ["keys of enums"] = Whole(
            new Dictionary<Rights, int>
            {
                [Rights.Read] = 1,
                [Rights.Read | Rights.Write] = 2,
                [(Rights)64] = 3,
            }
        ),
        ["an expando in an expando"] = Whole(Hold(Expando(Expando("a")))),
        ["objects of .NET"] = Whole(Hold((new Version(1, 2), (Half)1.5, Int128.MaxValue, new Complex(1, 2), new Vector3(1, 2, 3)))),
    };

    private static ExpandoObject Expando(object inner)
    {
        var expando = new ExpandoObject();
        expando.TryAdd("inner", inner);
        return expando;
    }

    [Flags]
    internal enum Rights
    {
        [EnumMember(Value = "r")]
        Read = 1,
        Write = 2,
    }

    [JsonConverter(typeof(Converter))]
    internal sealed record Maybe(long? Value)
    {
        private sealed class Converter : JsonConverter<Maybe>
        {
            public override void WriteJson(JsonWriter writer, Maybe? value, JsonSerializer serializer) => writer.WriteValue(value!.Value);

            public override Maybe ReadJson(JsonReader reader, Type type, Maybe? present, bool hasPresent, JsonSerializer serializer) =>
                new((long?)reader.Value);
        }
    }

    internal sealed class Versioned
    {
        [JsonProperty]
        public const int Version = 2;

        [JsonProperty]
        public static readonly string Kind = "order";

        public int Count { get; set; }
    }

    [TypeConverter(typeof(Converter))]
    internal sealed class Tag(string text)
    {
        public override string ToString() => text;

        private sealed class Converter : TypeConverter
        {
            public override bool CanConvertFrom(ITypeDescriptorContext? context, Type source) => source == typeof(string);

            public override object ConvertFrom(ITypeDescriptorContext? context, CultureInfo? culture, object value) =>
                new Tag((string)value);
        }
    }

    internal sealed class Stamped
    {
        [JsonConverter(typeof(UnixDateTimeConverter))]
        public DateTime At { get; set; } = DateTime.UnixEpoch;
    }

    internal sealed class Scripted
    {
        [JsonConverter(typeof(JavaScriptDateTimeConverter))]
        public DateTime At { get; set; }
    }
}
