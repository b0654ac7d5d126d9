using Actors.Server.GrainDirectory;
using Actors.Server.Membership;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;

namespace Actors.Server.Tests;

/// <summary>A process that wakes from a pause with calls that began before it.</summary>
public sealed class PauseWatchTests
{
    private static readonly TimeSpan Lease = TimeSpan.FromSeconds(20);

    private readonly FakeTimeProvider _time = new();
    private readonly List<string> _ends = [];
    private readonly SiloLeaseKeeper _lease;
    private readonly LeaseGate _gate;
    private readonly PauseWatch _watch;

    public PauseWatchTests()
    {
        var (silo, options) = (
            SiloAddress.FromParsableString("127.0.0.1:11111@1"),
            Options.Create(new SiloLeaseOptions { Length = Lease })
        );
        var member = new MembershipEntry { SiloAddress = silo, Status = SiloStatus.Active };
        _lease = new(null!, new FakeSilo(silo), options, _time, NullLogger<SiloLeaseKeeper>.Instance)
        {
            Ask = _ => Task.FromResult(MemberTable.Empty.Insert(member)),
        };
        _gate = new(new ServiceCollection().AddSingleton(_lease).BuildServiceProvider(), _time);
        _watch = new(_lease, _gate, options, _time) { End = _ends.Add };
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task It_ends_only_if_a_call_still_runs_and_its_lease_is_over()
    {
        var turn = new TaskCompletionSource();
        var call = _gate.RunAsync(() => turn.Task, isPatient: false);
        await Eventually.IsAsync("the call runs", () => Task.FromResult(_gate.Running == 1));
        Pause(Lease / 2);
        Assert.Empty(_ends);
        Pause(Lease);
        Assert.Contains("was paused for 20.0 s", Assert.Single(_ends));

        turn.SetResult();
        await call;
        Pause(Lease);
        Assert.Single(_ends);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task It_goes_on_if_its_lease_ends_without_a_pause()
    {
        var turn = new TaskCompletionSource();
        var call = _gate.RunAsync(() => turn.Task, isPatient: false);
        await Eventually.IsAsync("the call runs", () => Task.FromResult(_gate.Running == 1));
        for (var i = 0; i < 12; i++)
            Pause(Lease / 10);
        Assert.False(_lease.IsHeld);
        Assert.Empty(_ends);
        turn.SetResult();
        await call;
    }

    private void Pause(TimeSpan duration)
    {
        _time.Advance(duration);
        _watch.Look();
    }
}
