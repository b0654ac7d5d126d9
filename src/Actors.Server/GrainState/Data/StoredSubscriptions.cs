using Actors.GrainState.Listing;
using Actors.GrainState.Storage;
using Actors.Operations;
using Actors.Server.Declarations;
using Actors.Server.Features;

namespace Actors.Server.Data;

/// <summary>Shows and removes the subscriptions of streams that are in the registers, through a silo with streams: see
/// <see cref="SubscriptionEditor"/>.</summary>
internal sealed class StoredSubscriptions(StateListing states, DataServices others, FeatureSilos silos)
{
    private const string Prefix = SubscriptionLists.ListType + "/";
    private const int PageMax = 256;

    private static readonly TimeSpan AnswerTimeout = TimeSpan.FromSeconds(2);

    public async Task<StreamListPage> ListAsync(string? after, CancellationToken cancellationToken)
    {
        var query = new StateQuery { Prefix = Prefix, State = SubscriptionLists.StateName };
        // With their bytes, a page of long lists ends early.
        var page = await states.ReadAsync(query, after, PageMax, withBytes: true, cancellationToken);
        var (lists, unread) = (new List<StreamList>(), new List<string>());
        foreach (var stored in page.States.GroupBy(state => state.Id.Storage, state => $"{state.Id.Grain}"[Prefix.Length..]))
        {
            if (await FindEditorAsync(stored.Key, cancellationToken) is not { } silo)
            {
                unread.Add(stored.Key);
                continue;
            }
            var read = await silo.AskAsync(() => others.Of(silo)!.ReadSubscribersAsync([.. stored], stored.Key), cancellationToken);
            lists.AddRange(stored.Zip(read, (stream, subscribers) => new StreamList(stream, stored.Key, subscribers)));
        }
        return new(lists, page.Next, unread);
    }

    /// <inheritdoc cref="SubscriptionEditor.RemoveAsync"/>
    /// <exception cref="RefusedException">No silo can.</exception>
    public async Task<bool> RemoveAsync(ErasureOperations.Subscriber asked, CancellationToken cancellationToken) =>
        await FindEditorAsync(asked.Storage, cancellationToken) is { } silo
            ? await silo.AskAsync(() => others.Of(silo)!.UnsubscribeAsync(asked.Stream, asked.Storage, asked.Grain), cancellationToken)
            : throw new RefusedException($"No silo with streams and the storage '{asked.Storage}' answers. Start one.");

    private async Task<RunningSilo?> FindEditorAsync(string storage, CancellationToken cancellationToken) =>
        await silos.ChooseAsync(
            from silo in await others.HostsOfAsync(Prefix, AnswerTimeout, cancellationToken)
            where others.Of(silo) is not null && silo.Declaration!.FindStorage(storage) is not null
            select silo,
            cancellationToken
        );
}
