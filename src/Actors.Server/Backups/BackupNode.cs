using System.Text.Json;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Backups;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Runtime;
using Actors.Server.Clustering;
using Actors.Server.Timelines;
using Actors.Server.Transport;
using Microsoft.AspNetCore.Http;

namespace Actors.Server.Backups;

/// <summary>The part of one node in making or restoring a backup. The frozen state of a backup is replaced when the next one is
/// released, and not when it is held: the request of an attempt that was given up may come late.</summary>
/// <param name="registers">The running store of the application's registers.</param>
/// <param name="time">The clock.</param>
internal sealed class BackupNode(Func<PaxosNode> registers, TimeProvider time)
{
    private readonly RestoreNode _restore = new(registers);
    private readonly KeptBackups<StoreHold> _frozen = new(time);

    /// <summary>Whether this class answers an endpoint.</summary>
    public static bool Answers(string path) =>
        path is Wire.Hold or Wire.Release or Wire.FrozenPage or Wire.AdvanceChain or Wire.ChainNotes or Wire.EndBackup
        || RestoreNode.Answers(path);

    /// <summary>The nodes and acceptors of the registers.</summary>
    public ClusterLayout Layout => registers().Layout;

    /// <summary>What this node's acceptor of a register has stored.</summary>
    public AcceptorState Read(RegisterKey key) => registers().Inspect(key);

    /// <summary>Reads the timeline without a silo.</summary>
    public ClusterTimeline Timeline { get; } =
        new((key, token) => registers().ReadAsync(key, token), (key, own, token) => registers().ProposeAsync(key.Key, own, token));

    /// <summary>Calls <see cref="Timeline"/> for an operator.</summary>
    /// <exception cref="ClusteringException">No quorum answers.</exception>
    public async Task<T> AskAsync<T>(Func<ClusterTimeline, Task<T>> call)
    {
        try
        {
            return await call(Timeline);
        }
        catch (RegisterException exception)
        {
            throw new ClusteringException("Too few nodes vote.", exception);
        }
    }

    /// <summary>Answers a request of another node, or of this one.</summary>
    /// <exception cref="BadHttpRequestException">The request is refused.</exception>
    public async Task<byte[]> AnswerAsync(string path, byte[] asked)
    {
        switch (path)
        {
            case Wire.Hold:
                return await HoldAsync(WireJson.Read(asked, WireJson.Default.HoldRequest));
            case Wire.AdvanceChain:
                return Encode(await AdvanceAsync(WireJson.Read(asked, WireJson.Default.AdvanceRequest)));
            case Wire.ChainNotes:
                return ReadNotes(WireJson.Read(asked, WireJson.Default.NotesRequest));
            case Wire.Release:
                await ReleaseAsync(IdOf(asked));
                return [];
            case Wire.FrozenPage:
                return ReadPage(WireJson.Read(asked, WireJson.Default.FrozenPageRequest));
            case Wire.EndBackup:
                _frozen.Remove(IdOf(asked));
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

    private static string ReaderOf(Guid chain) => $"backup/{chain}";

    private static byte[] Encode(StorePlace place) => JsonSerializer.SerializeToUtf8Bytes(place, WireJson.Default.StorePlace);

    private PaxosNode RequireVoting() => registers() is var store && store.NotVotingReason is { } refusal ? throw Refused(refusal) : store;

    private async Task<byte[]> HoldAsync(HoldRequest asked)
    {
        var reader = asked.Chain is { } chain ? ReaderOf(chain) : null;
        var (store, now) = (RequireVoting(), time.GetUtcNow());
        var hold = await store.HoldAsync(TimeSpan.FromMilliseconds(asked.Milliseconds), reader);
        if (hold.Epoch != asked.Epoch)
        {
            hold.Dispose();
            throw Refused($"The node is in epoch {hold.Epoch}.");
        }
        _frozen.Add(asked.Backup, asked.Lane, hold);
        return Encode(new(hold.Cursor, hold.View.Generation.Number, store.StoreId, hold.Sequence, now));
    }

    private async Task ReleaseAsync(Guid backup)
    {
        if (!await Require(backup, canResume: false).ReleaseAsync())
        {
            _frozen.Remove(backup);
            throw Refused("The node's pause for the backup ended too early.");
        }
        _frozen.Supersede(backup);
    }

    private Task<StorePlace> AdvanceAsync(AdvanceRequest asked)
    {
        var (store, reader) = (RequireVoting(), ReaderOf(asked.Chain));
        foreach (var chain in asked.Ended)
            _frozen.RemoveChain(chain);
        return store.AskAcceptorsAsync(acceptors =>
        {
            var notes = acceptors.OpenNotes();
            if (!acceptors.Inheritance.IsOver)
                throw Refused("The node has yet to inherit registers.");
            foreach (var chain in asked.Ended)
                notes.Drop(ReaderOf(chain));
            var cursor = asked.Cursors?.GetValueOrDefault(store.Name);
            return new StorePlace(cursor is { } place && notes.Advance(reader, place) ? place : null, acceptors.Purges.Generation);
        });
    }

    private byte[] ReadNotes(NotesRequest asked) =>
        ChangeNote.ReadPage(Read, asked.After, asked.Upto, 2 * Wire.PageBytesMax) is { } page
            ? JsonSerializer.SerializeToUtf8Bytes(page, WireJson.Default.NotePage)
            : throw Refused("The node has just dropped its change log.");

    private byte[] ReadPage(FrozenPageRequest asked)
    {
        var store = Require(asked.Backup, canResume: asked.Spans is null).View;
        RegisterKey? after = asked.After is { } key ? new(key) : null;
        var isWhole = asked.Whole is null || asked.Whole == registers().Name;
        if (asked.IsUndecoded)
            return isWhole
                ? UndecodedPage.Read(store.Rows, after, Wire.PageBytesMax)
                : UndecodedPage.ReadHash(store.Rows, after, Wire.PageBytesMax);
        var page = asked.Spans is { } spans
            ? KeySpan.Read(store, spans.Select(span => new KeySpan(new(span[0]), new(span[^1]))), after, Wire.PageBytesMax)
            : store.ReadPage(after, Wire.PageBytesMax);
        return PageCodec.Encode(isWhole ? page : PageDigests.Of(page));
    }

    private StoreHold Require(Guid backup, bool canResume) =>
        _frozen.Find(backup, canResume) ?? throw Refused("The node no longer has the snapshot of that backup.");

    private static BadHttpRequestException Refused(string reason) => new(reason, StatusCodes.Status409Conflict);
}
