using System.Text.RegularExpressions;
using Actors.Operations;
using Actors.Storage.RocksDb;

namespace Actors.Server.Problems;

/// <summary>Why a node does not vote. A node's own reason ends with advice that ignores the other nodes, and nodes of all releases send
/// only that text. The fault chooses the advice of a status, and decides nothing.</summary>
/// <param name="Kind">Chooses the advice.</param>
/// <param name="Detail">The cause, without that advice.</param>
internal sealed partial record NodeFault(FaultKind Kind, string Detail)
{
    private static readonly (string Sign, string Detail)[] OfWrongStores =
    [
        ("but the cluster has registered", "The node has another store than the one that the cluster has registered."),
        ("has happened before", "The node's store is from before its last start, or a copy of the node runs elsewhere."),
        ("another node has seen", "The node's store lacks writes that another node has seen."),
        ("has not inherited its share", "The node's store of registers has not inherited its share."),
        ("and these are older", "The node runs on its old stores, which the cluster has replaced."),
    ];

    /// <summary>Whether the node's present stores will never vote.</summary>
    public bool IsLoss => Kind is FaultKind.Empty or FaultKind.WrongStore or FaultKind.Damaged;

    /// <param name="node">A node that does not vote.</param>
    /// <param name="isFresh">Whether its stores have never voted.</param>
    public static NodeFault Of(NodeStatus node, bool isFresh)
    {
        var reason = node.Problem ?? "The node does not answer.";
        if (node.Inherits is { } inherits)
            return new(FaultKind.Inherits, $"The node {inherits}".TrimEnd('.') + '.');
        if (!node.Answers)
            return new(FaultKind.Silent, reason);
        if (StoreAdvice.FindingOfDamage(reason) is { } damage)
            return new(FaultKind.Damaged, damage);
        if (!isFresh && Says("is missing, but the cluster has registered"))
            return new(FaultKind.LacksStore, "The node runs without a store with which it has voted.");
        if (WrongStoreIn(reason) is { } detail)
            return isFresh
                ? new(FaultKind.Empty, "The node's data directory is new, but the cluster has registered an earlier one.")
                : new(FaultKind.WrongStore, detail);
        return new(
            Says("waits for a backup") ? FaultKind.AwaitsBackup
                : Says("is starting") ? FaultKind.Starting
                : Says("disk hangs") || Says("disk-almost-full") ? FaultKind.Disk
                : FaultKind.Other,
            reason
        );

        bool Says(string sign) => reason.Contains(sign, StringComparison.Ordinal);
    }

    /// <summary>An error that may quote a node's reason, as in "Node 'n4' does not vote: REASON", with only the cause of that reason. The
    /// error may be older than the status, and that node may vote again.</summary>
    public static string WithoutAdvice(string error) =>
        StoreAdvice.FindingOfDamage(error) ?? (WrongStoreIn(error) is { } detail ? $"{Subject().Match(error).Value}{detail}" : error);

    private static string? WrongStoreIn(string text) =>
        Array.Find(OfWrongStores, wrong => text.Contains(wrong.Sign, StringComparison.Ordinal)).Detail;

    [GeneratedRegex(@"^(.*? does not vote|\S+): ")]
    private static partial Regex Subject();
}

internal enum FaultKind
{
    Other,
    Silent,
    Starting,
    AwaitsBackup,
    Inherits,
    LacksStore,
    Disk,

    /// <summary>The node has lost its disk, and is ready to be replaced.</summary>
    Empty,

    /// <summary>The node has an outdated store, or that of another node.</summary>
    WrongStore,
    Damaged,
}
