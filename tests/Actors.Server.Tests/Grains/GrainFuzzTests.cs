using Actors.Protocol.Register;
using CsCheck;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Serialization;

namespace Actors.Server.Tests;

/// <summary>Whatever an Orleans client sends in place of the types of <c>Actors.Protocol/Register</c>.</summary>
public sealed class GrainFuzzTests
{
    private static readonly Proposal Winner = new(ProposalId.New(), new RegisterValue(new byte[20], "text/plain"));
    private static readonly Ballot Classic = new(7, new ProposerId("n2", 3, 1L << 47));

    private static readonly AcceptorState[] States =
    [
        new(Classic, new AcceptedPair(Ballot.Fast, Winner), null),
        AcceptorState.Initial with
        {
            Chosen = Winner,
        },
        AcceptorState.Initial,
    ];

    [Fact]
    public void Proposals()
    {
        var converter = new ProposalConverter();
        Fuzz.Check<InvalidDataException>(
            bytes => converter.ConvertFromSurrogate(new ProposalSurrogate(bytes)),
            64,
            converter.ConvertToSurrogate(Winner).Bytes
        );
    }

    [Fact]
    public void States_of_acceptors()
    {
        var converter = new AcceptorStateConverter();
        Fuzz.Check<InvalidDataException>(
            bytes => converter.ConvertFromSurrogate(new AcceptorStateSurrogate(bytes)),
            64,
            [.. States.Select(state => converter.ConvertToSurrogate(state).Bytes)]
        );
    }

    /// <summary>A member that a message leaves out is null.</summary>
    [Fact]
    public void A_surrogate_without_bytes_is_refused()
    {
        Assert.Throws<InvalidDataException>(() => new ProposalConverter().ConvertFromSurrogate(default));
        Assert.Throws<InvalidDataException>(() => new AcceptorStateConverter().ConvertFromSurrogate(default));
    }

    [Fact]
    public void Outcomes()
    {
        var converter = new OutcomeConverter();
        Gen.Select(Gen.Int[-1, 9], Gen.Bool, Gen.Int, Gen.Int)
            .Sample(
                (kind, hasProposal, answered, rounds) =>
                {
                    Outcome outcome;
                    try
                    {
                        outcome = converter.ConvertFromSurrogate(
                            new(new Outcome((OutcomeKind)kind, hasProposal ? Winner : null, answered, rounds))
                        );
                    }
                    catch (InvalidDataException)
                    {
                        return;
                    }
                    Assert.Equal(outcome.Kind == OutcomeKind.Decided, outcome.Proposal is not null);
                    Assert.True(Enum.IsDefined(outcome.Kind) && outcome is { Answered: >= 0, Rounds: >= 0 });
                }
            );
    }

    /// <summary>As Orleans reads them, with its own headers and lengths. Its exceptions are many, and end the message.</summary>
    [Fact]
    public void Messages_of_Orleans_with_them()
    {
        using var services = new ServiceCollection().AddSerializer().BuildServiceProvider();
        var serializer = services.GetRequiredService<Serializer>();
        Check(Winner);
        Check(States);
        Check(new Outcome(OutcomeKind.Decided, Winner, 3, 1));

        void Check<T>(T value) =>
            Fuzz.Check<Exception>(bytes => serializer.Deserialize<T>(bytes), 256, 256 * 1024, [serializer.SerializeToArray(value)]);
    }
}
