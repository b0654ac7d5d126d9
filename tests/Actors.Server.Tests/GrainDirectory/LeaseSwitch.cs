using System.Diagnostics;
using Actors.Server.GrainDirectory;
using Actors.Server.Membership;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Actors.Server.Tests;

/// <summary>Takes the lease of a silo away, and gives it back: the membership table does not answer the silo meanwhile.</summary>
internal sealed class LeaseSwitch(IServiceProvider silo)
{
    private readonly SiloLeaseKeeper _lease = silo.GetRequiredService<SiloLeaseKeeper>();
    private Func<CancellationToken, Task<MemberTable?>>? _ask;

    /// <summary>Returns when the silo has no lease.</summary>
    public Task TakeAsync()
    {
        _ask ??= _lease.Ask;
        _lease.Ask = _ => throw new TimeoutException("No quorum answers.");
        // The answer to an earlier question may still renew the lease.
        var (began, length) = (Stopwatch.GetTimestamp(), silo.GetRequiredService<IOptions<SiloLeaseOptions>>().Value.Length);
        return Eventually.IsAsync("the silo has no lease", () =>
            Task.FromResult(Stopwatch.GetElapsedTime(began) > length && !_lease.IsHeld)
        );
    }

    public void GiveBack() => _lease.Ask = _ask!;
}
