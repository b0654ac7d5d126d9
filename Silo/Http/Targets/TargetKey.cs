using System.Collections.Frozen;
using System.Text;
using System.Text.RegularExpressions;
using System.Text.Unicode;
using System.Web;
using Actors.Server.Http;
using Actors.Silo.Http.Problems;
using Microsoft.AspNetCore.Http.Features;

namespace Actors.Silo.Http.Targets;

/// <summary>
/// The order, user or node that a request names. It is read from the target as it was sent, because the framework's path loses dot
/// segments, invalid UTF-8, and the difference between %2F and %252F.
/// </summary>
/// <param name="Value">The key, decoded.</param>
internal sealed partial record TargetKey(string Value)
{
    private const string Placeholder = "key";

    /// <summary>A path that looks like an order, but is the history of all orders. Only this exact spelling counts, so that it hides no
    /// other order.</summary>
    private const string OrderHistory = "/orders/history";

    /// <summary>The demo's paths with a key.</summary>
    private static readonly FrozenDictionary<string, Collection> Collections = new Dictionary<string, Collection>
    {
        ["orders"] = new(["cancel", "ship"], HasPlainKeys: true),
        ["users"] = new([]),
        ["nodes"] = new(["stop", "start", "cut", "heal"], HasPlainKeys: true),
    }.ToFrozenDictionary(StringComparer.OrdinalIgnoreCase);

    /// <summary>Those of <c>MapWriteOnceApi</c>, which reads its keys itself.</summary>
    private static readonly FrozenSet<string> OfApi = FrozenSet.Create(StringComparer.OrdinalIgnoreCase, "registers", "kv", "locks");

    /// <summary>Runs before routing: takes the key out of the path, so that its dot segments lead to no other route.</summary>
    /// <exception cref="ProblemException">The key is empty, the target is malformed, or the framework reads it as another path.</exception>
    public static Task ReadAsync(HttpContext context, RequestDelegate next)
    {
        var target = context.Features.GetRequiredFeature<IHttpRequestFeature>().RawTarget;
        if (!IsWellFormed(target))
            throw Malformed("A target is UTF-8, percent-encoded; '/' within a key is the same as %2F, and %25 is a percent sign.");
        var path = PathOf(target);
        var (decoded, slash) = (Uri.UnescapeDataString(path), path.IndexOf('/', 1));
        var name = slash > 0 ? Uri.UnescapeDataString(path[1..slash]) : "";
        if (OfApi.Contains(name))
            context.Request.Path = $"/{name}/{Placeholder}";
        else if (decoded is OrderHistory or $"{OrderHistory}/")
            context.Request.Path = OrderHistory;
        else if (Collections.TryGetValue(name, out var collection) && path.Length > slash + 1)
            Read(context, name, path[(slash + 1)..], collection);
        // For example, the framework has removed dot segments, so the request would reach another path than it names.
        else if (context.Request.Path.HasValue && decoded != context.Request.Path.Value)
            throw Malformed($"The path '{decoded}' could be taken for '{context.Request.Path}'. Write that one, without dot segments.");
        return next(context);
    }

    /// <summary>Runs after routing: gives the key to the endpoint.</summary>
    public static Task BindAsync(HttpContext context, RequestDelegate next)
    {
        if (
            context.Features.Get<TargetKey>() is { } key
            && context.GetEndpoint() is RouteEndpoint { RoutePattern.Parameters: [var parameter] }
        )
            context.Request.RouteValues[parameter.Name] = key.Value;
        return next(context);
    }

    private static void Read(HttpContext context, string name, string rest, Collection collection)
    {
        // No endpoint takes a POST for a key alone, so what follows the last slash is an action.
        var isAction = HttpMethods.IsPost(context.Request.Method);
        if (rest.EndsWith('/') && (isAction || collection.HasPlainKeys))
            rest = rest[..^1];
        var slash = rest.LastIndexOf('/');
        var last = slash < 0 ? null : Uri.UnescapeDataString(rest[(slash + 1)..]);
        var comparison = isAction ? StringComparison.OrdinalIgnoreCase : StringComparison.Ordinal;
        var action = collection.Actions.FirstOrDefault(action => action.Equals(last, comparison));
        var key = Uri.UnescapeDataString(action is null ? rest : rest[..slash]);
        if (key.Length == 0)
            throw Malformed($"The key is empty: write /{name}/KEY.");
        context.Features.Set(new TargetKey(key));
        context.Request.Path = action is null ? $"/{name}/{Placeholder}" : $"/{name}/{Placeholder}/{action}";
    }

    private static bool IsWellFormed(string target) =>
        !Unencoded().IsMatch(target)
        && (!target.Contains('%') || Utf8.IsValid(HttpUtility.UrlDecodeToBytes(Encoding.ASCII.GetBytes(target))));

    /// <summary>The absolute form (RFC 9112, section 3.2.2) has a path too.</summary>
    private static string PathOf(string target)
    {
        var path = target.Split('?')[0];
        return path.StartsWith('/') || !path.Contains("://", StringComparison.Ordinal)
            ? path
            : $"/{path.Split('/', 4).ElementAtOrDefault(3)}";
    }

    private static ProblemException Malformed(string detail) =>
        new(StatusCodes.Status400BadRequest, DemoProblems.MalformedKey, "The key is malformed", detail);

    [GeneratedRegex("[^!-~]|%(?![0-9A-Fa-f]{2})")]
    private static partial Regex Unencoded();

    /// <summary>The paths <c>/{collection}/{key}</c> and <c>/{collection}/{key}/{action}</c>. A slash after the collection alone means
    /// nothing.</summary>
    /// <param name="Actions">The actions.</param>
    /// <param name="HasPlainKeys">Whether no key has a slash. Then one at the end means nothing.</param>
    private sealed record Collection(string[] Actions, bool HasPlainKeys = false);
}
