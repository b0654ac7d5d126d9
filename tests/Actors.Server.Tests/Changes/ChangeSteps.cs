using System.Runtime.CompilerServices;
using System.Text;
using System.Text.RegularExpressions;
using Actors.Protocol.Register;
using Actors.Server.Clustering;
using Actors.Server.Node;

namespace Actors.Server.Tests;

/// <summary>What an operator does with nodes, and how a test sees that they have forgotten nothing.</summary>
internal static class ChangeSteps
{
    /// <summary>The refusals that tell an operator to wait for a node or a change, and to retry.</summary>
    private const string Temporary = "Another change |(does|do) not vote|Start it with an empty data directory";

    private static readonly RegisterKey[] Keys = [.. Enumerable.Range(0, 20).Select(number => new RegisterKey($"orders/{number}"))];

    public static async Task<string> AddAsync(BareNodes nodes, string driver, string? zone = null)
    {
        var name = nodes.Extend();
        var joining = nodes.StartAsync(name, options => (options.Join, options.Zone) = (true, zone));
        await UntilAcceptedAsync(() => nodes[driver].Changes.AddAsync(name, $"{nodes.AddressOf(name)}"));
        await joining;
        await WaitAsync(() => nodes[name].NotVotingReason is null);
        return name;
    }

    public static async Task RemoveAsync(BareNodes nodes, string driver, string name)
    {
        await UntilAcceptedAsync(() => nodes[driver].Changes.RemoveAsync(name));
        await SettledAsync(nodes[driver]);
    }

    public static async Task UntilAcceptedAsync(Func<Task<string?>> change)
    {
        if (await AnswerAsync(change) is { } refusal)
            Assert.Fail(refusal);
    }

    /// <summary>The first refusal that is not temporary; null if the change is accepted.</summary>
    public static async Task<string?> AnswerAsync(Func<Task<string?>> change)
    {
        string? answer = null;
        await Eventually.IsAsync(() => $"the change is accepted or refused ({answer})", IsAnsweredAsync);
        return answer;

        async Task<bool> IsAnsweredAsync()
        {
            try
            {
                answer = await change();
                return answer is null || !Regex.IsMatch(answer, Temporary);
            }
            catch (ClusteringException timeout) when (timeout.InnerException is OperationCanceledException)
            {
                // The outcome is unknown, and an operator repeats the command.
                answer = timeout.Message;
                return false;
            }
        }
    }

    public static Task SettledAsync(MembershipHost node) =>
        Eventually.IsAsync("the change is settled", async () =>
            node.Configuration.Members?.PlannedZones is null
            && (await node.Reporter.StatusAsync(TestContext.Current.CancellationToken)).All(other =>
                !node.Cluster.Nodes.Contains(other.Node)
                || (other is { Problem: null, HasInherited: true } && other.Epoch == node.Configuration.Epoch)
            )
        );

    public static Task WaitAsync(Func<bool> condition, [CallerArgumentExpression(nameof(condition))] string what = "") =>
        Eventually.IsAsync(what, () => Task.FromResult(condition()));

    /// <summary>All registers hold what was decided first.</summary>
    public static async Task DecideAllAsync(MembershipHost node, string value)
    {
        foreach (var key in Keys)
        {
            var proposal = new Proposal(ProposalId.New(), new RegisterValue(Encoding.UTF8.GetBytes(value), "text/plain"));
            Proposal? winner = null;
            while (winner is null)
                winner = (await node.Registers.ProposeAsync(key, proposal, CancellationToken.None)).Proposal;
            Assert.Equal("shipped", Encoding.UTF8.GetString(winner.Value.Bytes.Span));
        }
    }
}
