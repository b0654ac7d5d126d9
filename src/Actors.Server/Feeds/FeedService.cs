using System.Text.Json;
using Actors.Operations;
using Actors.Protocol.Feeds;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Listing;
using Actors.Runtime;
using Actors.Server.Node;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Orleans.Concurrency;
using Orleans.Services;

namespace Actors.Server.Feeds;

/// <summary>What a feed asks of nodes, and what silos ask of its leader.</summary>
/// <remarks>Orleans derives the address of a service from the full name of its interface: do not rename or move it.</remarks>
[Alias(FeedService.Name), GrainInterfaceType(FeedService.Name)]
internal interface IFeedService : IGrainService
{
    /// <summary>Asks all nodes a <see cref="FeedRequest"/>, and answers with <see cref="FeedNotes"/>. Both are JSON.</summary>
    [Alias("notes")]
    Task<Immutable<byte[]>> ReadNotesAsync([Immutable] byte[] request);

    /// <summary>Answers it with this node's <see cref="StoreNotes"/>, if its layout has that fingerprint.</summary>
    [Alias("own-notes")]
    Task<Immutable<byte[]>> ReadOwnNotesAsync([Immutable] byte[] request, long layout);

    /// <summary>Asks all nodes a <see cref="RangeRequest"/>, and answers with <see cref="FeedHeads"/>.</summary>
    [Alias("heads")]
    Task<(byte[] Page, string[] Silent)> ReadHeadsAsync([Immutable] byte[] request);

    /// <summary>Ends when this node has a note after the given one, or after some seconds.</summary>
    [Alias("await-note")]
    Task AwaitNoteAsync(long after);

    /// <summary>Has this node keep no more notes for a reader.</summary>
    [Alias("drop")]
    Task DropAsync(string reader);

    /// <summary><see cref="FeedLeader.ReportAsync"/> as JSON; null if this silo does not run the feed.</summary>
    [Alias("report")]
    Task<byte[]?> ReportAsync(string feed, TimeSpan? waited, string? grain);
}

/// <inheritdoc cref="IFeedService"/>
/// <remarks>It works on other threads, so that feeds do not wait for each other.</remarks>
internal sealed class FeedService(GrainId id, Silo silo, ILoggerFactory loggers, IServiceProvider services)
    : GrainService(id, silo, loggers),
        IFeedService
{
    public const string Name = "actors.feeds";

    public static readonly TimeSpan LongPollMax = TimeSpan.FromSeconds(5);

    private RegisterHost Host =>
        services.GetRequiredService<SiloRegisters>().Host ?? throw new SiloUnavailableException("A guest has no store.");

    public Task<Immutable<byte[]>> ReadNotesAsync(byte[] request) =>
        RunAsync(async node =>
        {
            var nodes = services.GetRequiredService<FeedNodes>();
            var (layout, stores) = await Host.Ranges.AskAllAsync(
                node,
                async (name, layout) =>
                    name == node.Name
                        ? await ReadAsync(node, request, layout.Fingerprint)
                        : JsonSerializer.Deserialize(
                            (await nodes.At(name).ReadOwnNotesAsync(request, layout.Fingerprint)).Value,
                            FeedJson.Default.StoreNotes
                        )!,
                static (layout, answers) => layout.Covers(answers.Keys),
                CancellationToken.None
            );
            return JsonSerializer.SerializeToUtf8Bytes(FeedNotes.Of(layout, stores), FeedJson.Default.FeedNotes).AsImmutable();
        });

    public Task<Immutable<byte[]>> ReadOwnNotesAsync(byte[] request, long layout) =>
        RunAsync(async node =>
            JsonSerializer.SerializeToUtf8Bytes(await ReadAsync(node, request, layout), FeedJson.Default.StoreNotes).AsImmutable()
        );

    public Task<(byte[] Page, string[] Silent)> ReadHeadsAsync(byte[] request) =>
        RunAsync(async node =>
        {
            var (page, silent) = await FeedNodes.ReadHeadsAsync(Host, RangeCodec.Decode(request), CancellationToken.None);
            return (PageCodec.Encode(page), silent);
        });

    public Task AwaitNoteAsync(long after) =>
        RunAsync(async node =>
        {
            var written = await node.AskAcceptorsAsync(acceptors =>
                acceptors.OpenNotes().Durable.Number > after ? Task.CompletedTask : node.NextWrite()
            );
            await written
                .WaitAsync(LongPollMax, services.OwnClock())
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
            return true;
        });

    public Task DropAsync(string reader) => Host.Node.DoAsync(acceptors => acceptors.OpenNotes().Drop(reader));

    public Task<byte[]?> ReportAsync(string feed, TimeSpan? waited, string? grain) =>
        Task.Run(async () =>
            services.GetRequiredService<RunningFeeds>().Find(feed) is { } leader
                ? JsonSerializer.SerializeToUtf8Bytes(await leader.ReportAsync(waited, grain), OperatorJson.Default.FeedProgress)
                : null
        );

    private static async Task<StoreNotes> ReadAsync(PaxosNode node, byte[] json, long layout)
    {
        if (node.NotVotingReason is { } reason)
            throw new NotVotingException(node.Name, reason);
        var request = JsonSerializer.Deserialize(json, FeedJson.Default.FeedRequest)!;
        var begun = await node.AskAcceptorsAsync(acceptors => request.Begin(node.Name, acceptors.OpenNotes(), Guid.NewGuid()));
        return node.Layout.Fingerprint == layout
            ? request.Read(node.Name, begun, node.Inspect)
            : throw new OtherConfigurationException($"Node '{node.Name}' has {node.Layout}, and the feed has another configuration.");
    }

    private async Task<T> RunAsync<T>(Func<PaxosNode, Task<T>> work)
    {
        try
        {
            return await Task.Run(() => work(Host.Node));
        }
        catch (Exception exception)
        {
            // Orleans cannot send every exception.
            throw new SiloUnavailableException(exception.Message);
        }
    }
}
