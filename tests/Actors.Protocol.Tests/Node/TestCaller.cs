using Actors.Protocol.Node.Proposing;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Tests;

internal sealed class TestCaller : Caller
{
    public Outcome? Outcome { get; private set; }

    public override void Complete(Outcome outcome)
    {
        Assert.Null(Outcome);
        Outcome = outcome;
    }

    /// <summary>Whether the effects have its outcome.</summary>
    public bool IsTold(Effects? effects) => effects?.Completions.Any(completion => completion.Caller == this) == true;
}
