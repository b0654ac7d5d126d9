using System.Collections.Concurrent;
using Actors.Server.Reminders;
using Microsoft.Extensions.Time.Testing;

namespace Actors.Server.Tests;

/// <summary>The owner of a reminder learns of each change that it has not made, and no other silo does.</summary>
public sealed class ReminderNoticesTests
{
    private static readonly SiloAddress Own = At(1),
        Other = At(2),
        Third = At(3);

    private static readonly DateTime Soon = MemoryTable.Start,
        Later = Soon.AddHours(1);

    private readonly ConcurrentQueue<(SiloAddress Silo, DateTime Due)> _told = [];
    private readonly FakeTimeProvider _time = new();
    private readonly ReminderNotices _notices;
    private volatile SiloAddress? _silent;

    public ReminderNoticesTests()
    {
        _notices = new(TellAsync, _time);
        _notices.OnSilos([Own, Other]);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Changes_are_gathered_and_told_until_the_owner_answers()
    {
        _notices.OnChanged(Own, Soon, isKnown: true);
        _silent = Other;
        _notices.OnChanged(Other, Soon, isKnown: false);
        await Eventually.IsAsync(() => !_told.IsEmpty);
        _silent = null;
        for (var i = 0; i < 100; i++)
            _notices.OnChanged(Other, Later, isKnown: false);

        await UntilAsync(2);
        Assert.Equal([(Other, Soon), (Other, Soon)], _told);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_silo_that_joins_learns_of_recent_changes()
    {
        _notices.OnChanged(Own, Soon, isKnown: true);
        _time.Advance(TimeSpan.FromMinutes(2));
        _notices.OnChanged(Own, Later, isKnown: true);
        _notices.OnSilos([Own, Other, Third]);

        await UntilAsync(1);
        Assert.Equal([(Third, Later)], _told);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task The_heirs_of_an_owner_learn_of_its_recent_changes()
    {
        _notices.OnSilos([Own, Other, Third]);
        _notices.OnChanged(Own, Soon, isKnown: true);
        _notices.OnSilos([Other, Third]);

        await UntilAsync(2);
        Assert.Equal([Other, Third], _told.Select(each => each.Silo).Order());
    }

    private static SiloAddress At(int port) => SiloAddress.New(System.Net.IPAddress.Loopback, port, 1);

    private Task TellAsync(SiloAddress silo, DateTime due)
    {
        var fails = silo.Equals(_silent);
        _told.Enqueue((silo, due));
        return fails ? Task.FromException(new TimeoutException()) : Task.CompletedTask;
    }

    private Task UntilAsync(int count) =>
        Eventually.IsAsync(() =>
        {
            if (_told.Count < count)
                _time.Advance(TimeSpan.FromSeconds(1));
            return _told.Count >= count;
        });
}
