using System.Text.Json;
using Actors.Infrastructure;
using Actors.Operations;
using Actors.Protocol.Node.Identity;
using Actors.Server.Operator;
using Actors.Server.Problems;
using Actors.Server.Transport;
using Actors.Storage.RocksDb;

namespace Actors.Server.Tests;

/// <summary>The first line and the advice. A cluster has a letter for each node: it votes, is silent, has an empty, an old or a damaged
/// store, inherits, is beginning, or votes with a full disk.</summary>
public sealed class OutageTests
{
    private const string Replace = "Start the node with an empty data directory, and run 'actors replace'.";

    [Theory]
    [InlineData("vvv", "All works.", "")]
    [InlineData("v", "The application works without redundancy: the cluster has one node.", "single-node")]
    [InlineData("vvs", "The application works without redundancy: n3 does not vote.", "node-not-voting")]
    [InlineData("vvvvs", "Storage works, with redundancy.", "node-not-voting")]
    [InlineData("vss", "Storage calls fail: n2 and n3 do not vote, so there is no quorum.", "no-quorum")]
    [InlineData("vvf", "All works.", "")]
    [InlineData("vff", "Storage calls fail: writes are refused, because disks are almost full.", "writes-refused")]
    public void The_first_line_says_what_the_application_can_do(string nodes, string headline, string first)
    {
        var status = StatusOf(nodes);
        Assert.Equal((headline, first), (status.Headline, status.Problems is [var problem, ..] ? problem.Name : ""));
        Assert.False(status.IsChanging);
    }

    [Theory]
    [InlineData("0.10.0-dev", "Storage calls fail: no silo starts until the cluster has left format 15.")]
    [InlineData("0.9.0-dev", "The application works without redundancy: n3 does not vote.")]
    public void Only_the_last_release_serves_in_an_earlier_format(string version, string headline) =>
        Assert.Equal(headline, (StatusOf("vvs") with { Format = 15, Version = version }).Headline);

    [Theory]
    [InlineData("vvv", "Storage works, with redundancy, but no guest runs the application.")]
    [InlineData("vvs", "No guest runs the application, and storage works without redundancy: n3 does not vote.")]
    [InlineData("v", "No guest runs the application, and storage works without redundancy: the cluster has one node.")]
    public void Servers_without_a_guest_never_say_that_the_application_works(string nodes, string headline)
    {
        var status = StatusOf(nodes) with { IsFromServer = true };
        var overloaded = ProblemReport.ProblemOf(new(ProblemNames.Overloaded, "n1", "Why.", "Do it."), DateTimeOffset.UnixEpoch);

        Assert.Equal(headline, status.Headline);
        Assert.Matches("[Nn]o guest runs.*n1 is overloaded", (status with { Problems = [overloaded] }).Headline);
        Assert.DoesNotContain("guest", (status with { Guests = ["shop"] }).Headline, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("vvs", "n3", "^Start n3.* Only if its disk is lost.*: actors replace n3$")]
    [InlineData("vve", "n3", "^If you still have the disk.*: actors replace n3$")]
    [InlineData("vvo", "n3", "^Start n3 with the store that it last used.*aside.*: actors replace n3$")]
    [InlineData("vvd", "n3", "aside.*: actors replace n3$")]
    [InlineData("vvvee", "n4", ": actors replace n4 --others-may-be-down$")]
    [InlineData("vvvse", "n5", "before the problem of n4 is resolved.$")]
    [InlineData("vvvie", "n5", "before the problem of n4 is resolved.$")]
    [InlineData("vss", "the cluster", "^Start n2 and n3, or repair")]
    [InlineData("bss", "the cluster", "^Start n2 and n3, or repair")]
    [InlineData("vse", "the cluster", "^Start n2, or repair")]
    [InlineData("vee", "the cluster", "^If you still have the last disk of n2 or n3.*: actors recover FILE --from DATA_OF_n1 --accept")]
    [InlineData("bee", "the cluster", ": actors recover FILE --from DATA_OF_n1 --accept")]
    [InlineData("ved", "the cluster", ": actors recover FILE --from DATA_OF_n1 --from DATA_OF_n3 --accept")]
    [InlineData("vseee", "the cluster", ": actors recover FILE --from DATA_OF_n1 --from DATA_OF_n2 --accept")]
    [InlineData("d", "the cluster", "^Too few stores are intact.*: actors recover")]
    public void The_advice_fits_the_whole_cluster(string nodes, string subject, string remedy)
    {
        var status = StatusOf(nodes);
        Assert.Matches(remedy, status.Problems.First(problem => problem.Subject == subject).Remedy);
        // That member has the node's own words.
        var json = JsonSerializer.Serialize(status with { Nodes = [.. status.Nodes.Select(node => node with { Problem = null })] });
        Assert.DoesNotContain("0000aaaa", json, StringComparison.Ordinal);
        Assert.True(status.Decides || !json.Contains("actors replace", StringComparison.Ordinal), json);
    }

    [Theory]
    [InlineData("vvs", "n3", "replace n3")]
    [InlineData("vvd", "n3", "replace n3")]
    [InlineData("vvvee", "n4", "replace n4 --others-may-be-down")]
    [InlineData("ved", "the cluster", "recover FILE --from DATA_OF_n1 --from DATA_OF_n3 --accept-data-loss")]
    [InlineData("eee", "the cluster", "restore BACKUP")]
    [InlineData("vvvv", "4 nodes with 3 acceptors", "acceptors 5")]
    [InlineData("v", "n1", "move DATA-DIRECTORY")]
    public async Task The_command_of_the_advice_can_be_pasted(string nodes, string subject, string words)
    {
        var remedy = StatusOf(nodes, acceptors: nodes == "vvvv" ? 3 : null).Problems.First(problem => problem.Subject == subject).Remedy;
        Assert.Equal(words.Split(' '), await Pasted.ArgumentsAsync(ShellText.Split(remedy).Command!, "actors "));
    }

    [Theory]
    [InlineData("Node 'n3' does not vote: ", 'e', "The node has another store than the one that the cluster has registered.")]
    [InlineData("n3: ", 'o', "The node's store is from before its last start, or a copy of the node runs elsewhere.")]
    [InlineData("n3: ", 'd', "A checksum fails.")]
    [InlineData("n3: ", 'b', "The node is starting and waits for a majority of the nodes.")]
    public void A_node_that_votes_quotes_only_the_cause_of_another_node(string subject, char state, string cause)
    {
        var error = subject + Answer("n3", state).Problem;
        var job = new BackgroundJobStatus
        {
            Name = "anti-entropy pass",
            Progress = "1 kB compared",
            LastError = error,
        };
        var details = new NodeDetails(null, null, null, null, null)
        {
            Jobs = [job],
            Behind = new Dictionary<string, NodeSync> { ["n1"] = new() { Detail = error } },
        };

        var node = StatusOf("vvv", details).Nodes[0];

        Assert.Equal((subject + cause, subject + cause), (node.BackgroundJobs![0].LastError, node.Sync!.Detail));
    }

    [Fact]
    public void Causes_stand_first_and_their_consequences_point_to_them()
    {
        string[] names = [ProblemNames.BackupOld, ProblemNames.ProblemsUnknown, ProblemNames.DiskNearlyFull, ProblemNames.UnderReplicated];
        var others = names.Select(name => ProblemReport.ProblemOf(new(name, "n3", "Why.", "Do it."), DateTimeOffset.UnixEpoch)).ToList();
        Assert.Equal(
            ["no-quorum", "node-not-voting", "node-not-voting", "disk-nearly-full", "under-replicated", "problems-unknown", "backup-old"],
            ListOf("vss").Select(problem => problem.Name)
        );
        Assert.Equal(["Do it.", .. Enumerable.Repeat("Resolve no-quorum first.", 3)], ListOf("vss").Skip(3).Select(one => one.Remedy));
        Assert.Equal(["Do", "Resolve", "Do", "Do"], ListOf("vvs").Skip(1).Select(problem => problem.Remedy.Split(' ')[0]));

        IReadOnlyList<ClusterProblem> ListOf(string nodes) =>
            ProblemOrder.WithCausesFirst(ProblemReport.Of([.. others, .. StatusOf(nodes).Problems]).ToList()).Problems;
    }

    private static ClusterStatus StatusOf(string nodes, NodeDetails? ofFirst = null, int? acceptors = null)
    {
        var statuses = nodes.Select((state, index) => Answer($"n{index + 1}", state)).ToList();
        statuses[0] = statuses[0] with { Details = ofFirst ?? statuses[0].Details };
        var views = statuses.Zip(nodes, (node, state) =>
            new NodeView(node.Node, node.Answers, node.Problem, 1, Guid.Empty) { DiskAlmostFull = state == 'f' ? "It is full." : null }
        );
        var layout = new ClusterLayout(statuses.Select(node => node.Node), acceptors ?? nodes.Length);
        return StatusView.Of("c", layout, [.. views], statuses, []);
    }

    private static MembershipNodeStatus Answer(string node, char state)
    {
        var problem = state switch
        {
            's' => "The node does not answer.",
            'e' => $"store 'clustering' is 0000aaaa, but the cluster has registered 0000bbbb. {Replace}",
            'o' => $"start 2 of this node has happened before. {Replace}",
            'd' => $"A checksum fails. {StoreAdvice.Damaged} {Replace}",
            'i' => "The node's stores are new.",
            'b' => "The node is starting and waits for a majority of the nodes.",
            _ => null,
        };
        var lag = new Dictionary<string, NodeSync> { [node] = new() { Detail = problem } };
        return new(node, Answers: state != 's', problem, 1, Guid.Empty, 1, Epoch: 0, HasInherited: true, IsFresh: state == 'e')
        {
            Inherits = state == 'i' ? new() : null,
            Details = new(null, null, null, null, null) { Behind = lag },
        };
    }
}
