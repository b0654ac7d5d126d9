using System.Security.Cryptography;
using System.Text;

namespace Actors.Feeds.PostgreSql;

/// <summary>The primary key of a row.</summary>
internal sealed record RowKey(string Type, string Id, string State, string Storage)
{
    public static RowKey Of(object[] row) => new((string)row[0], (string)row[1], (string)row[2], (string)row[3]);
}

/// <summary>The rows of states, as one array for each column.</summary>
internal static class StateColumns
{
    /// <summary>The four parts of a key must fit an entry of a B-tree, which has at most 2,704 bytes.</summary>
    private const int PartBytesMax = 600,
        CharactersKept = 100;
    private const string Hashed = "…sha256:";

    /// <summary>The plain JSON of a batch may be much larger than the batch.</summary>
    private const int PlainCharactersMax = 8 * 1024 * 1024;

    public static RowKey KeyOf(GrainStateId id)
    {
        var parts = PartsOf(id.Grain);
        return new(Fit(parts[0]), Fit(parts[1]), Fit(id.State), Fit(id.Storage));
    }

    /// <summary>The state of a row; null if the key has only a hash of a name, or names no grain.</summary>
    public static GrainStateId? IdOf(RowKey key) =>
        GrainId.TryParse($"{key.Type}/{key.Id}", out var grain)
        && new GrainStateId(grain, key.State, key.Storage) is var id
        && KeyOf(id) == key
            ? id
            : null;

    /// <summary><c>type</c>, <c>id</c>, <c>state_name</c> and <c>storage</c>.</summary>
    public static object[] KeysOf(IEnumerable<RowKey> keys)
    {
        RowKey[] all = [.. keys];
        return [Column(key => key.Type), Column(key => key.Id), Column(key => key.State), Column(key => key.Storage)];

        string[] Column(Converter<RowKey, string> part) => Array.ConvertAll(all, part);
    }

    /// <summary>The keys, <c>etag</c>, <c>state</c>, <c>exact_state</c>, <c>exact_grain</c> and <c>plain_state</c>, in at least one
    /// chunk.</summary>
    public static IEnumerable<object[]> RowsOf(ChangedState[] states)
    {
        do
        {
            var plain = new List<string?>();
            for (var size = 0; plain.Count < states.Length && size < PlainCharactersMax; size += plain[^1]?.Length ?? 0)
                plain.Add(states[plain.Count].ToPlainJson() is { } json ? Jsonb.Of(json).Json : null);
            (var some, states) = (states[..plain.Count], states[plain.Count..]);
            var forms = Array.ConvertAll(some, state => Jsonb.Of(state.Bytes!.Value.Span));
            yield return
            [
                .. KeysOf(some.Select(state => KeyOf(state.Id))),
                Array.ConvertAll(some, state => state.ETag),
                Array.ConvertAll(forms, form => form.Json),
                Array.ConvertAll(forms, form => form.Exact),
                Array.ConvertAll(some, state => ExactOf(state.Id.Grain)),
                plain.ToArray(),
            ];
        } while (states is not []);
    }

    /// <summary>Only a silo with the class knows where a type with a slash ends, and every silo must find the same row.</summary>
    private static string[] PartsOf(GrainId grain) => grain.ToString().Split('/', 2);

    private static byte[]? ExactOf(GrainId grain) => PartsOf(grain).All(Fits) ? null : Encoding.UTF8.GetBytes(grain.ToString());

    /// <summary>A text that looks hashed is hashed too: otherwise a user could choose the id of another grain's row.</summary>
    private static bool Fits(string part) =>
        Encoding.UTF8.GetByteCount(part) <= PartBytesMax && !part.Contains('\0') && !part.Contains(Hashed, StringComparison.Ordinal);

    private static string Fit(string part) =>
        Fits(part)
            ? part
            : string.Concat(part.EnumerateRunes().Take(CharactersKept)).Replace('\0', '\ufffd')
                + Hashed
                + Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(part)));
}
