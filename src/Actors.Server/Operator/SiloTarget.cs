using Actors.Operations;
using Actors.Server.Http;
using Actors.Server.Node;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Server.Operator;

/// <summary>Carries out operations in this silo, each by its handler.</summary>
/// <param name="services">Those of the silo.</param>
/// <param name="http">The request at the operator port; null at other entrances.</param>
internal sealed class SiloTarget(IServiceProvider services, HttpContext? http = null) : OperationTarget
{
    private static readonly Handlers All = new(
        NodeHandlers.Add,
        BackupHandlers.Add,
        DataHandlers.Add,
        KeyHandlers.Add,
        ControlHandlers.Add,
        FeedHandlers.Add
    );

    /// <summary>Every operation. The first route that matches a path takes the request.</summary>
    public static IEnumerable<Operation> Operations => All.ByOperation.Keys;

    public override Task<object?> InvokeAsync(OperationCall call) => All.ByOperation[call.Operation](new(services, call, http));
}

/// <summary>The handler of each operation.</summary>
internal sealed class Handlers
{
    public Handlers(params Action<Handlers>[] features) => Array.ForEach(features, add => add(this));

    public OrderedDictionary<Operation, Func<SiloCall, Task<object?>>> ByOperation { get; } = [];

    public void On<TRequest, TResult>(Operation<TRequest, TResult> operation, Func<TRequest, SiloCall, Task<TResult>> handle)
        where TRequest : notnull => ByOperation.Add(operation, async silo => await handle((TRequest)silo.Call.Request, silo));

    /// <summary>Adds a handler that returns why the change is refused, or null.</summary>
    public void OnChange<TRequest>(Change<TRequest> change, Func<TRequest, SiloCall, Task<string?>> handle)
        where TRequest : notnull => On(change, async (request, silo) => Refusal.Of(await handle(request, silo)));

    /// <summary>Adds a handler that needs headers, and so writes the answer of the operator port itself.</summary>
    public void OnHttp<TRequest, TResult>(Operation<TRequest, TResult> operation, Func<TRequest, SiloCall, HttpContext, Task> answer)
        where TRequest : notnull => ByOperation.Add(operation, async silo =>
        {
            await answer((TRequest)silo.Call.Request, silo, silo.Http!);
            return new Answered(silo.Http!.Response.StatusCode);
        });
}

/// <summary>What a handler works with.</summary>
internal sealed record SiloCall(IServiceProvider Services, OperationCall Call, HttpContext? Http)
{
    public CancellationToken Ended => Call.Ended;

    public MembershipHost Node => Get<MembershipHost>();

    public TimeProvider Time => Services.OwnClock();

    public T Get<T>() =>
        Services.GetService<T>() ?? throw ProblemException.NotFound("This silo has no registers: it was started without AddWriteOnce.");
}
