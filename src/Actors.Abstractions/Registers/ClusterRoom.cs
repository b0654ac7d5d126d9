using Actors.Protocol.Register;
using Actors.Runtime;

namespace Actors.Infrastructure;

/// <summary>Tells whether the cluster takes writes that need more disk. It does while at most one of several nodes is in its reserve: the
/// others are a quorum.</summary>
/// <param name="inspect">Asks all nodes.</param>
internal sealed class ClusterRoom(Func<Task<IReadOnlyList<NodeView>>> inspect, TimeProvider time)
{
    private const string Advice = "Reads, locks and clearing states still work. Free space on these disks, or give the nodes larger ones.";

    /// <summary>Each question goes to all nodes, and each of them may ask.</summary>
    private static readonly TimeSpan IntervalOfNode = TimeSpan.FromMilliseconds(300);

    private readonly Lock _lock = new();
    private Task<string?>? _asked;
    private volatile string? _known;
    private long _askedAt = time.GetTimestamp();
    private int _nodes = 3;

    /// <exception cref="NoQuorumException">There is no room.</exception>
    public static async ValueTask RequireAsync(IRegisters registers)
    {
        if (registers is ILogRegisters logs && await logs.WhyNoRoomAsync().ConfigureAwait(false) is { } reason)
            throw Refusal(reason);
    }

    public static NoQuorumException Refusal(string reason) => new($"{reason} {Advice}") { LacksRoom = true };

    /// <summary>Why writes are refused with these answers of all nodes; null if they are not.</summary>
    public static string? WhyNot(IReadOnlyList<NodeView> nodes)
    {
        string[] low = [.. nodes.Select(node => node.DiskAlmostFull).OfType<string>()];
        return low.Length >= Math.Min(2, nodes.Count) ? $"New data is refused (disk-almost-full). {string.Join(' ', low)}" : null;
    }

    /// <summary>Proposes if there is room. Otherwise, a register that is decided still tells its winner.</summary>
    public static Task<Outcome> ProposeAsync(
        ILogRegisters registers,
        RegisterKey key,
        Func<Task<Outcome>> propose,
        CancellationToken cancellationToken
    )
    {
        var whyNot = registers.WhyNoRoomAsync();
        return whyNot is { IsCompletedSuccessfully: true, Result: null } ? propose() : WithoutRoomAsync(whyNot);

        async Task<Outcome> WithoutRoomAsync(ValueTask<string?> asked)
        {
            if (await asked.ConfigureAwait(false) is not { } reason)
                return await propose().ConfigureAwait(false);
            var read = await registers.ReadAsync(key, cancellationToken).ConfigureAwait(false);
            return read.Kind == OutcomeKind.Undecided
                ? read with
                {
                    Kind = OutcomeKind.NoQuorum,
                    Missing = reason,
                    LacksRoom = true,
                }
                : read;
        }
    }

    /// <summary>Why writes are refused; null if they are not.</summary>
    /// <param name="isLikely">Whether the caller has a reason to wait for the nodes. Otherwise only the next call learns of a
    /// refusal.</param>
    public ValueTask<string?> WhyNotAsync(bool isLikely)
    {
        var waits = isLikely || _known is not null;
        lock (_lock)
        {
            if (
                _asked is not { IsCompleted: false }
                && (time.GetElapsedTime(_askedAt) >= _nodes * IntervalOfNode || (waits && _asked is null))
            )
                (_askedAt, _asked) = (time.GetTimestamp(), Task.Run(AskAsync));
            return waits ? new(_asked!) : default;
        }
    }

    private async Task<string?> AskAsync()
    {
        await Detached.FromCaller();
        try
        {
            var nodes = await inspect().ConfigureAwait(false);
            _nodes = nodes.Count;
            return _known = WhyNot(nodes);
        }
        catch (Exception)
        {
            // The write itself finds out what is wrong with the nodes.
            return _known = null;
        }
    }
}
