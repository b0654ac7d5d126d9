using Actors.Protocol.Log;

namespace Actors.Simulation.Logs;

/// <summary>A node that appends the entries of others. It recognises no repeated entry.</summary>
internal sealed class LogAppender(LogWorld world, string name) : LogProducer(world, name)
{
    private readonly SortedDictionary<long, SlotBatch> _latest = [];

    protected override double LeftShare => 0;

    /// <summary>Appends forwarded entries, and answers when the turn of each has come. Gives them up after a while.</summary>
    public void AppendAll(SlotBatch batch, long next, Action<AppendedSlots> answer)
    {
        if (!Up || World.Ended)
            return;
        if (next > Next)
            Search(Queue);
        else
            Queue();

        void Queue()
        {
            var (here, left, end) = (Here(), batch.Entries.Count, 0L);
            foreach (var entry in batch.Entries)
            {
                Callers[entry.Id.Value] = Callers.GetValueOrDefault(entry.Id.Value) + OnTurn;
                Replica.Append(new LogEntry(World.Boundary.OnRepeat(entry.Id, Next), entry.Payload));
            }
            Pump();
            After(4 * Patience, () =>
            {
                if (left > 0 && here())
                    batch.Entries.ToList().ForEach(entry => Withdraw(entry.Id));
            });

            void OnTurn(AppliedEntry applied)
            {
                end = Math.Max(end, Math.Max(Next, applied.FirstSlot + 1));
                if (--left == 0)
                    answer(new(end, [.. _latest.Where(each => each.Key >= next && each.Key < end).Select(each => (each.Key, each.Value))]));
            }
        }
    }

    protected override LogReplica Load()
    {
        _latest.Clear();
        return new(0, new EntryWindow(0), World.Plan.BatchMax);
    }

    protected override void OnAnswer(long slot, LogAnswer answer)
    {
        if (answer.Batch is { } winner)
        {
            _latest[slot] = winner;
            if (World.Boundary.AnswersAtDecision)
                foreach (var entry in winner.Entries)
                    Tell(new AppliedEntry(entry, Admission.Fresh, slot));
        }
        base.OnAnswer(slot, answer);
    }
}
