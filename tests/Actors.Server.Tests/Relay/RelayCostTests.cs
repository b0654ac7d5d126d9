using Actors.ClusterClient.Relay;
using Actors.Log;
using Actors.Protocol.Register;

namespace Actors.Server.Tests;

/// <summary>What it costs that guests follow logs. The counts are exact, because the clock stands while messages travel.</summary>
public sealed class RelayCostTests : IDisposable
{
    private readonly RelayWorld _world = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public void Dispose() => _world.Dispose();

    [Theory(Timeout = Hang.AfterMs), InlineData(true), InlineData(false)]
    public async Task Each_of_twenty_guests_gets_one_copy_of_each_change_for_one_request(bool guestsKeepUp)
    {
        const int Changes = 30;
        var guests = Enumerable.Range(0, 20).Select(_ => _world.Connect()).ToList();
        var tails = guests.ConvertAll(guest => TailAsync(guest, "orders", Changes + 1));
        await Task.WhenAll(guests.Select(guest => guest.ListensAsync(Slot("orders", 0))));
        var before = guests.ConvertAll(guest => guest.Requests);
        await using var log = _world.Writer.Log<int>("orders");

        for (var change = 0; change <= Changes; change++)
        {
            if (guestsKeepUp)
                await Task.WhenAll(guests.Select(guest => guest.ListensAsync(Slot("orders", change))));
            if (guestsKeepUp && change == Changes)
                // The first change may cost one more: from then on, the node holds a request in reserve.
                Assert.All(guests, (guest, i) => Assert.InRange(guest.Requests - before[i], Changes, Changes + 1));
            await log.AppendAsync(change, Token);
        }

        Assert.All(await Task.WhenAll(tails), seen => Assert.Equal(Enumerable.Range(0, Changes + 1), seen));
        Assert.All(guests, guest => Assert.Equal(Changes + 1, guest.Copies));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task An_idle_guest_sends_one_request_in_two_seconds_however_many_logs_it_follows()
    {
        var guest = _world.Connect();
        var logs = Enumerable.Range(0, 50).Select(log => $"log-{log}").ToList();
        var tails = logs.ConvertAll(log => TailAsync(guest, log, 1));
        await Task.WhenAll(logs.Select(log => guest.ListensAsync(Slot(log, 0))));
        var (requests, reads) = (guest.Requests, guest.Reads);

        for (var beat = 1; beat <= 30; beat++)
        {
            _world.Time.Advance(RelayRequest.Hold);
            await Eventually.IsAsync(() => guest.Requests >= requests + beat);
        }

        Assert.Equal((requests + 30, reads, 0, 0), (guest.Requests, guest.Reads, guest.Copies, guest.Looks));
        Assert.DoesNotContain(tails, tail => tail.IsCompleted);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_guest_that_waits_for_nothing_ends_its_session()
    {
        var (guest, key) = (_world.Connect(), new RegisterKey("order"));
        using var enough = new CancellationTokenSource();
        var wait = guest.WaitAsync(key, enough.Token);
        await guest.ListensAsync(key);

        await enough.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => wait);
        await _world.PassUntilAsync(() => _world.Nodes.All(node => node.Relay.Counts == (0, 0)) && !guest.IsRelayed(new SlotKey("a", 0)));
    }

    private static RegisterKey Slot(string log, long slot) => new SlotKey(log, slot).Key;

    private async Task<List<int>> TailAsync(IRegisters guest, string name, int count)
    {
        await using var log = guest.Log<int>(name, time: _world.Time);
        return await log.TailAsync(0, Token).SelectMany(slot => slot.Entries).Take(count).ToListAsync(Token);
    }
}
