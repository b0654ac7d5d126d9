using Actors.Protocol.Register;

namespace Actors.Protocol.Node;

/// <summary>A part of a store in the order of its keys: see <see cref="IRegisterStore.ReadPage"/>.</summary>
/// <param name="Registers">The registers with their states.</param>
/// <param name="Upto">The last key that was read: the page is complete up to it. Null if nothing follows.</param>
/// <param name="Total">The approximate number of registers in the whole store; 0 if unknown.</param>
public sealed record StorePage(IReadOnlyList<KeyValuePair<RegisterKey, AcceptorState>> Registers, RegisterKey? Upto, long Total = 0)
{
    /// <summary>The generation of all its rows: see <see cref="PurgeList"/>. 0 in a backup.</summary>
    internal long Generation { get; init; }

    /// <summary>The list of that generation, if the store still has it and the reader may need it.</summary>
    internal Proposal? LastPurge { get; init; }

    /// <summary>The last key up to which all given pages are complete; null if nothing follows any of them.</summary>
    internal static RegisterKey? EndOf(IEnumerable<StorePage> pages)
    {
        RegisterKey? upto = null;
        foreach (var page in pages)
            if (page.Upto is { } end && !(upto?.CompareTo(end) <= 0))
                upto = end;
        return upto;
    }

    /// <summary>The registers that pages after one key have up to their common end, in order. Each has the state in each page; null if
    /// that lacks it.</summary>
    /// <exception cref="InvariantException">A page is not in order.</exception>
    internal static IEnumerable<(RegisterKey Key, AcceptorState?[] States)> ByKey(IReadOnlyList<StorePage> pages)
    {
        var (upto, next) = (EndOf(pages), new int[pages.Count]);
        for (RegisterKey? last = null; Least() is { } key && !(upto?.CompareTo(key) < 0); last = key)
        {
            // Otherwise a register would be judged twice, each time without some of its votes.
            InvariantException.ThrowUnless(!(last?.CompareTo(key) >= 0), $"A store has given register '{key}' after '{last}'.");
            var states = new AcceptorState?[pages.Count];
            for (var i = 0; i < pages.Count; i++)
                if (KeyAt(i) == key)
                    states[i] = pages[i].Registers[next[i]++].Value;
            yield return (key, states);
        }

        RegisterKey? KeyAt(int page) => next[page] < pages[page].Registers.Count ? pages[page].Registers[next[page]].Key : null;

        RegisterKey? Least()
        {
            RegisterKey? least = null;
            for (var i = 0; i < pages.Count; i++)
                if (KeyAt(i) is { } key && !(least?.CompareTo(key) <= 0))
                    least = key;
            return least;
        }
    }

    /// <summary>The registers up to a key.</summary>
    internal IEnumerable<KeyValuePair<RegisterKey, AcceptorState>> Until(RegisterKey? upto)
    {
        var count = Registers.Count;
        while (upto is { } end && count > 0 && Registers[count - 1].Key.CompareTo(end) > 0)
            count--;
        return Registers.Take(count);
    }
}
