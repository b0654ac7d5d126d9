using System.Runtime.CompilerServices;
using System.Text;

namespace Actors.Bench.Against;

/// <summary>Holds a bench after each load, until a line on its standard input gives it another turn. <c>EarlierBench</c> copies this file
/// into earlier commits, so it uses nothing else of this program.</summary>
/// <param name="progress">Where the bench reports each load.</param>
internal sealed class TurnWriter(TextWriter progress) : TextWriter
{
    /// <summary>The environment variable that makes a bench take turns.</summary>
    public const string Variable = "BENCH_TAKES_TURNS";

    public override Encoding Encoding => progress.Encoding;

    /// <summary>Whether a line reports a measured load.</summary>
    public static bool EndsTurn(string line) => line.Contains(" round ", StringComparison.Ordinal);

    public override void Write(char value) => progress.Write(value);

    public override void WriteLine(string? value)
    {
        progress.WriteLine(value);
        if (value is not null && EndsTurn(value))
            Console.ReadLine();
    }

    [ModuleInitializer]
    internal static void Install()
    {
        if (Environment.GetEnvironmentVariable(Variable) is not null)
            Console.SetError(new TurnWriter(Console.Error));
    }
}
