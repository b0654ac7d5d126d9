using System.Diagnostics;
using Actors.Operations;
using Spectre.Console;

namespace Actors.Tool;

/// <summary>Shows how far something is: where a person watches, in one line that changes; otherwise in a line now and then.</summary>
internal static class ProgressLine
{
    private static readonly TimeSpan LogInterval = TimeSpan.FromSeconds(5);

    /// <param name="console">Where to show it.</param>
    /// <param name="visible">Whether to show it at all.</param>
    /// <param name="begin">What is shown at first.</param>
    /// <param name="run">Does it, and tells how far it is.</param>
    public static Task ShowAsync(IAnsiConsole console, bool visible, string begin, Func<Action<string>, Task> run)
    {
        if (!visible)
            return run(_ => { });
        if (console.Profile.Capabilities.Interactive && console.Profile.Out.IsTerminal)
            return console.Status().StartAsync(MarkupOf(begin), status => run(line => status.Status(MarkupOf(line))));
        return run(NowAndThen(console, visible));
    }

    /// <summary>A line as the console shows it. It may name keys.</summary>
    public static string MarkupOf(string line) => Markup.Escape(VisibleText.InLine(line));

    /// <summary>Shows only a line now and then. That also fits a command in a pipe, whose neighbours print to the same terminal.</summary>
    public static Action<string> NowAndThen(IAnsiConsole console, bool visible)
    {
        var last = Stopwatch.GetTimestamp();
        return line =>
        {
            if (!visible || Stopwatch.GetElapsedTime(last) < LogInterval)
                return;
            last = Stopwatch.GetTimestamp();
            console.WriteLine(VisibleText.InLine(line));
        };
    }
}

/// <summary>Shows what is reported at once, in the order of the reports.</summary>
internal sealed class Told<T>(Action<string> tell) : IProgress<T>
{
    public void Report(T value) => tell($"{value}");
}
