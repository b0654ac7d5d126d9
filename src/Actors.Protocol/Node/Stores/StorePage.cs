using Actors.Protocol.Register;

namespace Actors.Protocol.Node;

/// <summary>A part of a store in the order of its keys: see <see cref="IRegisterStore.ReadPage"/>.</summary>
/// <param name="Registers">The registers with their states.</param>
/// <param name="Upto">The last key that was read: the page is complete up to it. Null if nothing follows.</param>
/// <param name="Total">The approximate number of registers in the whole store; 0 if unknown.</param>
public sealed record StorePage(IReadOnlyList<KeyValuePair<RegisterKey, AcceptorState>> Registers, RegisterKey? Upto, long Total = 0)
{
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
    internal static SortedDictionary<RegisterKey, AcceptorState?[]> ByKey(IReadOnlyCollection<StorePage> pages)
    {
        var (upto, found, source) = (EndOf(pages), new SortedDictionary<RegisterKey, AcceptorState?[]>(), 0);
        foreach (var page in pages)
        {
            foreach (var (key, state) in page.Until(upto))
                (found.TryGetValue(key, out var states) ? states : found[key] = new AcceptorState?[pages.Count])[source] = state;
            source++;
        }
        return found;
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
