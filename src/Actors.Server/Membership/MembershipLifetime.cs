using Actors.Server.Clustering;
using Actors.Server.Clustering.Hosting;
using Microsoft.Extensions.Options;

namespace Actors.Server.Membership;

/// <summary>Runs the membership around the silo: it is up before the silo first reads it, and stops only after the silo has left the
/// cluster. Leaving is the last thing a silo does, hence the first stage.</summary>
internal sealed class MembershipLifetime(
    ISiloMembership membership,
    ILocalSiloDetails silo,
    IOptions<WriteOnceClusteringOptions> options,
    Goodbye goodbye,
    TimeProvider time
) : ILifecycleParticipant<ISiloLifecycle>
{
    public void Participate(ISiloLifecycle lifecycle)
    {
        lifecycle.Subscribe(nameof(MembershipLifetime), ServiceLifecycleStage.First, StartAsync, StopAsync);
        lifecycle.Subscribe(nameof(MembershipLifetime), ServiceLifecycleStage.Last, _ => Task.CompletedTask, OnSiloStops);
    }

    private async Task StartAsync(CancellationToken cancellationToken)
    {
        var started = membership.StartAsync(cancellationToken);
        // A node that joins waits until an operator adds it.
        var timeout = options.Value.Join ? TimeSpan.Zero : options.Value.StartTimeout;
        try
        {
            await (timeout > TimeSpan.Zero ? started.WaitAsync(timeout, time, cancellationToken) : started);
        }
        // An operator may start the nodes one after the other.
        catch (TimeoutException) when (membership.AwaitsBackup)
        {
            await started.WaitAsync(cancellationToken);
        }
        catch (TimeoutException exception)
        {
            throw new ClusteringException(
                $"'{membership.Name}' has not met a majority of the nodes within "
                    + $"{timeout.TotalSeconds:0.#} s: it {membership.WaitsBecause ?? "is still opening its stores."} "
                    + $"Start them at the same time, or set {nameof(WriteOnceClusteringOptions)}."
                    + $"{nameof(WriteOnceClusteringOptions.StartTimeout)}; zero waits as long as it takes.",
                exception
            );
        }
        await membership.RequireLatestAsync(silo.SiloAddress);
        await membership.TellFormatsAsync(silo.SiloAddress, cancellationToken);
    }

    private Task OnSiloStops(CancellationToken cancellationToken)
    {
        membership.BeginLeaving();
        return Task.CompletedTask;
    }

    private async Task StopAsync(CancellationToken cancellationToken)
    {
        goodbye.HasBegun = true;
        await membership.LeaveAsync(cancellationToken);
        await membership.DisposeAsync();
    }
}

/// <summary>The last stage of a silo's stop, in which it waits for the other silos that stop.</summary>
internal sealed class Goodbye
{
    private volatile bool _hasBegun;

    public bool HasBegun
    {
        get => _hasBegun;
        set => _hasBegun = value;
    }
}
