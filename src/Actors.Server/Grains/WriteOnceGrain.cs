using Actors.Protocol.Register;
using Actors.Server.Node;
using Actors.Server.Node.Start;
using Orleans.Concurrency;

namespace Actors.Server.Grains;

/// <summary>
/// One register: this silo's proposer and the register's acceptors, for one key. Each silo may have an activation of its own, because no
/// activation owns the decision.
/// </summary>
/// <param name="node">Null in a silo that only references the package: Orleans finds this class all the same.</param>
[StatelessWorker(1), Reentrant, GrainType(TypeName)]
internal sealed class WriteOnceGrain(RegisterHost? node = null) : Grain, IWriteOnceGrain
{
    /// <summary>The name of the grain's type on the wire.</summary>
    public const string TypeName = "writeonce";

    private RegisterKey Key => new(this.GetPrimaryKeyString());

    private RegisterHost Node => node ?? throw new InvalidOperationException($"This silo has no registers. {RegistersValidator.Remedy}");

    public Task<Outcome> ProposeAsync(Proposal proposal) => Node.ProposeAsync(Key, proposal);

    public Task<Outcome> ReadAsync() => Node.ReadAsync(Key);

    public Task<Proposal?> WaitAsync(CancellationToken cancellationToken) => Node.LongPollAsync(Key, cancellationToken);
}

/// <summary>
/// Answers this silo's own calls to <see cref="WriteOnceGrain"/> in place. The grain would use the same registers, so the call needs no
/// message, and no activation for each register: twice as many fit into a second. Waits still go to the grain. So do reads of identity
/// registers, because a guest leaves them to a node.
/// </summary>
internal sealed class LocalWriteOnceCalls(SiloRegisters silo) : IOutgoingGrainCallFilter
{
    private static readonly GrainType WriteOnce = GrainType.Create(WriteOnceGrain.TypeName);

    public Task Invoke(IOutgoingGrainCallContext context) =>
        context.TargetId.Type != WriteOnce
            ? context.Invoke()
            : context.Request.GetMethodName() switch
            {
                nameof(IWriteOnceGrain.ProposeAsync) => AnswerAsync(
                    context,
                    silo.Registers.ProposeAsync(KeyOf(context), (Proposal)context.Request.GetArgument(0)!)
                ),
                nameof(IWriteOnceGrain.ReadAsync) when KeySpace.KindOfAny(KeyOf(context)) != KeyKind.Identity => AnswerAsync(
                    context,
                    silo.Registers.ReadAsync(KeyOf(context))
                ),
                _ => context.Invoke(),
            };

    private static RegisterKey KeyOf(IOutgoingGrainCallContext context) => new(context.TargetId.Key.ToString()!);

    private static async Task AnswerAsync(IOutgoingGrainCallContext context, Task<Outcome> call) =>
        context.Result = await call.ConfigureAwait(false);
}
