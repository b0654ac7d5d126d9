using Deque.AxeCore.Commons;

namespace Actors.Pages.Tests;

/// <summary>What axe finds on a page. It runs in the page itself, which has no frames: Deque's runner for Playwright would load it twice
/// for each check, once in a new page.</summary>
internal static class Axe
{
    private const string Run = """
        async () => {
            const { passes, violations } = await axe.run({ resultTypes: ['violations'] });
            if (passes.length === 0) return ['axe has checked nothing'];
            return violations
                .filter(rule => ['serious', 'critical'].includes(rule.impact))
                .map(rule => `${rule.id}: ${rule.help}: ${rule.nodes.slice(0, 3).map(node => node.html).join('; ')}`);
        }
        """;

    private static readonly string Script = new BundledAxeScriptProvider().GetScript();

    public static async Task CheckAsync(Visitor visitor, string where)
    {
        var page = visitor.Page;
        Assert.Single(page.Frames);
        if (await page.EvaluateAsync<bool>("typeof axe === 'undefined'"))
            await page.EvaluateAsync($"() => {{ {Script}\n}}");
        Assert.Empty((await page.EvaluateAsync<string[]>(Run)).Select(found => $"{where}: {found}"));
    }
}
