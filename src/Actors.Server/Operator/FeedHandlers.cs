using Actors.Operations;
using Actors.Server.Feeds;

namespace Actors.Server.Operator;

/// <summary>The handlers of <see cref="FeedOperations"/>.</summary>
internal static class FeedHandlers
{
    public static void Add(Handlers handlers)
    {
        handlers.On(FeedOperations.List, (_, silo) => Feeds(silo).ListAsync(silo.Ended));
        handlers.On(FeedOperations.Await, (feed, silo) => Feeds(silo).AwaitAsync(feed.Name, TimeSpan.FromSeconds(feed.Waited), silo.Ended));
        handlers.On(FeedOperations.Pause, (feed, silo) => AcceptAsync(Feeds(silo).PauseAsync(feed.Name, silo.Ended)));
        handlers.On(FeedOperations.Resume, (feed, silo) => AcceptAsync(Feeds(silo).ResumeAsync(feed.Name, silo.Ended)));
        handlers.On(FeedOperations.Rebuild, (feed, silo) => AcceptAsync(Feeds(silo).RebuildAsync(feed.Name, silo.Ended)));
        handlers.On(FeedOperations.Adopt, (feed, silo) => AcceptAsync(Feeds(silo).AdoptAsync(feed.Name, silo.Ended)));
        handlers.On(FeedOperations.Remove, (feed, silo) => AcceptAsync(Feeds(silo).RemoveAsync(feed.Name, silo.Ended)));
    }

    private static StateFeeds Feeds(SiloCall silo) => silo.Get<StateFeeds>();

    private static async Task<Refusal?> AcceptAsync(Task change)
    {
        await change;
        return null;
    }
}
