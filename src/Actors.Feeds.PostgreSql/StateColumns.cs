using System.Security.Cryptography;
using System.Text;

namespace Actors.Feeds.PostgreSql;

/// <summary>The rows of states, as one array for each column.</summary>
internal static class StateColumns
{
    /// <summary>The four parts of a key must fit an entry of a B-tree, which has at most 2,704 bytes.</summary>
    private const int PartBytesMax = 600,
        CharactersKept = 100;
    private const string Hashed = "…sha256:";

    /// <summary><c>type</c>, <c>id</c>, <c>state_name</c> and <c>storage</c>.</summary>
    public static object[] KeysOf(IEnumerable<ChangedState> states)
    {
        return [Column(id => PartsOf(id.Grain)[0]), Column(id => PartsOf(id.Grain)[1]), Column(id => id.State), Column(id => id.Storage)];

        string[] Column(Func<GrainStateId, string> part) => [.. states.Select(state => Fit(part(state.Id)))];
    }

    /// <summary><c>etag</c>, <c>state</c>, <c>exact_state</c> and <c>exact_grain</c>.</summary>
    public static object[] ValuesOf(IEnumerable<ChangedState> states)
    {
        var forms = states.Select(state => Jsonb.Of(state.Bytes!.Value.Span)).ToList();
        return
        [
            states.Select(state => state.ETag).ToArray(),
            forms.Select(form => form.Json).ToArray(),
            forms.Select(form => form.Exact).ToArray(),
            states.Select(state => ExactOf(state.Id.Grain)).ToArray(),
        ];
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
