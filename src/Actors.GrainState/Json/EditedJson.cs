using System.Text.Json;

namespace Actors.GrainState.Json;

/// <summary>Recognizes JSON from a feed's table that a grain would misread. Metadata counts only at the beginning of an object, and
/// <c>jsonb</c> sorts the keys.</summary>
internal static class EditedJson
{
    private const string Remedy = "Edit the output of 'actors state get' instead.";

    /// <summary>Why the JSON must not be stored; null if nothing shows that.</summary>
    /// <param name="isTransactional">Whether the state must be Orleans' record of a transactional state.</param>
    public static string? ProblemOf(ReadOnlyMemory<byte> json, bool isTransactional = false)
    {
        using var document = PlainJson.Parse(json);
        return document?.RootElement is not { } root ? null
            : isTransactional && PlainJson.CommittedIn(root) is null
                ? $"The state is transactional, and the JSON lacks Orleans' record around the value. {Remedy}"
            : ProblemOf(root, new StoredObjects(root, static _ => null));
    }

    private static string? ProblemOf(JsonElement node, StoredObjects objects)
    {
        if (node.ValueKind is JsonValueKind.Array)
            foreach (var item in node.EnumerateArray())
                if (ProblemOf(item, objects) is { } problem)
                    return problem;
        if (node.ValueKind is not JsonValueKind.Object || Header.Of(node) is not { IsHanded: false } header)
            return null;
        for (var body = header.BodyOf(node); body.MoveNext(); )
        {
            var member = body.Current;
            if (node.GetPropertyCount() == 1 && (member.Is(PlainJson.Cycle) || member.Is(PlainJson.Omitted)))
                return $"The JSON is the plain form, which has '{member.Name}' in the place of an object. {Remedy}";
            if (member.Value.ValueKind is JsonValueKind.String && IsMisplaced(member, header, objects))
                return $"The keys of an object were reordered, as by jsonb, so the grain would read '{member.Name}' as data. {Remedy} "
                    + "If the key is data, use the option --raw of 'actors state set'.";
            if (ProblemOf(member.Value, objects) is { } problem)
                return problem;
        }
        return null;
    }

    private static bool IsMisplaced(JsonProperty member, Header header, StoredObjects objects) =>
        member.Is(Metadata.Id)
            ? header.Id is null && member.Value.Text() is var id && Metadata.IsId(id) && objects.NodeOf(id) is null
            : member.Is(Metadata.Type) && header.TypeName is null && PlainClass.Of(member.Value.Text()) is not null;
}
