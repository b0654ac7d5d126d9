using Microsoft.Extensions.DependencyInjection;

namespace Actors.Upgrade.Tests.Stored;

/// <summary>A feed that has delivered all states, and that an operator has then paused.</summary>
internal static class StoredFeed
{
    private const string Name = "search";

    public static StoredThing Thing { get; } = new("feed", "Paused", WriteAsync, FindAsync) { Since = "0.6" };

    public static void Configure(ISiloBuilder silo) => silo.Services.AddStateFeed<Target>(Name, "cart");

    private static async Task WriteAsync(IServiceProvider services)
    {
        var feeds = services.GetRequiredService<IStateFeeds>();
        await Eventually.IsAsync("the feed has delivered", async () => await Record.ExceptionAsync(() => feeds.WaitAsync(Name)) is null);
        await feeds.PauseAsync(Name);
    }

    private static async Task<string?> FindAsync(IServiceProvider services)
    {
        var (feeds, phase) = (services.GetRequiredService<IStateFeeds>(), "");
        await Eventually.IsAsync("a silo leads the feed", async () =>
            (phase = $"{(await feeds.ListAsync()).Single(feed => feed.Name == Name).Phase}") != "Waiting"
        );
        return phase;
    }

    private sealed class Target : IStateFeedHandler
    {
        public Task HandleAsync(StateBatch batch, CancellationToken cancellationToken) => Task.CompletedTask;

        public Task RemoveOlderAsync(long version, CancellationToken cancellationToken) => Task.CompletedTask;
    }
}
