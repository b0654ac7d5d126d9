using Actors.Protocol;
using Actors.Protocol.Reminders;
using Actors.Runtime;
using Actors.Server.Background;
using Actors.Server.Calls;
using Actors.Server.Declarations;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Orleans.Configuration;

namespace Actors.Server.Reminders;

/// <summary>What the table needs of the silos.</summary>
internal interface IReminderSilos
{
    /// <inheritdoc cref="ReminderShare.ConfirmAsync"/>
    Task ConfirmAsync();

    /// <summary>How many silos with the table come before this one. A silo that is not active yet is never the first.</summary>
    Task<int> CountEarlierAsync(CancellationToken cancellationToken);

    /// <summary>Tells the owner of a reminder of a change that this silo has made, or may have made.</summary>
    /// <param name="key">The reminder.</param>
    /// <param name="notice">The change.</param>
    /// <param name="endsTicks">Whether to wait until no silo sends a tick of an earlier version. Otherwise the wait is short, and cannot
    /// fail: an owner that is not reached finds the row by itself.</param>
    /// <exception cref="TimeoutException">The owner has not confirmed that.</exception>
    Task TellAsync(ReminderKey key, ChangeNotice notice, bool endsTicks);

    /// <summary>Asks a node in the background to purge the logs of removed reminders. The sweep purges what it leaves.</summary>
    void Purge(List<string> logs);
}

/// <summary>The string key is the name of a node.</summary>
[Alias(Class)]
internal interface IReminderPurgeGrain : IGrainWithStringKey
{
    const string Class = "actors.reminder-purge";

    [Alias("purge")]
    Task PurgeAsync(List<string> logs);
}

/// <inheritdoc cref="IReminderSilos"/>
internal sealed class ReminderNotices(IServiceProvider services, ReminderShare share, ILocalSiloDetails own, [OwnClock] TimeProvider time)
    : IReminderSilos,
        IDisposable
{
    private static readonly TimeSpan ShortWait = TimeSpan.FromSeconds(1),
        PauseMin = TimeSpan.FromMilliseconds(20),
        PauseMax = TimeSpan.FromMilliseconds(500),
        AttemptsMax = TimeSpan.FromMinutes(1);

    private readonly SingleFlight<bool> _purges = new();
    private volatile bool _isDisposed;

    private SiloService<IReminderOwnerService> Owner => field ??= services.GetRequiredService<SiloService<IReminderOwnerService>>();

    public Task ConfirmAsync() => share.ConfirmAsync();

    public async Task<int> CountEarlierAsync(CancellationToken cancellationToken)
    {
        var silos = (await share.FindOwnersAsync(cancellationToken)).Silos.ToList();
        return silos.FindIndex(silo => silo.Address.Equals(own.SiloAddress)) is >= 0 and var place ? place : silos.Count + 1;
    }

    public async Task TellAsync(ReminderKey key, ChangeNotice notice, bool endsTicks)
    {
        var telling = RepeatAsync(key, notice, endsTicks);
        var wait = endsTicks ? services.GetRequiredService<IOptions<SiloMessagingOptions>>().Value.ResponseTimeout : ShortWait;
        await ((Task)telling).WaitAsync(wait, time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (endsTicks && telling is not { IsCompletedSuccessfully: true, Result: true })
            throw new TimeoutException(
                $"The change of reminder '{key.Name}' of grain {key.Grain} is stored, but the silo that ticks it has not answered, and may "
                    + "still send a tick. Repeat the call."
            );
    }

    public void Purge(List<string> logs)
    {
        var node = share.Owners.Active.FirstOrDefault(silo => silo.Manifest?.HasClass(IReminderPurgeGrain.Class) == true);
        if (node is not null)
            _purges.RunAsync(AskAsync).Ignore();

        async Task<bool> AskAsync()
        {
            var purge = services.GetRequiredService<IGrainFactory>().GetGrain<IReminderPurgeGrain>(node.Name).PurgeAsync(logs);
            await purge.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await Task.Delay(ShortWait, time).ConfigureAwait(false);
            return true;
        }
    }

    public void Dispose() => _isDisposed = true;

    private async Task<bool> RepeatAsync(ReminderKey key, ChangeNotice notice, bool endsTicks)
    {
        await Detached.FromCaller();
        var (began, pauses) = (time.GetTimestamp(), new Backoff(PauseMin, PauseMax));
        while (!_isDisposed && time.GetElapsedTime(began) < AttemptsMax)
        {
            try
            {
                if (
                    share.Owners.OwnerOf(key.Grain) is { HasAnswered: true } owner
                    && await TryTellAsync(owner, key, notice, endsTicks).ConfigureAwait(false)
                )
                    return true;
                await share.ConfirmAsync().ConfigureAwait(false);
                if (share.Owners is var owners && owners.OwnerOf(key.Grain) is null && (!endsTicks || share.AreExclusive(owners)))
                    return true;
            }
            catch (Exception)
            {
                // The owner is told again until it has left. The caller gets the timeout.
            }
            await Task.Delay(pauses.Next(), time).ConfigureAwait(false);
        }
        return false;
    }

    private async Task<bool> TryTellAsync(RunningSilo owner, ReminderKey key, ChangeNotice notice, bool endsTicks)
    {
        if (owner.Address.Equals(own.SiloAddress))
            return await services.GetRequiredService<ReminderTicker>().OnChangedAsync(key, notice, endsTicks).ConfigureAwait(false);
        if (Owner.RunsIn(owner.Manifest))
            return await Owner
                .At(owner.Address)
                .OnChangedAsync(key.Grain, key.Name, notice.Replaced, notice.Version, notice.Due, endsTicks)
                .ConfigureAwait(false);
        var earlier = services.GetRequiredService<SiloService<IReminderNoticeService>>().At(owner.Address);
        await earlier.OnChangedAsync(due: time.GetUtcNow().UtcDateTime).ConfigureAwait(false);
        return true;
    }
}
