using System.Collections.Immutable;
using Actors.Server.GrainDirectory;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;

namespace Actors.Server.Tests;

/// <summary>The directory as Orleans' locator calls it.</summary>
public sealed class GrainDirectoryTests
{
    private static readonly SiloAddress One = SiloAddress.FromParsableString("127.0.0.1:11111@1"),
        Other = SiloAddress.FromParsableString("127.0.0.1:11112@1");
    private static readonly GrainId Grain = GrainId.Create("account", "17");

    private readonly MemoryRegisters _registers = new();
    private readonly FakeTimeProvider _time = new();
    private readonly FakeMembership _membership = new();

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_grain_has_one_activation_until_that_one_ends()
    {
        await using var one = Make(One);
        await using var other = Make(Other);
        var (first, second) = (New(One), New(Other));
        Assert.Null(await one.Lookup(Grain));
        Assert.Equal(first, await one.Register(first));
        Assert.Equal(first, await other.Register(second));
        Assert.Equal(first, await other.Lookup(Grain));
        await other.Unregister(second);
        Assert.Equal(first, await one.Lookup(Grain));
        Assert.Equal(second, await other.Register(second, first));
        await other.Unregister(second);
        Assert.Null(await other.Lookup(Grain));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Registrations_at_the_same_time_share_decisions_however_long_their_ids_are()
    {
        await using var directory = Make(One);
        // In JSON, this character takes six bytes.
        var activations = Enumerable.Range(0, 300).Select(i => New(One, GrainId.Create("account", $"{new string('é', 1000)}{i}"))).ToList();
        Assert.Equal(activations, await Task.WhenAll(activations.ConvertAll(directory.Register)));
        Assert.Equal(activations, await Task.WhenAll(activations.ConvertAll(activation => directory.Lookup(activation.GrainId))));
        Assert.InRange(_registers.Decided.Count, 1, activations.Count / 2);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task The_entry_of_a_dead_silo_stays_until_its_lease_is_over()
    {
        await using var one = Make(One, TimeSpan.FromSeconds(20));
        await using var other = Make(Other, TimeSpan.FromSeconds(1));
        var (first, second) = (New(One), New(Other));
        await one.Register(first);
        _membership.Kill(One);
        await other.UnregisterSilos([One]);
        await other.Unregister(first);
        Assert.Equal(first, await other.Register(second));
        // The length counts that the dead silo had, and not that of the silo that waits.
        _time.Advance(TimeSpan.FromSeconds(20.9));
        var takesOver = other.Register(second, first);
        Assert.Equal(first, await other.Register(New(Other)));
        Assert.False(takesOver.IsCompleted);
        // Again, because the call may begin to wait only after the first time.
        await Eventually.IsAsync("it takes over", () =>
        {
            _time.Advance(TimeSpan.FromSeconds(0.2));
            return Task.FromResult(takesOver.IsCompleted);
        });
        Assert.Equal(second, await takesOver);
        // It does not know yet that it was declared dead.
        Assert.Equal(second, await one.Register(New(One)));
    }

    /// <summary>No caller waits for it, so no caller would ask again.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task The_entries_of_a_dead_silo_go_whatever_fails_meanwhile()
    {
        await using var one = Make(One, TimeSpan.FromSeconds(2));
        var (registers, failures) = (_registers.Connect(), 2);
        registers.Fault = (_, next) => Interlocked.Decrement(ref failures) >= 0 ? throw new SiloUnavailableException("Not now.") : next();
        await using var other = Make(Other, registers: registers);
        await one.Register(New(One));
        _membership.Kill(One);
        await other.UnregisterSilos([One]);
        await Eventually.IsAsync("the entry is gone", async () =>
        {
            _time.Advance(TimeSpan.FromSeconds(1));
            return await one.Lookup(Grain) is null;
        });
    }

    private WriteOnceGrainDirectory Make(SiloAddress silo, TimeSpan? lease = null, IRegisters? registers = null) =>
        new(
            BusyGrain.Directory,
            new ServiceCollection().AddSingleton(registers ?? _registers.Connect()).BuildServiceProvider(),
            _membership,
            new FakeSilo(silo),
            Options.Create(new SiloLeaseOptions { Length = lease ?? TimeSpan.FromSeconds(10) }),
            _time,
            NullLoggerFactory.Instance
        );

    private static GrainAddress New(SiloAddress silo, GrainId? grain = null) =>
        new()
        {
            GrainId = grain ?? Grain,
            ActivationId = ActivationId.NewId(),
            SiloAddress = silo,
            MembershipVersion = new MembershipVersion(1),
        };

    private sealed class FakeMembership : IClusterMembershipService
    {
        public ClusterMembershipSnapshot CurrentSnapshot { get; private set; } =
            new(
                ImmutableDictionary<SiloAddress, ClusterMember>
                    .Empty.Add(One, new ClusterMember(One, SiloStatus.Active, "one"))
                    .Add(Other, new ClusterMember(Other, SiloStatus.Active, "other")),
                new MembershipVersion(1)
            );

        public IAsyncEnumerable<ClusterMembershipSnapshot> MembershipUpdates => throw new NotSupportedException();

        public ValueTask Refresh(MembershipVersion minimumVersion, CancellationToken cancellationToken) => default;

        public Task<bool> TryKill(SiloAddress siloAddress) => throw new NotSupportedException();

        public void Kill(SiloAddress silo) =>
            CurrentSnapshot = new(
                CurrentSnapshot.Members.SetItem(silo, new ClusterMember(silo, SiloStatus.Dead, "dead")),
                new MembershipVersion(CurrentSnapshot.Version.Value + 1)
            );
    }
}
