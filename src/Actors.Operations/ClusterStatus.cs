using System.Collections.ObjectModel;
using System.Text.Json.Serialization;
using Actors.Protocol.Node.Identity;

namespace Actors.Operations;

/// <summary>A cluster as one of its nodes sees it.</summary>
public sealed record ClusterStatus
{
    /// <summary>What needs attention on any node or guest: of each name the 10 oldest problems. The most harmful names come first, and
    /// notices last. The list may be some seconds old. A silo that could not be asked is a problem itself.</summary>
    public IReadOnlyList<ClusterProblem> Problems
    {
        get => field ?? [];
        init;
    }

    /// <summary>By name, how many problems there are beside those in <see cref="Problems"/>, counted up to 10,000.</summary>
    public IReadOnlyDictionary<string, int> MoreProblems
    {
        get => field ?? ReadOnlyDictionary<string, int>.Empty;
        init;
    }

    /// <summary>What the application can do now, and why: one sentence for people.</summary>
    public string Headline => Headlines.Of(this).Text;

    /// <summary>What the application can do now, for programs.</summary>
    public ClusterAvailability Availability => Headlines.Of(this).Availability;

    internal ProblemList ProblemList => new(Problems, MoreProblems);

    /// <summary>The version of this library on the node that was asked.</summary>
    public string? Version { get; init; }

    /// <summary>Whether the node that was asked is a server, which runs no application.</summary>
    public bool IsFromServer { get; init; }

    /// <summary>Whether servers run without a guest.</summary>
    internal bool LacksApplication => IsFromServer && Guests is [];

    /// <summary>The id of the cluster: <c>ClusterOptions.ClusterId</c>. Null from nodes of earlier versions.</summary>
    public string? ClusterId { get; init; }

    /// <summary>The random id that the cluster has drawn. It survives replaced disks and restores, and backups carry it. Null if the node
    /// has not reached a quorum, and from nodes before 0.7.</summary>
    public string? Identity { get; init; }

    /// <summary>The id of the cluster's timeline: each restore begins a new one. Null if <see cref="Identity"/> is.</summary>
    public string? Timeline { get; init; }

    /// <summary>Whether the cluster is a restore drill, which runs no background work of the application until it is promoted.</summary>
    public bool IsDrill { get; init; }

    /// <summary>How many nodes keep each register.</summary>
    public int Acceptors { get; init; } = 3;

    /// <summary>How many of them decide.</summary>
    public int ClassicQuorum { get; init; }

    /// <summary>How many of them decide in one round trip. More than there are while acceptors are about to leave.</summary>
    public int FastQuorum { get; init; }

    /// <summary>The number of the configuration that the nodes are in: 0 at first, and one more with each node that was replaced, added or
    /// removed, with each number of acceptors and each format.</summary>
    public long Epoch { get; init; }

    /// <summary>Whether every node votes in that configuration and has inherited all that it must: then the next change may
    /// begin.</summary>
    public bool Settled { get; init; }

    /// <summary>Whether a change is known to be under way. A node that is merely down also ends <see cref="Settled"/>.</summary>
    internal bool IsChanging =>
        !Settled
        && (
            FastQuorum > Acceptors
            || Nodes.Any(node => node.Inherits is not null || node.PlannedZone is not null)
            || Nodes.All(node => node.Votes)
        );

    /// <summary>The format that the nodes work in.</summary>
    public int Format { get; init; }

    /// <summary>Whether every register has a classic quorum among the nodes that vote, without those that still inherit it.</summary>
    public bool Decides { get; init; }

    /// <summary>What else may fail. Null from nodes of earlier releases.</summary>
    public ClusterSurvival? Survives { get; init; }

    /// <summary>The latest backup. Null if no voting node knows of one: a restored cluster
    /// begins without one.</summary>
    public BackupStatus? LastBackup { get; init; }

    /// <summary>The nodes, in the order of their names.</summary>
    public required IReadOnlyList<NodeStatus> Nodes { get; init; }

    /// <summary>The names of the silos that are up and are no nodes.</summary>
    public IReadOnlyList<string> Guests
    {
        get => field ?? [];
        init;
    }

    /// <summary>The host name of each of the <see cref="Guests"/>: in Kubernetes, its pod. If guests share a name, their hosts are
    /// separated by commas. Empty from nodes before 0.8.</summary>
    public IReadOnlyDictionary<string, string> GuestHosts
    {
        get => field ?? ReadOnlyDictionary<string, string>.Empty;
        init;
    }

    /// <summary>The guests that run an earlier release. The next format waits until they have stopped.</summary>
    public IReadOnlyList<string> EarlierGuests
    {
        get => field ?? [];
        init;
    }

    /// <summary>The connected Orleans clients that run an earlier release. The next format waits until they have stopped. Each is an IP
    /// address, after the name in its certificate; or <c>via n1</c> for clients that reach that node only through a gateway.</summary>
    public IReadOnlyList<string> EarlierClients
    {
        get => field ?? [];
        init;
    }

    /// <summary>Until when the next format waits for the stopped application of servers, which may return with an earlier release. Null if
    /// the format does not wait for it. <c>actors format begin</c> ends the wait.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateTimeOffset? AwaitsApplicationUntil { get; init; }

    /// <summary>Whether an operator holds the next format back.</summary>
    public bool FormatHeld { get; init; }

    /// <summary>Whether an operator lets the next format begin without waiting for <see cref="EarlierClients"/>.</summary>
    public bool DespiteClients { get; init; }

    /// <summary>Whether the cluster was set up with the release that it runs, so that there is none to go back to. False if the
    /// previous release has the same format, because a cluster records only its first format.</summary>
    public bool BeganWithThisRelease { get; init; }

    /// <summary>Whether nodes can go back to the release before this one: it reads the format that they work in.</summary>
    public bool CanGoBack => Format <= FormatRange.LastRelease.Format;

    /// <summary>For people: <see cref="CanGoBack"/>. Empty if the cluster never ran an earlier release, or if no node reads a later format
    /// than the previous release.</summary>
    [JsonIgnore]
    public string WayBack =>
        BeganWithThisRelease || LatestFormat <= FormatRange.LastRelease.Format
            ? ""
            : $"Rollback to {FormatRange.LastRelease.Name} is "
                + $"{(CanGoBack ? "still possible" : $"no longer possible: that release cannot read format {Format}")}.";

    /// <summary>The same as <see cref="Decides"/>, under its earlier name.</summary>
    public bool Ready => Decides;

    /// <summary>For people: the next format, with all that it waits for; null if no node reads a later one, and none is held
    /// back.</summary>
    [JsonIgnore]
    public string? Next
    {
        get
        {
            if (AwaitsFormat)
                return $"format {FormatRange.Present.Min} begins once a majority votes, and the last change of nodes has ended.";
            if (!(LatestFormat > Format))
                return FormatHeld ? "The next format is held back until 'actors format begin'." : null;
            var missing = string.Join(", ", FormatWaitsFor);
            var next =
                FormatHeld ? $"is held back until 'actors format begin'.{(missing is "" ? "" : $" It also waits for {missing}.")}"
                : missing is "" ? "begins within seconds."
                : $"begins when all nodes vote and read it. It waits for {missing}.";
            var clients =
                EarlierClients.Count == 0 ? ""
                : DespiteClients ? $" It does not wait for client {string.Join(", client ", EarlierClients)}."
                : " Upgrade or stop those clients, or leave them behind: actors format begin --despite-clients";
            var application = AwaitsApplicationUntil is { } until
                ? $" The wait for the application ends at {until:u}, or with 'actors format begin'."
                : "";
            return $"format {LatestFormat} {next}{application}{clients}";
        }
    }

    /// <summary>The nodes, guests and clients that the next format waits for.</summary>
    internal IReadOnlyList<string> FormatWaitsFor =>
        LatestFormat is { } latest && latest > Format
            ?
            [
                .. Nodes.Where(node => !node.Votes || node.LatestFormat != latest).Select(node => node.Name),
                .. EarlierGuests.Select(guest => $"guest {guest}"),
                .. EarlierClients.Where(_ => !DespiteClients).Select(client => $"client {client}"),
                .. AwaitsApplicationUntil is null ? [] : (string[])["the stopped application"],
            ]
            : [];

    /// <summary>Whether the nodes serve nothing, because their release must first update the cluster's format.</summary>
    internal bool AwaitsFormat => Format < FormatRange.Present.Min && ReleaseOf(Version) > ReleaseOf(FormatRange.LastRelease.Name);

    /// <summary>Whether the next format is about to begin.</summary>
    internal bool IsFormatDue => LatestFormat > Format && !FormatHeld && FormatWaitsFor.Count == 0;

    /// <summary>Whether another node runs a later release than the node that was asked, which may then ignore its reports.</summary>
    internal bool IsFromEarlierNode => Nodes.Any(node => ReleaseOf(node.Version) > ReleaseOf(Version));

    private int? LatestFormat => Nodes.Max(node => node.LatestFormat);

    private static System.Version? ReleaseOf(string? version) =>
        System.Version.TryParse(version?.Split('-', '+')[0], out var read) ? new(read.Major, read.Minor) : null;

    /// <summary>The same with these problems.</summary>
    internal ClusterStatus With(ProblemList list) => this with { Problems = list.Problems, MoreProblems = list.MoreProblems };
}
