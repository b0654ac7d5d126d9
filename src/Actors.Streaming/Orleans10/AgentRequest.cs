using System.Reflection;
using Actors.Streaming.Queues;
using Orleans.Streams;

namespace Actors.Streaming.Orleans10;

/// <summary>The arguments of an agent's call to a subscriber, which may be changed and sent again. It keeps a copy: a subscriber on the
/// same silo shares the request, and Orleans empties it there.</summary>
internal sealed class AgentRequest
{
    private const int BatchAt = 2,
        HandshakeAt = 3;

    private static readonly MethodInfo DeliveryToken = Internals
        .TypeOf("StreamHandshakeToken")
        .GetMethod("CreateDeliveyToken", [typeof(StreamSequenceToken)])!;

    private readonly IOutgoingGrainCallContext _context;
    private readonly object?[] _arguments;

    public AgentRequest(IOutgoingGrainCallContext context)
    {
        (_context, _arguments) = (context, new object?[context.Request.GetArgumentCount()]);
        for (var i = 0; i < _arguments.Length; i++)
            _arguments[i] = context.Request.GetArgument(i);
    }

    public Guid Subscription => ((GuidId)_arguments[0]!).Guid;

    /// <summary>Null if the call delivers nothing.</summary>
    public IBatchContainer? Batch
    {
        get => _arguments.ElementAtOrDefault(BatchAt) as IBatchContainer;
        set => _arguments[BatchAt] = value;
    }

    /// <summary>The events of the <see cref="Batch"/>, each under its own token.</summary>
    public List<EventBatch> FindEvents() =>
        [.. ((Batch as IBatchContainerBatch)?.BatchContainers ?? [Batch!]).OfType<EventBatch>().SelectMany(static each => each.Split())];

    /// <summary>The subscriber has accepted a batch, and refuses a call that does not name its token.</summary>
    public void GoOnBehind(StreamSequenceToken token) => _arguments[HandshakeAt] = DeliveryToken.Invoke(null, [token]);

    /// <summary>Call it before each attempt.</summary>
    public void Fill()
    {
        for (var i = 0; i < _arguments.Length; i++)
            _context.Request.SetArgument(i, _arguments[i]!);
    }
}
