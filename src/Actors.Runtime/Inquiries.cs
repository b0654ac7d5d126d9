using Actors.Protocol.Node;
using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;

namespace Actors.Runtime;

/// <summary>What a node asks acceptors besides votes: each question travels alone, and is asked once.</summary>
/// <param name="rules">Those of the node.</param>
/// <param name="ask">Asks the acceptors of a node, possibly its own, and waits as long as a message may take.</param>
internal sealed class Inquiries(NodeRules rules, Func<string, AcceptorRequest, CancellationToken, Task<AcceptorAnswer>> ask)
{
    /// <summary>Any key will do on which only nodes vote that vote on everything: the question is not what an acceptor holds.</summary>
    private static readonly RegisterKey Sample = new($"{KeySpace.Future}quorum");

    /// <summary>What one acceptor of a register holds, null if it does not answer.</summary>
    public async Task<AcceptorState?> InspectAsync(string node, RegisterKey key, CancellationToken cancellationToken) =>
        StateOf(await AskAsync(node, RegisterMessage.Inspect(key), cancellationToken).ConfigureAwait(false));

    /// <summary>Whether a node votes, as far as this one sees.</summary>
    public async Task<bool> VotesAsync(string node) =>
        await InspectAsync(node, Sample, CancellationToken.None).ConfigureAwait(false) is not null;

    /// <summary>Has every node forget the slots of a log below one: see <see cref="Trim"/>.</summary>
    /// <returns>How many nodes have; the others keep them until the log is trimmed again.</returns>
    public async Task<int> TrimAsync(SlotKey below, CancellationToken cancellationToken)
    {
        var replies = await Task.WhenAll(rules.Layout.Nodes.Select(node => AskAsync(node, RegisterMessage.Trim(below), cancellationToken)))
            .ConfigureAwait(false);
        return replies.Count(reply => reply is Learned);
    }

    /// <summary>The generation of each node of one epoch: see <see cref="PurgeList"/>. Null for a node that does not answer, inherits, or
    /// cannot purge.</summary>
    public async Task<IReadOnlyDictionary<string, long?>> GenerationsAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            var layout = rules.Layout;
            var replies = await Task.WhenAll(
                    layout.Nodes.Select(node => AskAsync(node, new(PurgeList.KeyOf(1), new ReadGeneration()), cancellationToken))
                )
                .ConfigureAwait(false);
            if (rules.Layout.Epoch == layout.Epoch)
                return layout.Nodes.Zip(replies).ToDictionary(each => each.First, each => (each.Second as OtherGeneration)?.Generation);
        }
    }

    /// <summary>What an acceptor holds, by its reply; null if that does not tell.</summary>
    public static AcceptorState? StateOf(AcceptorReply? reply) =>
        reply switch
        {
            Report report => new AcceptorState(report.Promised, report.Accepted, null),
            Chosen chosen => AcceptorState.Initial with { Chosen = chosen.Proposal },
            _ => null,
        };

    /// <summary>One node's reply to one message; null if it does not answer.</summary>
    private async Task<AcceptorReply?> AskAsync(string node, RegisterMessage message, CancellationToken cancellationToken)
    {
        try
        {
            return (await ask(node, rules.Request(node, message), cancellationToken).ConfigureAwait(false)).Replies[0];
        }
        catch (Exception) when (!cancellationToken.IsCancellationRequested)
        {
            return null;
        }
    }
}
