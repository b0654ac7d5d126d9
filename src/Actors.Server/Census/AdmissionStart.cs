using Actors.Protocol.Node.Identity;
using Actors.Server.Declarations;
using Actors.Server.Hosting;
using Actors.Server.Membership;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Actors.Server.Census;

/// <summary>Ends the start of a silo that the cluster refuses. If the cluster answers, that is before the silo joins, so it has taken no
/// work and leaves no row in the membership.</summary>
/// <param name="services">Those of the silo. The admission needs parts that do not exist before the start.</param>
/// <param name="options">The options of the registers.</param>
internal sealed class AdmissionStart(IServiceProvider services, IOptions<WriteOnceOptions> options, [OwnClock] TimeProvider time)
    : ILifecycleParticipant<ISiloLifecycle>,
        IDisposable
{
    private static readonly TimeSpan WaitBeforeJoinMax = TimeSpan.FromSeconds(10),
        WaitMax = TimeSpan.FromSeconds(30);

    private readonly CancellationTokenSource _stopping = new();
    private readonly TaskCompletionSource _failed = new(TaskCreationOptions.RunContinuationsAsynchronously);

    private Admission Admission => services.GetRequiredService<Admission>();

    private Task Asking => field ??= Task.Run(() => Admission.RepeatAsync(() => _failed.TrySetResult(), _stopping.Token));

    public void Participate(ISiloLifecycle lifecycle)
    {
        lifecycle.Subscribe($"{nameof(Admission)}: before the join", ServiceLifecycleStage.AfterRuntimeGrainServices - 2, BeforeJoinAsync);
        lifecycle.Subscribe(nameof(Admission), ServiceLifecycleStage.Active, AfterJoinAsync, _ => _stopping.CancelAsync());
    }

    public void Dispose() => _stopping.Cancel();

    /// <summary>With another membership than ours, nodes reach each other only once they have joined. A node that does not vote
    /// may be why there is no quorum.</summary>
    private Task BeforeJoinAsync(CancellationToken cancellationToken) =>
        services.GetService<ISiloMembership>() is null
        || (options.Value.Votes && services.GetRequiredService<VotingGate>().NotVotingReason is not null)
            ? Task.CompletedTask
            : WaitAsync(Task.WhenAny(Asking, _failed.Task), WaitBeforeJoinMax, cancellationToken);

    /// <summary>ServingWait decides whether a silo starts without a majority.</summary>
    private Task AfterJoinAsync(CancellationToken cancellationToken) =>
        WaitAsync(Asking, options.Value.StartTimeout > TimeSpan.Zero ? WaitMax : TimeSpan.Zero, cancellationToken);

    private async Task WaitAsync(Task answer, TimeSpan timeout, CancellationToken cancellationToken)
    {
        await answer.WaitAsync(timeout, time, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        cancellationToken.ThrowIfCancellationRequested();
        if (services.GetRequiredService<OwnDeclaration>().Refusal is { } refusal)
            throw new OrleansConfigurationException(refusal);
    }
}
