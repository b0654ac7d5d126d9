using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;
using Orleans.Serialization.Invocation;

namespace Actors.Server.Timelines;

/// <summary>Has the ticks of reminders and the attempts of durable jobs wait at the <see cref="DrillGate"/>, whichever provider stores
/// them. A call that waits here has no timeout yet.</summary>
internal sealed class DrillCalls(DrillGate gate, IServiceProvider services) : IOutgoingGrainCallFilter
{
    private static readonly Type? JobReceiver = Type.GetType("Orleans.DurableJobs.IDurableJobReceiverExtension, Orleans.DurableJobs");

    /// <summary>Comes before all other filters, so that none takes a held tick for a delivered one.</summary>
    public static void Add(IServiceCollection silo)
    {
        silo.TryAddSingleton<DrillGate>();
        silo.Insert(0, ServiceDescriptor.Singleton<IOutgoingGrainCallFilter, DrillCalls>());
    }

    public Task Invoke(IOutgoingGrainCallContext context) =>
        gate.IsOpen ? context.Invoke()
        : context.Request.GetInterfaceType() is var called && called == typeof(IRemindable) ? TickAsync(context)
        : called == JobReceiver ? AttemptAsync(context)
        : context.Invoke();

    private async Task AttemptAsync(IOutgoingGrainCallContext context)
    {
        await gate.PassAsync(context.Request.GetCancellationToken());
        await context.Invoke();
    }

    private async Task TickAsync(IOutgoingGrainCallContext context)
    {
        var passed = gate.PassAsync(services.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping);
        await ((Task)passed).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
        if (passed.IsCanceled || (await passed && await IsUnregisteredAsync(context)))
            context.Response = Response.Completed;
        else
            await context.Invoke();
    }

    /// <summary>A grain may unregister a reminder while its tick waits.</summary>
    private async Task<bool> IsUnregisteredAsync(IOutgoingGrainCallContext tick) =>
        services.GetService<IReminderTable>() is { } table
        && await table.ReadRow(tick.TargetId, (string)tick.Request.GetArgument(0)!) is null;
}
