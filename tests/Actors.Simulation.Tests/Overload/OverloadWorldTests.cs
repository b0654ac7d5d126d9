using Actors.Protocol.Register;
using Actors.Simulation.Overload;

namespace Actors.Simulation.Tests;

public sealed class OverloadWorldTests
{
    private const double Disk = 1_000_000;
    private const int Bytes = 16_000;

    /// <summary>A new register is written twice: as a vote, and as a decision.</summary>
    private const double Capacity = Disk / Bytes / 2;

    [Theory(Explicit = true)]
    [InlineData(1, 2, 1.0)]
    [InlineData(1, 10, 1.0)]
    [InlineData(3, 10, 1.0)]
    [InlineData(3, 10, 0.1)]
    [InlineData(3, 10, 0.0)]
    public void Overload_keeps_the_goodput_the_quorum_and_the_leases(int guests, int times, double thirdDisk)
    {
        var world = new OverloadWorld(guests + times, [Disk, Disk, thirdDisk * Disk]);
        world.Nodes[2].IsDown = thirdDisk == 0;
        RequireNone(Flood(world, guests, times));
    }

    [Fact]
    public void Twelve_flooding_guests_keep_their_leases() => RequireNone(Flood(new(1, [Disk, Disk, Disk]), 12, 10));

    /// <summary>One call of each guest already takes the disks longer than a proposer's usual patience.</summary>
    [Fact(Explicit = true)]
    public void Two_dozen_guests_do_not_fill_the_disks_with_repeated_rounds() =>
        Assert.DoesNotContain("goodput", Flood(new(1, [Disk, Disk, Disk]), 24, 10));

    [Fact(Explicit = true)]
    public void The_same_holds_with_more_nodes_than_acceptors() => RequireNone(Flood(new(1, [Disk, Disk, Disk, Disk, Disk]), 3, 10));

    [Fact(Explicit = true)]
    public void Without_admission_the_goodput_collapses() =>
        Assert.Contains("goodput", Flood(new(1, [Disk, Disk, Disk]) { AdmitsAll = true }, 3, 10));

    /// <summary>Admission keeps the acceptors' queues short, and small requests overtake anyway. So these guests have no admission, and
    /// the modest one writes large values.</summary>
    [Theory, InlineData(false), InlineData(true)]
    public void Only_fair_queues_let_a_modest_guest_write_beside_a_flood(bool isFair)
    {
        var world = new OverloadWorld(2, [Disk, Disk, Disk]) { AdmitsAll = true, NoFairness = !isFair };
        var modest = new LoadedGuest(world, "modest", Bytes / 2);
        world.Offer(2, 10, modest.Write);
        for (var number = 0; number < 3; number++)
            world.Offer(10 * Capacity / 3, 10, new LoadedGuest(world, $"g{number}", Bytes).Write);
        world.Run(25);
        var longest = modest.Writes.Max(TimeToDecide);
        Assert.True(longest < 4 == isFair, $"The longest call of the modest guest took {longest:0.##} s.");
    }

    private static void RequireNone(string violations) => Assert.True(violations is "", violations);

    /// <returns>What is violated.</returns>
    private static string Flood(OverloadWorld world, int count, int times)
    {
        var quiet = new LoadedGuest(world, "quiet", 100);
        var guests = Enumerable.Range(0, count).Select(number => new LoadedGuest(world, $"g{number}", Bytes)).ToList();
        world.Offer(5, 60, quiet.Write);
        foreach (var guest in guests)
        {
            world.Offer(times * Capacity / count, 60, guest.Write);
            world.Offer(1, 60, guest.Renew);
        }
        world.Run(60);
        var writes = guests.SelectMany(guest => guest.Writes);
        var share = writes.Count(call => call.Kind == OutcomeKind.Decided) / Capacity / 60;
        world.Run(10);
        (string What, double Measured, double Most)[] checks =
        [
            ("lost goodput", 1 - share, 0.2),
            ("calls without a quorum", writes.Count(call => call.Kind == OutcomeKind.NoQuorum), 0),
            ("calls open after the load", guests.Sum(guest => guest.OpenWrites), 0),
            ("longest call", writes.Max(call => call.Seconds), 25.01),
            ("longest renewal", guests.SelectMany(guest => guest.Renewals).Max(TimeToDecide), 5),
            // The first window of each guest takes the disks a quarter of a second.
            ("longest call of the quiet guest", quiet.Writes.Max(TimeToDecide), Math.Max(2, count / 4.0)),
        ];
        return string.Join(
            "; ",
            checks.Where(check => check.Measured > check.Most).Select(check => $"{check.What}: {check.Measured:0.##}")
        );
    }

    private static double TimeToDecide(EndedCall call) => call.Kind == OutcomeKind.Decided ? call.Seconds : double.PositiveInfinity;
}
