using Actors.Operations;
using Actors.Server.Feeds;

namespace Actors.Server.Operator;

/// <summary>The entrance to feeds for the application's own code. Its changes pass the pipeline, which audits them.</summary>
internal sealed class FeedOperator(IServiceProvider services, StateFeeds feeds, OperationPipeline pipeline, ILocalSiloDetails silo)
    : IStateFeeds
{
    public Task WaitAsync(string feed, CancellationToken token) => feeds.WaitAsync(feed, grain: null, token);

    public Task WaitAsync(string feed, GrainId grain, CancellationToken token) => feeds.WaitAsync(feed, grain.ToString(), token);

    public Task<IReadOnlyList<FeedStatus>> ListAsync(CancellationToken token) => feeds.ListAsync(token);

    public Task PauseAsync(string feed, CancellationToken token) => ChangeAsync(FeedOperations.Pause, feed, token);

    public Task ResumeAsync(string feed, CancellationToken token) => ChangeAsync(FeedOperations.Resume, feed, token);

    public Task RebuildAsync(string feed, CancellationToken token) => ChangeAsync(FeedOperations.Rebuild, feed, token);

    public Task AdoptAsync(string feed, CancellationToken token) => ChangeAsync(FeedOperations.Adopt, feed, token);

    public Task RemoveAsync(string feed, CancellationToken token) => ChangeAsync(FeedOperations.Remove, feed, token);

    private async Task ChangeAsync(Change<Named> change, string feed, CancellationToken token) =>
        await pipeline
            .For(OperationCaller.InCode(silo.Name, nameof(IStateFeeds)), new SiloTarget(services))
            .ChangeAsync(change, new(feed), token);
}
