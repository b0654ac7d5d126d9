using System.Diagnostics;

[assembly: AssemblyFixture(typeof(Actors.Testing.LastResults))]

namespace Actors.Testing;

/// <summary>Lets the runner read the last results before the process ends. If the runner's last message is over a minute old, as after a
/// long test, it reports a crash without reading the rest.</summary>
internal sealed class LastResults : IAsyncDisposable
{
    private readonly Stopwatch _running = Stopwatch.StartNew();

    public ValueTask DisposeAsync() => _running.Elapsed > TimeSpan.FromMinutes(1) ? new(Task.Delay(TimeSpan.FromSeconds(5))) : default;
}
