using System.Reflection;
using Actors.GrainState.Storage;
using Microsoft.Extensions.Logging;

namespace Actors.Streaming.Orleans10;

/// <summary>Removes the agents of silos that have ended from the lists of a provider's streams, if those are in the registers. Orleans
/// does so only when the stream is used again.</summary>
internal sealed partial class DeadAgents(
    PullingAgent agent,
    IGrainStates states,
    IClusterMembershipService membership,
    IMembershipTable table,
    [OwnClock] TimeProvider time,
    ILogger<DeadAgents> logger
)
{
    private const int AtOnce = 64;

    /// <summary>Passes over all lists some time after each change of the membership.</summary>
    public async Task RunAsync(CancellationToken ended)
    {
        var pass = typeof(DeadAgents)
            .GetMethod(nameof(PassAsync), BindingFlags.Instance | BindingFlags.NonPublic)!
            .MakeGenericMethod(Internals.TypeOf("PubSubGrainState"));
        for (MembershipVersion? passed = null; ; )
        {
            await Task.Delay(agent.TidyingPeriod, time, ended).ConfigureAwait(false);
            try
            {
                if (membership.CurrentSnapshot.Version is var version && version != passed)
                    await pass.Call<Task>(this, ended).ConfigureAwait(false);
                passed = version;
            }
            catch (Exception exception) when (!ended.IsCancellationRequested)
            {
                // An outage ends by itself.
                LogFailed(exception is RegisterException ? LogLevel.Debug : LogLevel.Warning, exception);
            }
        }
    }

    /// <summary>Whether the silo of an agent is dead, or is no member. The table decides on a silo that may just have joined.</summary>
    public static async Task<bool> HasEndedAsync(
        SiloAddress silo,
        IClusterMembershipService membership,
        Lazy<Task<MembershipTableData>> table
    ) =>
        membership.CurrentSnapshot.Members.TryGetValue(silo, out var member)
            ? member.Status == SiloStatus.Dead
            : (await table.Value.ConfigureAwait(false)).TryGet(silo) is null;

    private async Task PassAsync<TList>(CancellationToken ended)
    {
        var query = new StateQuery { Prefix = $"{SubscriptionLists.ListType}/{agent.Provider}/", State = SubscriptionLists.StateName };
        await foreach (var lists in states.ListAsync<TList>(query, ended).Chunk(AtOnce).ConfigureAwait(false))
        {
            // After the lists, so the table has each silo that they name and that still runs.
            var members = new Lazy<Task<MembershipTableData>>(() => table.ReadAllAsync());
            await Task.WhenAll(lists.Select(list => CleanAsync(list, list.State!, members, ended))).ConfigureAwait(false);
        }
    }

    private async Task CleanAsync(StoredState stored, object list, Lazy<Task<MembershipTableData>> members, CancellationToken ended)
    {
        var producers = Internals.ItemsOf(list, "Producers");
        if (producers.Count + Internals.ItemsOf(list, "Consumers").Count == 0)
            // A conflict means that the stream is in use again.
            await states.ClearAsync(stored.Id, stored.ETag, ended).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        foreach (var producer in producers)
        {
            var (id, stream) = ((GrainId)Internals.Get(producer, "Producer")!, (QualifiedStreamId)Internals.Get(producer, "Stream")!);
            if (
                SystemTargetGrainId.TryParse(id, out var target)
                && await HasEndedAsync(target.GetSiloAddress(), membership, members).ConfigureAwait(false)
            )
                await agent.PubSub.UnregisterProducer(stream, id, ended).ConfigureAwait(false);
        }
    }

    [LoggerMessage(Message = "The agents of dead silos were not removed from the subscriptions of streams. This is tried again later.")]
    private partial void LogFailed(LogLevel level, Exception exception);
}
