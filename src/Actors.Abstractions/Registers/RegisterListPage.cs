using Actors.Protocol.Register;

namespace Actors;

/// <summary>A part of a list of registers: see <see cref="IRegisters.ListPageAsync"/>.</summary>
/// <param name="Registers">Decided registers. There may be fewer than the limit, or none, although more follow.</param>
/// <param name="Next">The key after which the next page begins; null if this is the last one.</param>
public sealed record RegisterListPage(IReadOnlyList<DecidedRegister> Registers, string? Next);

/// <summary>A register and its value.</summary>
/// <param name="Key">The register.</param>
/// <param name="Winner">The proposal that has won it.</param>
public sealed record DecidedRegister(RegisterKey Key, Proposal Winner);
