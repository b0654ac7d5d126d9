using System.CommandLine.Parsing;
using System.Globalization;
using Actors.Demo;
using Actors.Torture.Registers;

namespace Actors.Client;

/// <summary>Reads the words that only the demo's command line has. An invalid word is a parse error.</summary>
internal static class ClientParsers
{
    public static string? OrderId(ArgumentResult result)
    {
        var text = result.Tokens[0].Value;
        if (Order.ProblemOfId(text) is not { } problem)
            return text;
        result.AddError(problem);
        return null;
    }

    public static OrderItem[]? Items(ArgumentResult result)
    {
        var items = new List<OrderItem>();
        foreach (var token in result.Tokens)
        {
            var colon = token.Value.LastIndexOf(':');
            if (colon < 0)
                items.Add(new OrderItem(token.Value, 1));
            else if (int.TryParse(token.Value.AsSpan(colon + 1), NumberStyles.None, CultureInfo.InvariantCulture, out var quantity))
                items.Add(new OrderItem(token.Value[..colon], quantity));
            else
            {
                result.AddError($"'{token.Value}' is not an item: write SKU:QUANTITY.");
                return null;
            }
        }
        return [.. items];
    }

    public static DateOnly? Date(ArgumentResult result)
    {
        var text = result.Tokens[0].Value;
        if (DateOnly.TryParseExact(text, "yyyy-MM-dd", CultureInfo.InvariantCulture, DateTimeStyles.None, out var date))
            return date;
        result.AddError($"'{text}' is not a date: write YYYY-MM-DD.");
        return null;
    }

    public static string[] Names(ArgumentResult result) =>
        result.Tokens[0].Value.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);

    public static Uri[]? Addresses(ArgumentResult result)
    {
        var addresses = new List<Uri>();
        foreach (var name in Names(result))
        {
            if (Uri.TryCreate(name.TrimEnd('/') + '/', UriKind.Absolute, out var address) && address.Scheme is "http" or "https")
                addresses.Add(address);
            else
            {
                result.AddError($"'{name}' is not an address: write http://HOST:PORT.");
                return null;
            }
        }
        return [.. addresses];
    }

    public static VictimSpec[]? Victims(ArgumentResult result)
    {
        var victims = new List<VictimSpec>();
        foreach (var token in result.Tokens)
        {
            if (VictimSpec.TryParse(token.Value) is { } some)
                victims.AddRange(some);
            else
            {
                result.AddError($"'{token.Value}' is not a process of a node: write NAME=PID:COMMAND, or NAME=PID,...");
                return null;
            }
        }
        if (victims.DistinctBy(victim => victim.Node).Count() == victims.Count)
            return [.. victims];
        result.AddError("Two processes have the same node name. Name each node once.");
        return null;
    }

    public static int[]? ProcessIds(ArgumentResult result)
    {
        var ids = new List<int>();
        foreach (var name in Names(result))
        {
            if (int.TryParse(name, NumberStyles.None, CultureInfo.InvariantCulture, out var id))
                ids.Add(id);
            else
            {
                result.AddError($"'{name}' is not a process id.");
                return null;
            }
        }
        return [.. ids];
    }
}
