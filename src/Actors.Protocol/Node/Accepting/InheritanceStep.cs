using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Accepting;

/// <summary>A part of what a new store inherits: see <see cref="StoreInheritance.Take"/>.</summary>
/// <param name="Registers">The registers of the part, as the new acceptors begin with them.</param>
/// <param name="Floors">The slots below which the sources have forgotten their logs.</param>
/// <param name="Record">The progress of the store, this part included.</param>
/// <param name="WhileVoting">Whether the store goes on voting on these registers: then what it holds counts too.</param>
/// <param name="Last">What the store has noted with the part before; null for the first part.</param>
internal sealed record InheritanceStep(
    IReadOnlyList<KeyValuePair<RegisterKey, AcceptorState>> Registers,
    IReadOnlyList<SlotKey> Floors,
    InheritanceRecord Record,
    bool WhileVoting = false,
    InheritanceRecord? Last = null
)
{
    /// <summary>The generation of its registers and floors.</summary>
    public StoreGeneration Generation { get; init; } = new(0, null);

    /// <summary>Whether the store votes on nothing before it has everything.</summary>
    public bool IsForNewStore { get; init; }

    /// <summary>How many registers and floors the heir meets for the first time. <see cref="StorePage.Total"/> counts both.</summary>
    public int Progress { get; init; }

    /// <summary>The same in smaller steps, so that the acceptors answer others in between.</summary>
    /// <param name="rowsMax">The most registers or floors in a step. Floors that come with registers stay in the first.</param>
    public IEnumerable<InheritanceStep> InParts(int rowsMax)
    {
        var registers = Registers
            .OrderBy(register => register.Key)
            .Chunk(rowsMax)
            .Select(
                (part, at) =>
                    this with
                    {
                        Registers = part,
                        Floors = at == 0 ? Floors : [],
                        Record = Record with { After = part[^1].Key.Value, HasRegisters = false },
                    }
            );
        var floors = Floors
            .OrderBy(floor => floor.FloorKey)
            .Chunk(rowsMax)
            .Select(part =>
                this with
                {
                    Floors = part,
                    Record = Record with { After = part[^1].FloorKey.Value, HasRegisters = Last?.HasRegisters == true, IsWhole = false },
                }
            );
        var (parts, last) = ((Registers.Count > 0 ? registers : floors).ToList(), Last);
        foreach (var part in parts.SkipLast(1))
        {
            yield return part with
            {
                Last = last,
            };
            last = part.Record;
        }
        yield return parts.Count > 1 ? parts[^1] with { Record = Record, Last = last } : this;
    }

    /// <summary>About how many bytes the registers have: those of their keys and values.</summary>
    public long Bytes => Registers.Sum(register => (long)register.Key.Value.Length + register.Value.ValueBytes);
}
