using System.Collections.Concurrent;
using Actors.GrainState.Purges;
using Actors.GrainState.Storage;
using Actors.GrainState.Versions;
using Actors.Infrastructure;
using Actors.Log;
using Actors.Protocol.Node.Listing;
using Actors.Protocol.Register;
using Actors.Server.Background;
using Actors.Server.Census;
using Actors.Server.Data;

namespace Actors.Server.Sweeps;

/// <summary>One pass over the states of a storage. It gives each new version an <see cref="ExpiryNote"/>, and clears the versions whose
/// notes are older than the rule of their type: see <see cref="Protocol.Declarations.Roster.RuleOf"/>.</summary>
internal sealed class ExpiryPass(
    string storage,
    Pass pass,
    ILogRegisters registers,
    GrainLogs logs,
    NodeClocks clocks,
    SiloCensus census,
    ActiveGrains grains,
    SweepHealth health
)
{
    /// <exception cref="RegisterException">Too few nodes answer.</exception>
    public async Task<PassResult> RunAsync()
    {
        string[] sections = [$"{GrainLogNames.States}{GrainLogNames.Escape(storage)}/", GrainLogNames.HashedStates];
        foreach (var section in sections.Distinct().Where(section => section.Length <= GrainLogNames.LengthMax))
        {
            RegisterKey? after = null;
            do
            {
                var request = new RangeRequest(RangeKind.Heads, KeySpace.Log + section, after, int.MaxValue);
                var page = await pass.AskAsync(() => registers.ReadRangeAsync(request, pass.Token));
                await pass.PayAsync(page);
                // After the page: a silo that has come since the last one may want a longer time, or have made a note.
                var terms = await pass.AskAsync(ReadTermsAsync);
                var unnoted = new ConcurrentQueue<StateVersion>();
                await pass.ForEachAsync(page.Registers.Where(head => NeedsWork(head.Key, head.Value.Chosen, terms)), head =>
                    WorkAsync(head.Key, head.Value.Chosen, terms, unnoted)
                );
                await NoteAsync(unnoted);
                after = page.Upto;
            } while (after is not null);
        }
        return pass.Result;
    }

    /// <summary>A note in the future was made while a clock was wrong and the others were no majority. It is made anew.</summary>
    private static ExpiryNote? NoteOf(Proposal? last, AgreedTime now) =>
        ExpiryNote.Of(last) is { } note && note.SeenAt <= now.Latest ? note : null;

    private async Task<ExpiryTerms> ReadTermsAsync()
    {
        var silos = await census.TakeAsync(pass.Token);
        return new(storage, silos, await clocks.ReadAsync(silos));
    }

    /// <summary>Without a read. The name of a hashed log needs one, so any rule of the storage may be its own.</summary>
    private static bool NeedsWork(RegisterKey head, Proposal? last, ExpiryTerms terms) =>
        SlotKey.TryParse(head, out var slot)
        && (GrainLogNames.Parse(slot.Log) is { } id ? terms.RuleOf(id.Grain) : terms.Shortest) is { } rule
        && (last is null || (StateRecord.IsState(last) && (NoteOf(last, terms.Now) is not { } note || terms.IsDue(note, rule))));

    /// <summary>Clears a state that is due, or adds one to those that need a note.</summary>
    private async Task WorkAsync(RegisterKey head, Proposal? last, ExpiryTerms terms, ConcurrentQueue<StateVersion> unnoted)
    {
        if (!SlotKey.TryParse(head, out var slot) || (GrainLogNames.Parse(slot.Log) ?? await logs.FindNameAsync(slot.Log)) is not { } id)
            return;
        // A subscription of a stream is written only once, however long it is in use.
        if (id.Storage != storage || id.State == SubscriptionLists.StateName || terms.RuleOf(id.Grain) is not { } rule)
            return;
        if (NoteOf(last ?? await logs.Of(slot.Log).ReadAsync(slot.Slot), terms.Now) is { } note)
        {
            if (terms.IsDue(note, rule) && !await OpenTransactions.AreInAsync(logs.StateOf(slot.Log)))
                await ClearAsync(id, note, terms);
        }
        // A log that has grown since the page has a note by now, or is in use.
        else if (await logs.StateOf(slot.Log).FindAsync(0) is { ETag: not null } latest && latest.End <= slot.Slot + 1)
            unnoted.Enqueue(latest);
    }

    private async Task ClearAsync(GrainStateId id, ExpiryNote note, ExpiryTerms terms)
    {
        if (terms.Hindrance is { } hindrance)
        {
            pass.Fail(hindrance);
            return;
        }
        var result = await StateReplacement.MakeAsync(logs.StateOf(id), new StateChange(id, Bytes: null, note.ETag));
        if (result.Outcome is not StateChangeOutcome.Cleared)
            return;
        health.Count("expired", 1);
        await grains.DeactivateAsync(id.Grain);
    }

    private async Task NoteAsync(IReadOnlyCollection<StateVersion> versions)
    {
        if (versions.Count == 0)
            return;
        // After the versions were read: an earlier time could be before a write, which would then expire early.
        var seenAt = (await pass.AskAsync(() => clocks.ReadAsync(census.Latest!))).Latest;
        await pass.ForEachAsync(versions, async latest =>
        {
            var note = new ExpiryNote(latest.ETag!, seenAt).ToRecord(latest.Slot);
            try
            {
                // If a write takes the slot, the next pass sees that version.
                await latest.Life.DecideAsync(latest.End, new Proposal(ProposalId.New(), note));
                health.Count("noted", 1);
            }
            catch (OtherGenerationException)
            {
                // The log may have been purged. The next pass reads it again.
            }
        });
    }
}
