using System.Text.Json;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Runtime;
using Actors.Runtime.Metrics;
using Actors.Server.Transport;
using Microsoft.AspNetCore.Http;

namespace Actors.Server.Backups;

/// <summary>The part of one node in making or restoring a backup. The frozen state of a backup is replaced when the next one is
/// released, and not when it is held: the request of an attempt that was given up may come late.</summary>
/// <param name="registers">The running store of the application's registers.</param>
/// <param name="time">The clock.</param>
internal sealed class BackupNode(Func<PaxosNode> registers, TimeProvider time)
{
    /// <summary>How long the state is kept after it was last read. An interrupted backup can continue within that time.</summary>
    public static readonly TimeSpan KeptFor = TimeSpan.FromMinutes(10);

    /// <summary>How long the state of an attempt is kept that is neither released nor read.</summary>
    private static readonly TimeSpan HeldFor = TimeSpan.FromMinutes(1);

    private readonly RestoreNode _restore = new(registers);
    private readonly Lock _lock = new();
    private readonly Dictionary<Guid, (StoreHold Hold, ITimer End)> _frozen = [];

    /// <summary>Whether this class answers an endpoint.</summary>
    public static bool Answers(string path) =>
        path is Wire.Hold or Wire.Release or Wire.FrozenPage or Wire.EndBackup || RestoreNode.Answers(path);

    /// <summary>The nodes and acceptors of the registers.</summary>
    public ClusterLayout Layout => registers().Layout;

    /// <summary>Those of the registers; null if they are not measured.</summary>
    public NodeMetrics? Metrics => registers().Metrics;

    /// <summary>What this node's acceptor of a register has stored.</summary>
    public AcceptorState Read(RegisterKey key) => registers().Inspect(key);

    /// <summary>Answers a request of another node, or of this one.</summary>
    /// <exception cref="BadHttpRequestException">The request is refused.</exception>
    public async Task<byte[]> AnswerAsync(string path, byte[] asked)
    {
        switch (path)
        {
            case Wire.Hold:
                await HoldAsync(WireJson.Read(asked, WireJson.Default.HoldRequest));
                return [];
            case Wire.Release:
                await ReleaseAsync(IdOf(asked));
                return [];
            case Wire.FrozenPage:
                return ReadPage(WireJson.Read(asked, WireJson.Default.FrozenPageRequest));
            case Wire.EndBackup:
                End(IdOf(asked));
                return [];
        }
        try
        {
            return await _restore.AnswerAsync(path, asked);
        }
        catch (InvalidOperationException exception)
        {
            throw Refused(exception.Message);
        }
    }

    private static Guid IdOf(byte[] asked) => JsonSerializer.Deserialize(asked, WireJson.Default.Guid);

    private async Task HoldAsync(HoldRequest asked)
    {
        var store = registers();
        if (store.NotVotingReason is { } refusal)
            throw Refused(refusal);
        var hold = await store.HoldAsync(TimeSpan.FromMilliseconds(asked.Milliseconds));
        if (hold.Epoch != asked.Epoch)
        {
            hold.Dispose();
            throw Refused($"It is in epoch {hold.Epoch}.");
        }
        lock (_lock)
        {
            End(asked.Backup);
            _frozen[asked.Backup] = (hold, time.CreateTimer(_ => End(asked.Backup), null, HeldFor, Timeout.InfiniteTimeSpan));
        }
    }

    private async Task ReleaseAsync(Guid backup)
    {
        if (!await Require(backup).ReleaseAsync())
        {
            End(backup);
            throw Refused("It was held for too short a time.");
        }
        lock (_lock)
            foreach (var other in _frozen.Keys.Where(id => id != backup).ToList())
                End(other);
    }

    private byte[] ReadPage(FrozenPageRequest asked) =>
        PageCodec.Encode(Require(asked.Backup).View.ReadPage(asked.After is { } after ? new RegisterKey(after) : null, Wire.PageBytesMax));

    private StoreHold Require(Guid backup)
    {
        lock (_lock)
        {
            if (!_frozen.TryGetValue(backup, out var frozen))
                throw Refused("It does not have the state of that backup any more.");
            frozen.End.Change(KeptFor, Timeout.InfiniteTimeSpan);
            return frozen.Hold;
        }
    }

    private void End(Guid backup)
    {
        lock (_lock)
            if (_frozen.Remove(backup, out var frozen))
            {
                frozen.End.Dispose();
                frozen.Hold.Dispose();
            }
    }

    private static BadHttpRequestException Refused(string reason) => new(reason, StatusCodes.Status409Conflict);
}
