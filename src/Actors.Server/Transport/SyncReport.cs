using Actors.Operations;
using Actors.Protocol.Node.Repairing;

namespace Actors.Server.Transport;

/// <summary>The body of <see cref="Wire.Repair"/>: a request of a round, or its result.</summary>
/// <param name="Store">The name of the store.</param>
/// <param name="From">The coordinating node.</param>
internal sealed record RepairCall(string Store, string From, RepairRequest? Request, SyncReport? Report = null);

/// <summary>The result of the last comparison of one kind of store.</summary>
/// <param name="Behind">The nodes that are not in sync; null if the stores cannot be compared.</param>
/// <param name="Conflict">A register with two decisions; null if there is none.</param>
internal sealed record SyncReport(IReadOnlyDictionary<string, NodeSync>? Behind, string? Conflict = null);
