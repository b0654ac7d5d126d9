using System.CommandLine;
using Actors.Operations;

namespace Actors.Tool;

/// <summary>Writes the commands that an answer offers.</summary>
internal static class NextCommand
{
    /// <summary>A command that reaches the same cluster as the one that was typed. It must end its line.</summary>
    public static string Of(ParseResult typed, params IEnumerable<string> words)
    {
        var given =
            from option in typed.RootCommandResult.Command.Options
            where option.ValueType != typeof(bool)
            from token in typed.GetResult(option)?.Tokens ?? []
            from word in (string[])[option.Name, token.Value]
            select word;
        return ShellText.Join(["actors", .. words, .. given]);
    }
}
