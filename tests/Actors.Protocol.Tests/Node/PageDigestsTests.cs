using Actors.Protocol.Node.Backups;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Tests;

public sealed class PageDigestsTests
{
    private static readonly Proposal Large = new(ProposalId.New(), new RegisterValue(new byte[1000], "")),
        Lookalike = new(ProposalId.New(), new RegisterValue(new byte[16], "digest"));

    [Fact]
    public void A_page_gets_its_values_back_and_keeps_its_own_votes()
    {
        var own = PageOf(new(Ballot.Fast, new(Ballot.Fast, Large), null), Decided(Lookalike));
        var digests = PageDigests.Of(own);
        Assert.InRange(PageCodec.Encode(digests).Length, 1, 200);
        Assert.Equal(own.Registers, PageDigests.Resolve(digests, PageOf(Decided(Large), Decided(Lookalike)))!.Registers);
    }

    [Fact]
    public void A_value_that_the_whole_page_lacks_must_be_asked_for()
    {
        var digests = PageDigests.Of(PageOf(Decided(Large)));
        Assert.Null(PageDigests.Resolve(digests, PageOf()));
        Assert.Null(PageDigests.Resolve(digests, PageOf(Decided(Large with { Value = new(new byte[1001], "") }))));
    }

    [Fact]
    public void It_ends_where_the_whole_page_ends()
    {
        var whole = PageOf(Decided(Large)) with { Upto = new("k0") };
        var resolved = PageDigests.Resolve(PageDigests.Of(PageOf(Decided(Large), Decided(Large))), whole)!;
        Assert.Equal((whole.Upto, 1), (resolved.Upto, resolved.Registers.Count));
    }

    private static AcceptorState Decided(Proposal value) => AcceptorState.Initial with { Chosen = value };

    private static StorePage PageOf(params AcceptorState[] states) =>
        new([.. states.Select((state, i) => KeyValuePair.Create(new RegisterKey($"k{i}"), state))], null);
}
