using System.Net;
using System.Text.RegularExpressions;

namespace Actors.Dashboard.Tests;

/// <summary>Reads pages as a browser would.</summary>
internal static class PageText
{
    /// <summary>What the first group of a pattern has in each match, decoded.</summary>
    public static List<string> All(this string page, string pattern) =>
        [.. Regex.Matches(page, pattern, RegexOptions.Singleline).Select(match => WebUtility.HtmlDecode(match.Groups[1].Value))];

    /// <summary>The address of the link with a text.</summary>
    public static string Link(this string page, string text) =>
        Assert.Single(page.All($"<a [^>]*href=\"([^\"]*)\"[^>]*>(?:<bdi>)?{text}<"));

    /// <summary>Demands texts of a page, after decoding.</summary>
    public static string Says(this string page, params string[] texts)
    {
        Assert.All(texts, text => Assert.Contains(text, WebUtility.HtmlDecode(page), StringComparison.Ordinal));
        return page;
    }

    public static string Lacks(this string page, params string[] markup)
    {
        Assert.All(markup, text => Assert.DoesNotContain(text, page, StringComparison.Ordinal));
        return page;
    }

    public static string AddressOf(GrainStateId id, string root = "/cluster", string page = "state") =>
        $"{root}/grains/{page}?grain={Uri.EscapeDataString($"{id.Grain}")}&state={id.State}&storage={id.Storage}";
}
