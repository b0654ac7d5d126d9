using System.Reflection;
using Newtonsoft.Json;
using Newtonsoft.Json.Serialization;

namespace Actors.GrainState.Json;

/// <summary>A union of F#, such as an option, in the JSON of Json.NET. Its converter reads the fields before it knows their types, and so
/// loses offsets and decimal places. By reflection, because only some applications have FSharp.Core.</summary>
internal sealed class UnionShape : Shape
{
    private readonly UnionCase[] _cases;
    private readonly MethodInfo _tag;

    public UnionShape(Type type, IContractResolver contracts)
        : base(type)
    {
        IsOfFSharp = true;
        _cases =
        [
            .. ((object[])Ask("FSharpType", "GetUnionCases", type)).Select(each => new UnionCase(
                (string)each.GetType().GetProperty("Name")!.GetValue(each)!,
                (PropertyInfo[])each.GetType().GetMethod("GetFields")!.Invoke(each, null)!,
                (MethodInfo)Ask("FSharpValue", "PreComputeUnionConstructorInfo", each)
            )),
        ];
        var tag = Ask("FSharpValue", "PreComputeUnionTagMemberInfo", type);
        _tag = tag as MethodInfo ?? ((PropertyInfo)tag).GetMethod!;
        (CaseName, FieldsName) = (NameOf("Case"), NameOf("Fields"));

        object Ask(string owner, string method, object subject) =>
            FSharpMarkOf(type)!
                .AttributeType.Assembly.GetType($"Microsoft.FSharp.Reflection.{owner}")!
                .GetMethod(method)!
                .Invoke(null, [subject, null])!;

        string NameOf(string name) => (contracts as DefaultContractResolver)?.GetResolvedPropertyName(name) ?? name;
    }

    public string CaseName { get; }

    public string FieldsName { get; }

    public UnionCase CaseOf(object value) => _cases[(int)(_tag.IsStatic ? _tag.Invoke(null, [value]) : _tag.Invoke(value, null))!];

    /// <exception cref="JsonSerializationException">The union has no such case.</exception>
    public UnionCase Find(string name, int fields) =>
        Array.Find(_cases, each => each.Name == name && each.Fields.Length == fields)
        ?? throw new JsonSerializationException($"{Type} has no case '{name}' with {fields} fields. Declare the case as it was stored.");
}

/// <summary>One case of a union.</summary>
internal sealed record UnionCase(string Name, PropertyInfo[] Fields, MethodInfo Constructor)
{
    public Place[] Places { get; } = [.. Fields.Select(each => new Place(each.PropertyType))];
}
