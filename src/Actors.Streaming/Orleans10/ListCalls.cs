using System.Reflection;
using Actors.GrainState.Storage;
using Actors.Infrastructure;
using Actors.Server.Sharing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Orleans.Configuration;
using Orleans.Providers.Streams.Common;
using Orleans.Streams;

namespace Actors.Streaming.Orleans10;

/// <summary>
/// Keeps agents in step with the stored lists of subscriptions. Orleans' grain of a list stores a change, and then tells the agents that
/// the list names, once. An agent reads the list only when it takes up the stream. So wherever an agent may have missed a change, this
/// filter has it hold the stream's next events and read the list again, before a subscriber can rely on the change.
/// </summary>
/// <param name="services">Those of the silo. The silo needs the call filters, so its parts are looked up later.</param>
/// <param name="logger">For operators.</param>
internal sealed partial class ListCalls(IServiceProvider services, [OwnClock] TimeProvider time, ILogger<ListCalls> logger)
    : IIncomingGrainCallFilter,
        IOutgoingGrainCallFilter
{
    /// <summary>Has an agent read the list of a stream again, if it knows the stream. Orleans passes commands from 20,000 on to a
    /// factory.</summary>
    public const int CheckCommand = 20_001;

    private static readonly GrainType List = GrainType.Create(SubscriptionLists.ListType),
        SiloControl = SystemTargetGrainId.CreateGrainType("silo-control");

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100),
        OwnerWaitMax = TimeSpan.FromSeconds(1);

    private static MethodInfo Command =>
        field ??= Internals
            .MethodOf(
                typeof(IClusterClient).Assembly.GetType("Orleans.ISiloControl", throwOnError: true)!,
                "SendControlCommandToProvider",
                [typeof(string), typeof(int), typeof(object), typeof(CancellationToken)]
            )
            .MakeGenericMethod(typeof(PersistentStreamProvider));

    public Task Invoke(IIncomingGrainCallContext context) =>
        context.TargetId.Type != List || StreamOf(context) is not { } stream
            ? context.Invoke()
            : context.MethodName switch
            {
                "RegisterProducer" => RegisterAsync(context),
                "GetAllSubscriptions" => ShowAsync(context, stream),
                "RegisterConsumer" or "UnregisterConsumer" => ChangeAsync(context, stream),
                _ => context.Invoke(),
            };

    public Task Invoke(IOutgoingGrainCallContext context) =>
        context.SourceId?.Type == List && SiloOf(context.TargetId) is { } silo && StreamOf(context) is { } stream
            ? NotifyAsync(context, stream, silo)
            : context.Invoke();

    private static SiloAddress? SiloOf(GrainId agent) => SystemTargetGrainId.TryParse(agent, out var id) ? id.GetSiloAddress() : null;

    /// <summary>The silos of the agents that a list names.</summary>
    private static List<SiloAddress> AgentsOf(IIncomingGrainCallContext list) =>
        [
            .. Internals
                .ItemsOf(Internals.Get(list.Grain, "State")!, "Producers")
                .Select(static producer => SiloOf((GrainId)Internals.Get(producer, "Producer")!))
                .OfType<SiloAddress>(),
        ];

    private static async Task RegisterAsync(IIncomingGrainCallContext context)
    {
        await context.Invoke().ConfigureAwait(true);
        if (SiloOf((GrainId)context.Request.GetArgument(1)!) is { } silo)
            InStep.Of(context.TargetContext).Add(silo);
    }

    /// <summary>Only this call gives a subscriber the handle of a subscription that has failed. Each failure ends the activation, as the
    /// death of its silo does, so only a new activation can have agents that are out of step.</summary>
    private async Task ShowAsync(IIncomingGrainCallContext context, QualifiedStreamId stream)
    {
        await context.Invoke().ConfigureAwait(true);
        var inStep = InStep.Of(context.TargetContext);
        var others = AgentsOf(context).FindAll(silo => !inStep.Contains(silo));
        await TellAsync(others, stream).ConfigureAwait(true);
        inStep.UnionWith(others);
    }

    private async Task ChangeAsync(IIncomingGrainCallContext context, QualifiedStreamId stream)
    {
        var agents = AgentsOf(context);
        try
        {
            await context.Invoke().ConfigureAwait(true);
        }
        catch (Exception)
        {
            // The change may be stored.
            TellAsync(agents, stream).Ignore();
            throw;
        }
        // An operator may have cleared the list. Usually the agent only does not know the stream, so its silo must not hold up the call.
        if (agents.Count == 0 && services.GetKeyedService<QueueBalancer>(stream.ProviderName)?.OwnerOf(stream) is { } owner)
        {
            var telling = TellAsync(owner, stream);
            telling.Ignore();
            await telling.WaitAsync(OwnerWaitMax, time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <summary>After a rejection, Orleans removes the agent from the list and confirms the change, though its silo may be alive.</summary>
    private async Task NotifyAsync(IOutgoingGrainCallContext context, QualifiedStreamId stream, SiloAddress silo)
    {
        try
        {
            await context.Invoke().ConfigureAwait(false);
        }
        catch (OrleansMessageRejectionException)
        {
            await TellAsync(silo, stream).ConfigureAwait(false);
            throw;
        }
    }

    private Task TellAsync(List<SiloAddress> silos, QualifiedStreamId stream) =>
        Task.WhenAll(silos.Select(silo => TellAsync(silo, stream)));

    /// <summary>Tries until the silo has answered or ended. The agent that follows one of a dead silo reads the list anyway.</summary>
    /// <exception cref="TimeoutException">The silo has done neither.</exception>
    private async Task TellAsync(SiloAddress silo, QualifiedStreamId stream)
    {
        var (began, limit) = (time.GetTimestamp(), services.GetRequiredService<IOptions<SiloMessagingOptions>>().Value.ResponseTimeout);
        while (!await HasEndedAsync(silo).ConfigureAwait(false))
            try
            {
                var grain = services.GetRequiredService<IGrainFactory>().GetGrain(SystemTargetGrainId.Create(SiloControl, silo).GrainId);
                var control = grain.AsReference(Command.DeclaringType!);
                await Command
                    .Call<Task>(control, stream.ProviderName, CheckCommand, stream.StreamId, CancellationToken.None)
                    .ConfigureAwait(false);
                return;
            }
            catch (Exception exception) when (SystemCalls.MayBeRefusal(exception))
            {
                // 0.9 lacks the command.
                LogRefused(exception is NotSupportedException ? LogLevel.Debug : LogLevel.Warning, stream, silo, exception);
                return;
            }
            catch (Exception exception)
            {
                if (time.GetElapsedTime(began) >= limit)
                    throw new TimeoutException($"Silo {silo}, which delivers stream {stream}, does not answer. Retry the call.", exception);
                await Task.Delay(Pause, time).ConfigureAwait(false);
            }
    }

    private Task<bool> HasEndedAsync(SiloAddress silo) =>
        DeadAgents.HasEndedAsync(
            silo,
            services.GetRequiredService<IClusterMembershipService>(),
            new(() => services.GetRequiredService<IMembershipTable>().ReadAllAsync())
        );

    /// <summary>The stream of a call; null if there is none, or its provider is not ours. This silo may lack the provider.</summary>
    private QualifiedStreamId? StreamOf(IGrainCallContext context)
    {
        for (var i = 0; i < context.Request.GetArgumentCount(); i++)
            if (context.Request.GetArgument(i) is QualifiedStreamId stream && IsOurs(stream.ProviderName))
                return stream;
        return null;
    }

    private bool IsOurs(string provider) =>
        services.GetKeyedService<IQueueAdapterFactory>(provider) is { } factory
            ? factory.GetType().Assembly == typeof(ListCalls).Assembly
            : services.GetRequiredService<KnownSilos>().Current.Silos.Any(silo => ProviderProperties.Has(silo, provider));

    [LoggerMessage(
        Message = "Stream {Stream}: silo {Silo} has refused to read its subscriptions again, and may miss a new one. If a grain call "
            + "filter is the cause, let Orleans' own calls pass."
    )]
    private partial void LogRefused(LogLevel level, QualifiedStreamId stream, SiloAddress silo, Exception exception);

    /// <summary>The silos whose agents have read the list, or will, since an activation began.</summary>
    private sealed class InStep : HashSet<SiloAddress>
    {
        public static InStep Of(IGrainContext activation)
        {
            if (activation.GetComponent<InStep>() is not { } silos)
                activation.SetComponent(silos = []);
            return silos;
        }
    }
}
