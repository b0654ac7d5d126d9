using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;

namespace Actors.GrainState.Json;

/// <summary>What a serializer does with a sample state, in 30 bits that each version records. The class of a serializer tells nothing: one
/// class has many settings, and may be renamed. The bits are stored, so the sample and the meaning of each bit never change.</summary>
internal readonly record struct SerializerForm(int Bits)
{
    private const int NamesMask = (1 << 20) - 1,
        DatesShift = 20,
        Renaming = 1 << 22,
        Custom = 1 << 23,
        Fields = 1 << 24,
        PrivateSetters = 1 << 25,
        FilledCollections = 1 << 26;

    private const string SampleText = "sample";

    /// <summary>A hash of the names that lead to a member's value.</summary>
    public int Names => Bits & NamesMask;

    /// <summary>Whether these names are more than another spelling of the member's name, as with a prefix or an envelope.</summary>
    public bool Renames => Has(Renaming);

    public DateOrder Dates => (DateOrder)(Bits >> DatesShift) & (DateOrder.DayFirst | DateOrder.MonthFirst);

    /// <summary>Null if the serializer takes only the application's classes, as with generated code.</summary>
    /// <param name="isCustom">Whether a serializer or resolver class of the application takes part. Such code may treat large states, or
    /// some classes, unlike the sample.</param>
    public static SerializerForm? Of(IInspectedSerializer serializer, bool isCustom)
    {
        try
        {
            var bytes = serializer.Serialize(Sample.Filled());
            var read = serializer.Deserialize<Sample>(bytes, static _ => { })!;
            return new(
                BitsOf(bytes)
                    | (isCustom ? Custom : 0)
                    | (read.PublicField == 1 ? Fields : 0)
                    | (read.PrivateSetter == 1 ? PrivateSetters : 0)
                    | (read.FilledCollection is [1] ? FilledCollections : 0)
            );
        }
        catch (Exception exception) when (!MemoryShortage.Is(exception))
        {
            return null;
        }
    }

    /// <summary>Whether the serializer is known to read members of this kind.</summary>
    public bool Keeps(Member member) =>
        member switch
        {
            { Access: Access.Public, Info: System.Reflection.FieldInfo } => Has(Fields),
            { Access: Access.Public } => true,
            { Access: Access.Marked } => false,
            _ => Has(PrivateSetters) || (Has(FilledCollections) && member.Place.Type.GetMethod("Clear", [])?.ReturnType == typeof(void)),
        };

    private static int BitsOf(BinaryData sample)
    {
        using var document = PlainJson.Parse(sample);
        if (document?.RootElement is not { ValueKind: JsonValueKind.Object } root)
            return 0;
        var texts = TextsOf(root, "").ToList();
        var path = texts.Find(each => each.Text is SampleText).Path ?? string.Concat(root.EnumerateObject().Select(each => each.Key()));
        var dates = texts.Aggregate(DateOrder.None, (all, each) => all | Conversions.OrderOf(each.Text, Sample.Filled().PlainDate));
        return (BinaryPrimitives.ReadInt32BigEndian(SHA256.HashData(Encoding.UTF8.GetBytes(path))) & NamesMask)
            | (ClassMembers.AreAlike(Member.Joined(path), nameof(Sample.PlainText)) ? 0 : Renaming)
            | ((int)dates << DatesShift);
    }

    private static IEnumerable<(string Path, string Text)> TextsOf(JsonElement node, string path) =>
        node.ValueKind switch
        {
            JsonValueKind.String => [(path, node.Text())],
            JsonValueKind.Object => node.EnumerateObject().SelectMany(each => TextsOf(each.Value, path + each.Key())),
            _ => [],
        };

    private bool Has(int bit) => (Bits & bit) != 0;

    internal sealed class Sample
    {
        public int PublicField;

        public string? PlainText { get; set; }

        public DateTime PlainDate { get; set; }

        public int PrivateSetter { get; private set; }

        public List<int> FilledCollection { get; } = [];

        /// <summary>The date has no time and no zone, so that each format keeps it.</summary>
        public static Sample Filled() =>
            new()
            {
                PublicField = 1,
                PlainText = SampleText,
                PlainDate = new(2033, 4, 10),
                PrivateSetter = 1,
                FilledCollection = { 1 },
            };
    }
}
