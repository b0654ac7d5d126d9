namespace Actors.Operations;

/// <summary>The path of an operation, as in <c>schedules/{*name}/run</c>. The operator port cannot use the router of ASP.NET Core, which
/// allows nothing after a parameter with slashes, and loses the dots and the last slash of a key.</summary>
internal sealed class RouteTemplate(string text)
{
    private readonly string[] _parts = text.Split('/');

    public bool Has(string parameter) => _parts.Any(part => ParameterOf(part) == parameter);

    /// <summary>The path with each parameter as one segment. One or two dots are escaped, because servers remove such a segment.</summary>
    public string Fill(Func<string, string> valueOf) =>
        string.Join('/', _parts.Select(part => ParameterOf(part) is { } name ? Escape(valueOf(name)) : part));

    /// <summary>The parameters in the decoded segments of a path; null if the path is of another route.</summary>
    public Dictionary<string, string>? Match(string[] segments)
    {
        if (segments.Length < _parts.Length)
            return null;
        var (values, next) = (new Dictionary<string, string>(), 0);
        foreach (var part in _parts)
        {
            var count = part is ['{', '*', ..] ? segments.Length - _parts.Length + 1 : 1;
            if (ParameterOf(part) is { } name)
                values[name] = string.Join('/', segments, next, count);
            else if (part != segments[next])
                return null;
            next += count;
        }
        return next == segments.Length ? values : null;
    }

    public override string ToString() => text;

    private static string? ParameterOf(string part) => part is ['{', ..] ? part.Trim('{', '*', '}').Split(':')[0] : null;

    private static string Escape(string value) =>
        value is "." or ".." ? value.Replace(".", "%2E", StringComparison.Ordinal) : Uri.EscapeDataString(value);
}
