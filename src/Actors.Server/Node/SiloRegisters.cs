using Actors.Infrastructure;

namespace Actors.Server.Node;

/// <summary>The registers of a silo, which it uses through its node or, as a guest, through a proposer of its own.</summary>
/// <param name="Registers">What callers use. In a test, faults may stand before the host.</param>
/// <param name="Inspector">Shows acceptors and nodes.</param>
/// <param name="Host">The host of the registers; null in a guest.</param>
internal sealed record SiloRegisters(ILogRegisters Registers, IClusterInspector Inspector, RegisterHost? Host = null);
