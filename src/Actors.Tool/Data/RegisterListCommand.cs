using System.CommandLine;
using Actors.Operations;
using Actors.Protocol.Register;

namespace Actors.Tool;

internal static class RegisterListCommand
{
    private const int ShownMax = 100;

    public static Command Create(DataAccess access)
    {
        var prefix = new Argument<string>("PREFIX") { Description = "The key prefix. Default: all keys.", DefaultValueFactory = _ => "" };
        var command = new ToolCommand(
            "list",
            "List the decided registers in the order of their keys. The list is not a snapshot. --json has the whole values.",
            "register list orders/",
            "register list orders/ --limit 100 --json"
        )
        {
            prefix,
        };
        var options = new ListOptions(access.Runner, command);
        return access.Live(command, (parsed, data, cancellationToken) =>
        {
            var begin = parsed.GetRequiredValue(prefix);
            return options.PrintAsync(
                parsed,
                Of(data, begin),
                new ListForm<DecidedRegister>(
                    "registers",
                    new("key", "value"),
                    register => [register.Key.Value, ShortOf(register.Winner.Value)],
                    register => RegisterAnswer.Json(register.Key, register.Winner)
                ),
                () => Task.FromResult($"No decided register begins with '{begin}'. 'actors usage' shows the prefixes."),
                cancellationToken
            );
        });
    }

    public static PageSource<DecidedRegister> Of(ILiveData data, string prefix) =>
        async (after, limit, token) =>
        {
            var page = await data.ListRegistersAsync(prefix, after, limit, token);
            return new(page.Registers, page.Next);
        };

    private static string ShortOf(RegisterValue value) =>
        ValueText.TryDecode(value.Bytes.Span) switch
        {
            null => $"({value})",
            { Length: <= ShownMax } text => text,
            var text => $"{text[..(char.IsLowSurrogate(text[ShownMax]) ? ShownMax - 1 : ShownMax)]}... ({value.Bytes.Length} bytes)",
        };
}
