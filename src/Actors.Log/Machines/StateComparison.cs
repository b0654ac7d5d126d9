using System.Text.Json;
using Actors.Protocol.Log;
using Actors.Protocol.Register;

namespace Actors.Log.Machines;

/// <summary>The agreed hashes of the state at the places of snapshots. The first node to propose a hash decides it.</summary>
/// <param name="regular">For every multiple of the distance. Earlier releases know only these.</param>
/// <param name="early">For places between them, each in the slot of its own number.</param>
/// <param name="distance">See <see cref="StateMachineOptions.SnapshotDistance"/>.</param>
internal sealed class StateComparison(LogSlots regular, LogSlots early, int distance)
{
    /// <summary>Compares a state with that of the other nodes.</summary>
    /// <returns>Whether the caller was first, and so writes the snapshot; and the agreed hash.</returns>
    public async Task<(bool IsFirst, string Agreed)> AgreeAsync(long next, string hash, CancellationToken cancellationToken)
    {
        var own = new Proposal(
            ProposalId.New(),
            new RegisterValue(
                JsonSerializer.SerializeToUtf8Bytes(new Agreement(next, hash), ReflectedJson.Default),
                StateHashes.ContentType
            )
        );
        var winner = next % distance == 0 ? await regular.DecideAsync(next / distance, own, cancellationToken).ConfigureAwait(false) : null;
        // A process with another distance may have used or trimmed that slot. Without a second place, no process with this distance would
        // write a snapshot until it has got past all of them.
        if (HashAt(next, winner) is null)
            winner = await early.DecideAsync(next, own, cancellationToken).ConfigureAwait(false);
        // If that was trimmed too, or written by a foreign writer, there is nothing to compare with.
        return (winner == own, HashAt(next, winner) ?? hash);
    }

    public async Task TrimAsync(long next, CancellationToken cancellationToken)
    {
        await regular.TrimAsync(next / distance, cancellationToken).ConfigureAwait(false);
        await early.TrimAsync(next, cancellationToken).ConfigureAwait(false);
    }

    private static string? HashAt(long next, Proposal? winner) =>
        winner?.Value.ContentType == StateHashes.ContentType
        && TolerantJson.TryRead<Agreement>(winner.Value.Bytes.Span, ReflectedJson.Default, out var agreement)
        && agreement?.Next == next
            ? agreement.Hash
            : null;

    private sealed record Agreement(long Next, string Hash);
}
