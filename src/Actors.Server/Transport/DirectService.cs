using System.Text;
using Actors.ClusterClient;
using Actors.ClusterClient.Direct;
using Actors.Infrastructure;
using Actors.Runtime;

namespace Actors.Server.Transport;

/// <summary>What a node does for the other side of a direct connection.</summary>
/// <param name="Process">Has its acceptors answer a batch. That can change once the task has completed.</param>
/// <param name="Append">Appends entries that the other side forwards: see <see cref="ILogPeers.AppendAsync"/>.</param>
internal sealed record DirectService(
    Func<ReadOnlyMemory<byte>, Task<BatchAnswer>> Process,
    Func<ForwardedEntries, Task<DecidedSlots?>> Append
)
{
    /// <summary>The most bytes of entries that the connection has in progress. The node declines further ones, because it must go on to
    /// read batches.</summary>
    public const int EntriesBytesMax = 16 * 1024 * 1024;

    /// <summary>What a small call counts for.</summary>
    private const int EntriesBytesMin = 1024;

    private long _entriesBytes;

    /// <summary>Answers a frame, whose body can change afterwards. Never throws.</summary>
    public async Task<Frame> AnswerAsync(Frame asked)
    {
        try
        {
            if (asked.Kind == FrameKind.Entries)
                return new Frame(asked.Number, FrameKind.Answer, await AppendAsync(asked.Body).ConfigureAwait(false));
            return (await Process(asked.Body).ConfigureAwait(false)).Batch is { } batch
                ? new Frame(asked.Number, FrameKind.Answer, batch)
                : new Frame(asked.Number, FrameKind.Foreign, default);
        }
        catch (Exception exception)
        {
            // Whatever the cause, it is a missing vote, or entries that may not have been appended.
            return new Frame(asked.Number, FrameKind.Failure, Encoding.UTF8.GetBytes(exception.Message));
        }
    }

    private async Task<byte[]> AppendAsync(ReadOnlyMemory<byte> entries)
    {
        var bytes = Math.Max(entries.Length, EntriesBytesMin);
        try
        {
            if (Interlocked.Add(ref _entriesBytes, bytes) > EntriesBytesMax)
                return ForwardedEntries.Encode(null);
            // The log may be busy, and the thread that has received them also reads for others.
            await PoolBypass.Yield();
            return ForwardedEntries.Encode(await Append(ForwardedEntries.Decode(entries.Span)).ConfigureAwait(false));
        }
        finally
        {
            Interlocked.Add(ref _entriesBytes, -bytes);
        }
    }
}
