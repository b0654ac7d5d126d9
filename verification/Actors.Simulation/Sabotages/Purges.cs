using Actors.GrainState.Versions;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Simulation.Purges;
using Actors.Simulation.Worlds;

namespace Actors.Simulation.Sabotages;

/// <summary>An acceptor takes a kind of message for the life that it has, although its generation is an earlier one.</summary>
internal sealed class LateMessage<TMessage> : PurgeWorlds
    where TMessage : AcceptorMessage
{
    public override RegisterMessage OnArrival(RegisterMessage message, long generation) =>
        message.Message is TMessage && message.Generation < generation ? message with { Generation = generation } : message;
}

/// <summary>An acceptor answers in a generation whose list it has not applied.</summary>
internal sealed class AnswerWhileLagging : PurgeWorlds
{
    public override RegisterMessage OnArrival(RegisterMessage message, long generation) =>
        message.Generation > generation ? message with { Generation = generation } : message;
}

/// <summary>A writer proposes for its slot in the present life, whichever it has read.</summary>
internal sealed class WriteInAnyLife : PurgeWorlds
{
    public override SystemKey OnWrite(SystemKey key) => new(key.Slot with { Generation = null });
}

/// <summary>A collector lists a log although a writer has taken the slot that it wanted to close.</summary>
internal sealed class PurgeWithoutClosed : PurgeWorlds
{
    public override Outcome OnAnswer(RegisterKey key, Proposal? own, Outcome outcome) =>
        StateRecord.GenerationOf(own) is not null && outcome.Proposal is not null ? outcome with { Proposal = own } : outcome;
}

/// <summary>Readers and writers take a closed log for one that goes on, whatever the list says.</summary>
internal sealed class IgnoreClosed : PurgeWorlds
{
    public override Outcome OnAnswer(RegisterKey key, Proposal? own, Outcome outcome) =>
        outcome.Proposal is { } winner && StateRecord.GenerationOf(winner) is not null && winner != own
            ? outcome with
            {
                Proposal = winner with { Value = StateRecord.Cleared },
            }
            : outcome;
}

/// <summary>A writer whose slot is trimmed or purged takes its proposal for lost, although it may have votes.</summary>
internal sealed class ForgetVotes : PurgeWorlds
{
    public override Outcome OnAnswer(RegisterKey key, Proposal? own, Outcome outcome) => outcome with { WentOn = false };
}

/// <summary>A clear decides nothing if a read shows no state.</summary>
internal sealed class ClearByRead : PurgeWorlds
{
    public override async Task<bool> TryClearAbsentAsync(StateLog log, StatePosition position) =>
        position is { ETag: null, Open.Count: 0 } && (await log.FindAsync(0)).IsErased;
}

/// <summary>A clear decides nothing in a closed log, although the list may have left that log to its writers.</summary>
internal sealed class ClosedNeedsNoSeal : PurgeWorlds
{
    public override async Task<bool> TryClearAbsentAsync(StateLog log, StatePosition position) =>
        (position is { ETag: null, Open.Count: 0 } && StateRecord.GenerationOf((await log.FindAsync(0)).Record) is not null)
        || await log.TryClearAbsentAsync(position);
}

/// <summary>A collector goes on without the nodes that lag or do not answer.</summary>
internal sealed class PurgeWithoutAll : PurgeWorlds
{
    public override IReadOnlyDictionary<string, long?> OnGenerations(IReadOnlyDictionary<string, long?> generations) =>
        generations.ToDictionary(node => node.Key, _ => generations.Values.Max());
}

/// <summary>The page of a store that lags is merged as it is.</summary>
internal sealed class MergeTwoLives(PageUse wrong) : PurgeWorlds
{
    public override void Prepare(WorldPlan plan)
    {
        base.Prepare(plan);
        if (wrong is PageUse.Inheritance)
            (plan.Replacements, plan.Moves) = (6, 6);
    }

    public override IReadOnlyDictionary<string, StorePage> OnPages(PageUse use, IReadOnlyDictionary<string, StorePage> pages) =>
        use == wrong
            ? pages.ToDictionary(page => page.Key, page => page.Value with { Generation = pages.Values.Max(any => any.Generation) })
            : pages;
}

/// <summary>Mistakes that can only show where states are purged.</summary>
internal abstract class PurgeWorlds : Boundary
{
    public override void Prepare(WorldPlan plan) => plan.HavePurges();
}
