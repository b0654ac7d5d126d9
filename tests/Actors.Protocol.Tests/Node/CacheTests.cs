using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Register;
using static Actors.Protocol.Node.Tests.Given;

namespace Actors.Protocol.Node.Tests;

/// <summary>A node sees the values of all registers, even if no caller asks it for them. Its memory for them is bounded: 16 to 32 MiB for
/// decisions, and 8 to 16 MiB for states.</summary>
public sealed class CacheTests
{
    private const int Registers = 1_000,
        MiB = 1024 * 1024;

    [Fact]
    public void A_proposer_keeps_the_last_decisions_only()
    {
        var engine = NewEngine();
        AssertKeepsTheLast(
            (key, proposal) =>
            {
                engine.OnChosen(key, proposal, default);
                engine.TakeEffects();
            },
            key =>
            {
                var caller = new TestCaller();
                engine.Read(caller, key, Ms(1000), default);
                return caller.IsTold(engine.TakeEffects());
            },
            32 * MiB
        );
    }

    [Fact]
    public void Acceptors_keep_the_last_states_only()
    {
        var acceptors = new AcceptorEngine(new ForgetfulStore(), new StoreMark(1, 0));
        AssertKeepsTheLast(
            (key, proposal) => acceptors.Process([new(key, new Accept(Ballot.Fast, proposal)), new(key, new Learn(proposal))], default),
            key => acceptors.Process([new(key, new Read())], default).Replies[0] is Chosen,
            16 * MiB
        );
    }

    private static void AssertKeepsTheLast(Action<RegisterKey, Proposal> see, Predicate<RegisterKey> isKnown, int bytesMax)
    {
        for (var number = 0; number < Registers; number++)
            see(Key(number), new Proposal(ProposalId.New(), new RegisterValue(new byte[RegisterValue.MaxBytes], "")));
        Assert.True(isKnown(Key(Registers - 1)));
        // From the last one back: what is asked for is kept longer.
        var known = Enumerable.Range(0, Registers).Reverse().Count(number => isKnown(Key(number)));
        Assert.InRange(known * (long)RegisterValue.MaxBytes, bytesMax / 2 - (2 * RegisterValue.MaxBytes), bytesMax);
    }

    /// <summary>What it is told is on a disk, and so takes no memory.</summary>
    private sealed class ForgetfulStore : IRegisterStore
    {
        public Guid StoreId { get; } = Guid.NewGuid();

        public long Sequence { get; private set; }

        public AcceptorState Read(RegisterKey key) => AcceptorState.Initial;

        public void Write(IReadOnlyCollection<KeyValuePair<RegisterKey, AcceptorState>> batch, bool durable) => Sequence += durable ? 1 : 0;

        public void Note(RegisterKey key, AcceptorState state) { }

        public void Trim(SlotKey below) { }

        public void Reopen() { }

        public long RaiseIncarnation() => 1;

        public void Dispose() { }
    }
}
