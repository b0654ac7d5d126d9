namespace Actors.Protocol;

/// <summary>The size of text in commands and snapshots. Quotas count by it, so it is part of their rules and never changes.</summary>
internal static class JsonSize
{
    /// <summary>An escaped character, such as <c>\u00E9</c>.</summary>
    private const int EscapeBytes = 6;

    /// <summary>The most bytes that a text takes in JSON, without its quotes.</summary>
    public static long Of(string text)
    {
        var bytes = 0L;
        foreach (var character in text)
            bytes += character is < ' ' or > '~' or '"' or '&' or '\'' or '+' or '<' or '>' or '\\' or '`' ? EscapeBytes : 1;
        return bytes;
    }
}
