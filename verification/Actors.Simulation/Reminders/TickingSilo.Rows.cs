using Actors.Protocol.Reminders;

namespace Actors.Simulation.Reminders;

// What the silo reads and writes.
internal sealed partial class TickingSilo
{
    private const int PageRows = 4;

    /// <summary>Registers a reminder, or removes the one that it finds.</summary>
    public void Change(int key, TickPlan? plan, Action<bool> ended)
    {
        world.Call(this, () => world.Rows.GetValueOrDefault(key), Fence, () => ended(false));

        void Fence((long Slot, TickPlan? Plan) read)
        {
            if (read.Slot == 0 || Makes(ReminderMistake.NoFence))
                Write(read);
            else
                Confirm(() => Write(read), () => ended(false));
        }

        void Write((long Slot, TickPlan? Plan) read) =>
            world.Call(
                this,
                () => TryWrite(read.Slot),
                isWon => OnWritten(isWon, read.Plan),
                () =>
                {
                    Tell(key, new(0, 0, plan?.Start ?? TickPlan.Never), endsTicks: false, Elapsed, _ => { });
                    ended(false);
                }
            );

        bool TryWrite(long slot)
        {
            if (world.Rows.GetValueOrDefault(key).Slot != slot)
                return false;
            world.Rows[key] = (slot + 1, plan);
            if (plan is not null)
                world.Ledger.OnWritten(plan.Value.Version);
            return true;
        }

        void OnWritten(bool isWon, TickPlan? before)
        {
            var endsTicks = before is not null || plan is null;
            var notice = new ChangeNotice(before?.Version ?? 0, plan?.Version ?? 0, plan?.Start ?? TickPlan.Never);
            if (!isWon)
                Change(key, plan, ended);
            else if (endsTicks && !Makes(ReminderMistake.EarlyAnswer))
                Tell(key, notice, endsTicks, Elapsed, ended);
            else
            {
                if (endsTicks || !world.Limits.IsDistant(notice.Due, world.Now))
                    Tell(key, notice, endsTicks, Elapsed, _ => { });
                ended(true);
            }
        }
    }

    private void Tell(int key, ChangeNotice notice, bool endsTicks, TimeSpan began, Action<bool> told)
    {
        var (owner, isOver) = (OwnerOf(ReminderWorld.HashOf(key)), false);
        owner?.After(world.Latency(), () => owner.OnChanged(key, notice, endsTicks, isTaken => After(world.Latency(), () => End(isTaken))));
        After(3 * Second, () => End(false));

        void End(bool isTaken)
        {
            if (isOver)
                return;
            isOver = true;
            if (isTaken || Elapsed - began > 30 * Second)
                told(isTaken);
            else
                Confirm(Again, Again);
        }

        void Again() => After(Second / 5, () => Tell(key, notice, endsTicks, began, told));
    }

    private void OnChanged(int key, ChangeNotice notice, bool endsTicks, Action<bool> answer)
    {
        if (Holds())
            Take();
        else
            Confirm(Take, () => answer(false));

        void Take()
        {
            var hash = ReminderWorld.HashOf(key);
            var isOwn = Holds() && OwnerOf(hash) == this;
            if (isOwn)
                _agenda.OnChanged(key, Class, hash, notice, world.Now);
            answer(isOwn && (!endsTicks || _agenda.Serves(Class, hash) || IsExclusive));
        }
    }

    private void Read()
    {
        if (_isReading)
            return;
        if (_taken != _members && IsExclusive)
        {
            var members = _members;
            _isReading = true;
            world.Call(this, world.ReadMarks, marks => Confirm(() => Take(members, marks), Rest), Rest);
        }
        else if (_agenda.NextPage(world.Now) is { } page)
        {
            _isReading = true;
            world.Call(
                this,
                () => ReadPage(page.Range),
                read =>
                {
                    _agenda.OnPage(page, read.Last, read.Rows, world.Now);
                    Rest();
                },
                Rest
            );
        }

        void Rest() => _isReading = false;

        void Take(IReadOnlyList<TickingSilo> members, RingMap<TimeSpan> marks)
        {
            Rest();
            if (!Holds() || members != _members)
                return;
            if (Makes(ReminderMistake.ForgetProgress))
                marks.Set(RingPart.Whole[0], world.Now);
            _agenda.Take(Class, Share(), marks, world.Now);
            _taken = members;
        }
    }

    private (List<(int, uint, TickPlan)> Rows, uint Last) ReadPage(RingPart range)
    {
        var rows = (
            from row in world.Rows
            let hash = ReminderWorld.HashOf(row.Key)
            where range.Has(hash) && row.Value.Plan is not null
            orderby hash
            select (row.Key, Hash: hash, row.Value.Plan!.Value)
        ).ToList();
        var last = rows.Count > PageRows ? rows[PageRows - 1].Hash : range.Last;
        return ([.. rows.Where(row => row.Hash <= last)], last);
    }

    private void Store(TickRecord noted, Action done)
    {
        _isStoring = true;
        _unstored.Enqueue(_agenda.Advance(_heldAt, world.Now));
        List<TickProgress> failed = [];
        Next();

        void Next()
        {
            if (_unstored.TryDequeue(out var records))
            {
                All(
                    records,
                    (record, then) =>
                        world.Call(
                            this,
                            () => Write(record),
                            _ => then(),
                            () =>
                            {
                                failed.Add(record);
                                then();
                            }
                        ),
                    Next
                );
                return;
            }
            _agenda.OnStored(failed);
            All(
                _agenda.Unrecorded(noted),
                (tick, then) => NoteDelivery(tick, tick.Delivered, then),
                () =>
                {
                    _isStoring = false;
                    done();
                }
            );
        }

        bool Write(TickProgress record)
        {
            world.Count("records of progress");
            if (Makes(ReminderMistake.MarkNow))
                record = record with { Marks = [.. record.Marks.Select(mark => (mark.Part, world.Now))] };
            world.Progress[record.Index] = record.WriteOver(world.Progress.GetValueOrDefault(record.Index));
            world.RequireDelivered(world.ReadMarks(), world.Rows.Keys);
            return true;
        }
    }

    private static void All<T>(List<T> items, Action<T, Action> begin, Action done)
    {
        var open = items.Count;
        if (open == 0)
            done();
        foreach (var item in items)
            begin(item, () =>
            {
                if (--open == 0)
                    done();
            });
    }

    private void NoteDelivery(Tick<int> tick, (long Version, TimeSpan Sent) delivered, Action then) =>
        Note(
            tick.Key,
            delivered.Version,
            row => row.Delivered(delivered.Sent),
            _ =>
            {
                Agenda<int>.OnNoted(tick, delivered.Sent);
                then();
            },
            then
        );

    private void Note(int key, long version, Func<TickPlan, TickPlan> note, Action<TickPlan?> noted, Action failed) =>
        world.Call(
            this,
            () =>
            {
                if (world.Rows.GetValueOrDefault(key) is (var slot, { } row) && row.Version == version)
                    world.Rows[key] = (slot + 1, note(row));
                world.RequireDelivered(world.ReadMarks(), [key]);
                return world.Rows.GetValueOrDefault(key).Plan;
            },
            noted,
            failed
        );
}
