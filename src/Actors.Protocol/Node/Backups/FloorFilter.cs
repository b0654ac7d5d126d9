using System.Text;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Backups;

/// <summary>Drops the slots below their log's floor from a page of a backup. A node that has missed a trim still has them.</summary>
/// <remarks>All floors come before the first slot, and are too many to remember. So the caller reads those of this page again: it gives the
/// merged page after <see cref="After"/> to <see cref="Take"/>, until none is missing. They must be floors that the backup has, or lower
/// ones: a gap without a floor restores as slots that were never written.</remarks>
internal sealed class FloorFilter
{
    private readonly StorePage _page;
    private readonly SortedSet<RegisterKey> _missing = [];
    private readonly Dictionary<string, long> _floors = [];
    private RegisterKey? _reached;

    /// <param name="after">The key after which the page begins; null for the first.</param>
    /// <param name="page">A merged page.</param>
    public FloorFilter(RegisterKey? after, StorePage page)
    {
        _page = page;
        foreach (var (key, _) in page.Registers)
            if (SlotKey.TryParse(key, out var slot))
                _missing.Add(slot.FloorKey);
        Take(after, page);
    }

    /// <summary>The key after which the next floors begin; null if all are known.</summary>
    public RegisterKey? After
    {
        get
        {
            if (_missing.Count == 0)
                return null;
            var before = JustBefore(_missing.Min);
            return _reached is { } reached && reached.CompareTo(before) > 0 && reached.CompareTo(_missing.Min) < 0 ? reached : before;
        }
    }

    /// <summary>The page without the slots below the floors that are known.</summary>
    public StorePage Page => _page with { Registers = [.. _page.Registers.Where(register => !SlotKey.IsBelow(_floors, register.Key))] };

    /// <summary>Takes the floors from any merged page of the same backup.</summary>
    /// <inheritdoc cref="FloorFilter(RegisterKey?, StorePage)" path="/param"/>
    public void Take(RegisterKey? after, StorePage page)
    {
        foreach (var (key, state) in page.Registers)
            if (SlotKey.IsFloor(key) && _missing.Contains(key))
                _floors[key.Value[KeySpace.LogFloor.Length..]] = TrimmedSlot.FloorOf(state);
        _missing.RemoveWhere(key => !(after?.CompareTo(key) >= 0) && !(page.Upto?.CompareTo(key) < 0));
        _reached = page.Upto;
    }

    /// <summary>A lesser key, so near that few others lie between them.</summary>
    private static RegisterKey JustBefore(RegisterKey floor)
    {
        Rune.DecodeLastFromUtf16(floor.Value, out var last, out var length);
        var stem = floor.Value[..^length];
        return new(Rune.IsValid(last.Value - 1) ? $"{stem}{new Rune(last.Value - 1)}\U0010FFFF" : stem);
    }
}
