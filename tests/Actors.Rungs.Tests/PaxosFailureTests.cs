using Actors.Protocol.Register;
using Orleans.Core.Internal;
using Orleans.Runtime.Placement;

namespace Actors.Rungs.Tests;

/// <summary>What broke the first three rungs, and more, does not break the fourth.</summary>
[Collection(nameof(PaxosCollection))]
[Trait("Tier", "Product")]
public sealed class PaxosFailureTests(PaxosFixture fixture) : IDisposable
{
    private static readonly Proposal Ship = New("ship"),
        Cancel = New("cancel");

    private readonly string _key = $"failure/{Guid.NewGuid():N}";

    public void Dispose() => (fixture.Database.Fault, fixture.Database.Latency) = (_ => WriteFault.None, TimeSpan.Zero);

    [Fact]
    public async Task Eight_proposers_on_a_slow_storage_stop_overtaking_each_other()
    {
        fixture.Database.Latency = TimeSpan.FromMilliseconds(80);
        var registers = new PaxosRegisters(fixture.Here);
        var outcomes = await Task.WhenAll(
            Enumerable.Range(0, 80).Select(caller => registers.ProposeAsync(new RegisterKey($"{_key}/{caller / 8}"), New($"{caller}")))
        );
        Assert.All(outcomes, outcome => Assert.Equal(OutcomeKind.Decided, outcome.Kind));
    }

    [Fact]
    public async Task A_vote_that_was_never_stored_is_never_given()
    {
        var acceptor = fixture.Here.GetGrain<IPaxosAcceptorGrain>(_key);
        await acceptor.HandleAsync(new Prepare(At(1)));
        fixture.Database.Fault = _ => WriteFault.Before;
        await Assert.ThrowsAnyAsync<Exception>(() => acceptor.HandleAsync(new Accept(At(1), Ship)));
        // Memory has the vote by now. It must not count.
        await Assert.ThrowsAnyAsync<Exception>(() => acceptor.HandleAsync(new Accept(At(1), Ship)));

        fixture.Database.Fault = _ => WriteFault.None;
        Assert.Equal(new Promise(At(2), null), await acceptor.HandleAsync(new Prepare(At(2))));
    }

    [Fact]
    public async Task A_vote_that_was_never_stored_does_not_move_to_another_silo()
    {
        var acceptor = fixture.Here.GetGrain<IPaxosAcceptorGrain>(_key);
        await acceptor.HandleAsync(new Prepare(At(1)));
        fixture.Database.Fault = _ => WriteFault.Before;
        await Assert.ThrowsAnyAsync<Exception>(() => acceptor.HandleAsync(new Accept(At(1), Ship)));

        var silos = fixture.Here.GetGrain<IManagementGrain>(0);
        var old = await silos.GetActivationAddress(acceptor);
        var other = fixture.Cluster.Silos.Select(silo => silo.SiloAddress).First(silo => !silo.Equals(old));
        RequestContext.Set(IPlacementDirector.PlacementHintKey, other);
        await acceptor.AsReference<IGrainManagementExtension>().MigrateOnIdle();
        await Eventually.IsAsync("the acceptor has moved", async () => other.Equals(await silos.GetActivationAddress(acceptor)));

        await Assert.ThrowsAnyAsync<Exception>(() => acceptor.HandleAsync(new Accept(At(1), Ship)));
    }

    [Fact]
    public async Task A_vote_that_was_stored_although_the_write_failed_is_reported()
    {
        var acceptor = fixture.Here.GetGrain<IPaxosAcceptorGrain>(_key);
        fixture.Database.Fault = _ => WriteFault.After;
        await Assert.ThrowsAnyAsync<Exception>(() => acceptor.HandleAsync(new Accept(At(1), Ship)));

        fixture.Database.Fault = _ => WriteFault.None;
        Assert.Equal(new Promise(At(2), new AcceptedPair(At(1), Ship)), await acceptor.HandleAsync(new Prepare(At(2))));
    }

    [Fact]
    public async Task An_activation_that_was_replaced_reads_again_before_it_answers()
    {
        var (old, present) = (fixture.Here.GetGrain<IPaxosAcceptorGrain>(_key), fixture.There.GetGrain<IPaxosAcceptorGrain>(_key));
        await old.HandleAsync(new Prepare(At(1)));
        await present.HandleAsync(new Prepare(At(3)));

        await Assert.ThrowsAnyAsync<Exception>(() => old.HandleAsync(new Accept(At(2), Ship)));
        Assert.Equal(new Nack(At(2), At(3), null), await old.HandleAsync(new Accept(At(2), Ship)));
    }

    [Fact]
    public async Task No_ballot_is_used_twice()
    {
        var (here, there) = (fixture.Here.GetGrain<IPaxosProposerGrain>(_key), fixture.There.GetGrain<IPaxosProposerGrain>(_key));
        fixture.Database.Fault = _ => WriteFault.Before;
        await Assert.ThrowsAnyAsync<Exception>(() => here.PrepareAsync(1));
        fixture.Database.Fault = _ => WriteFault.None;

        Prepare[] all = [await here.PrepareAsync(1), await there.PrepareAsync(1), await here.PrepareAsync(1), await there.PrepareAsync(1)];
        Assert.Equal(4, all.Distinct().Count());
    }

    [Fact]
    public async Task A_read_by_activations_that_were_replaced_sees_the_decision()
    {
        var key = new RegisterKey(_key);
        IRegisters here = new PaxosRegisters(fixture.Here),
            there = new PaxosRegisters(fixture.There);
        Assert.Equal(OutcomeKind.Undecided, (await here.ReadAsync(key)).Kind);
        Assert.Equal(Ship, await DecideAsync(there, key, Ship));
        Assert.Equal(Ship, (await UntilKnownAsync(() => here.ReadAsync(key))).Proposal);
    }

    [Fact]
    public async Task A_value_that_was_chosen_but_never_learned_is_found()
    {
        await AcceptAsync(1, At(1), Cancel);
        await AcceptAsync(2, At(2), Ship);
        await AcceptAsync(3, At(2), Ship);
        Assert.Equal(Ship, await DecideAsync(new PaxosRegisters(fixture.Here), new RegisterKey(_key), New("too late")));

        Task AcceptAsync(int acceptor, Ballot ballot, Proposal proposal) =>
            fixture.Here.GetGrain<IPaxosAcceptorGrain>($"{acceptor}/{_key}").HandleAsync(new Accept(ballot, proposal));
    }

    [Fact]
    public async Task Two_activations_of_each_grain_and_writes_that_fail_decide_one_value()
    {
        fixture.Database.Fault = _ => (WriteFault)Math.Max(0, Random.Shared.Next(-10, 3));
        await Task.WhenAll(Enumerable.Range(0, 50).Select(number => RaceAsync(new RegisterKey($"{_key}/{number}"))));
    }

    private async Task RaceAsync(RegisterKey key)
    {
        IRegisters here = new PaxosRegisters(fixture.Here),
            there = new PaxosRegisters(fixture.There);
        var winners = await Task.WhenAll(DecideAsync(here, key, Ship), DecideAsync(there, key, Cancel));
        Assert.Equal(winners[0], winners[1]);
        Assert.Equal(winners[0], (await UntilKnownAsync(() => here.ReadAsync(key))).Proposal);
    }

    private static async Task<Proposal> DecideAsync(IRegisters registers, RegisterKey key, Proposal proposal) =>
        (await UntilKnownAsync(() => registers.ProposeAsync(key, proposal))).Proposal!;

    private static async Task<Outcome> UntilKnownAsync(Func<Task<Outcome>> call)
    {
        Outcome? outcome = null;
        await Eventually.IsAsync("an outcome that is known", async () =>
        {
            outcome = await call();
            return outcome.Kind is OutcomeKind.Decided or OutcomeKind.Undecided;
        });
        return outcome!;
    }

    private static Ballot At(long round) => new(round, new ProposerId("test", 1, 1));

    private static Proposal New(string text) => new(ProposalId.New(), new RegisterValue(System.Text.Encoding.UTF8.GetBytes(text), ""));
}
