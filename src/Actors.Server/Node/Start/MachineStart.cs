using Actors.Log.Machines;
using Actors.Server.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Actors.Server.Node.Start;

/// <summary>Delays the end of a silo's start until it has read a state machine that it needs, or converted that of the reminders. So the
/// first calls do not wait for it, and a silo that cannot follow a machine is never ready.</summary>
/// <param name="read">Reads the machine.</param>
/// <param name="options">The options of the registers.</param>
internal sealed class MachineStart(Func<CancellationToken, Task> read, IOptions<WriteOnceOptions> options, [OwnClock] TimeProvider time)
    : ILifecycleParticipant<ISiloLifecycle>,
        IDisposable
{
    private static readonly TimeSpan WaitMax = TimeSpan.FromSeconds(30);

    private readonly CancellationTokenSource _stopping = new();

    /// <summary>Adds the wait for one machine to a silo.</summary>
    public static void Add(IServiceCollection silo, Func<IServiceProvider, Func<CancellationToken, Task>> read) =>
        silo.AddSingleton<ILifecycleParticipant<ISiloLifecycle>>(services =>
            ActivatorUtilities.CreateInstance<MachineStart>(services, read(services))
        );

    public void Participate(ISiloLifecycle lifecycle) =>
        lifecycle.Subscribe(nameof(MachineStart), ServiceLifecycleStage.Active, StartAsync, _ => _stopping.CancelAsync());

    public void Dispose() => _stopping.Cancel();

    private async Task StartAsync(CancellationToken cancellationToken)
    {
        var reading = RegisterRetry.UntilKnownAsync(ReadAsync, time, _stopping.Token);
        reading.Ignore();
        try
        {
            if (options.Value.StartTimeout > TimeSpan.Zero)
                await reading.WaitAsync(WaitMax, time, cancellationToken);
        }
        catch (Exception exception) when (exception is TimeoutException or VersionUnknownException or StateDivergedException)
        {
            // ServingWait decides whether a silo starts without a majority. A node that cannot follow the machine still votes.
        }
    }

    private async Task<bool> ReadAsync(CancellationToken cancellationToken)
    {
        await read(cancellationToken);
        return true;
    }
}
