using System.Text.Json;
using Actors.Protocol.Register;

namespace Actors.Log.Machines;

/// <summary>Keeps other processes from trimming a log that one wants whole: see <see cref="StateMachineOptions.Trim"/>. A veto names the
/// slot of the log up to which it holds. So it outlasts a restart of its process, ends without a clock, and is in backups.</summary>
/// <param name="slots">The vetoes. The last one counts.</param>
/// <param name="distance">See <see cref="StateMachineOptions.SnapshotDistance"/>.</param>
internal sealed class TrimVeto(LogSlots slots, int distance)
{
    private const string ContentType = "application/vnd.actors.trim-veto+json";

    /// <summary>A veto always holds for so many distances more.</summary>
    private const long DistancesMin = 2;

    /// <summary>Whether the log stays whole while it ends at a slot.</summary>
    public async Task<bool> HoldsAsync(long next, CancellationToken cancellationToken) =>
        next < (await ReadAsync(cancellationToken).ConfigureAwait(false)).Until;

    /// <summary>Makes or renews the veto of a process that has reached a slot.</summary>
    /// <exception cref="RegisterException">The outcome is unknown.</exception>
    public async Task RenewAsync(long next, CancellationToken cancellationToken)
    {
        var least = next + (DistancesMin * distance);
        var own = new Proposal(
            ProposalId.New(),
            new RegisterValue(JsonSerializer.SerializeToUtf8Bytes(least + distance, ReflectedJson.Default), ContentType)
        );
        while (await ReadAsync(cancellationToken).ConfigureAwait(false) is var (end, until) && until < least)
            await slots.DecideAsync(end, own, cancellationToken).ConfigureAwait(false);
    }

    private async Task<(long End, long Until)> ReadAsync(CancellationToken cancellationToken)
    {
        var end = await slots.FindEndAsync(0, cancellationToken).ConfigureAwait(false);
        var last = end == 0 ? null : await slots.ReadAsync(end - 1, cancellationToken).ConfigureAwait(false);
        return (
            end,
            last?.Value.ContentType == ContentType
            && TolerantJson.TryRead<long>(last.Value.Bytes.Span, ReflectedJson.Default, out var until)
                ? until
                : 0
        );
    }
}
