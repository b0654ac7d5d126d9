using System.Text;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Node.Proposing;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Tests;

internal static class Given
{
    public static readonly ClusterLayout ThreeNodes = new(["n1", "n2", "n3"], 3);

    public static RegisterKey Key(int number = 1) => new($"orders/{number}");

    public static Proposal Proposal(string value = "ship") =>
        new(ProposalId.New(), new RegisterValue(Encoding.UTF8.GetBytes(value), "text/plain"));

    public static RegisterMessage FastAccept(int number = 1) => new(Key(number), new Accept(Ballot.Fast, Proposal()));

    /// <summary>What changes if the stores of a node are new in the epoch of a layout.</summary>
    public static Succession Replacing(string node, ClusterLayout layout) =>
        new(new ClusterLayout(layout.Nodes, layout.Quorums.Acceptors, layout.Epoch - 1), layout, [node]);

    public static ProposerEngine NewEngine(ClusterLayout? layout = null, ProposerOptions? options = null) =>
        new(layout ?? ThreeNodes, new ProposerIds("n1", 1, new Random(1)), options ?? new ProposerOptions(), new Random(1));

    /// <summary>The answer of an acceptor that has neither promised nor accepted anything before.</summary>
    public static AcceptorReply Agree(AcceptorMessage message) =>
        message switch
        {
            Prepare prepare => new Promise(prepare.Ballot, null),
            Accept accept => new Accepted(accept.Ballot),
            _ => Learned.Instance,
        };

    public static TimeSpan Ms(double milliseconds) => TimeSpan.FromMilliseconds(milliseconds);
}
