using System.Runtime.CompilerServices;
using Microsoft.Extensions.DependencyInjection;
using Polly.Telemetry;

namespace Actors.Server.Hosting;

/// <summary>Orleans logs a failed placement once, and Polly logs it seven more times with the same stack trace. This class lowers the
/// seven copies to Debug. The application's own pipelines share Polly's category, and keep their levels.</summary>
internal static class PlacementRetries
{
    public static void Quieten(IServiceCollection services)
    {
        // Polly comes with Orleans, and a later version may do without it.
        if (Type.GetType("Polly.Telemetry.TelemetryOptions, Polly.Extensions") is not null)
            Configure(services);
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static void Configure(IServiceCollection services) =>
        services.PostConfigure<TelemetryOptions>(static options =>
            options.SeverityProvider ??= static args =>
                args.Source.PipelineName == "Orleans.Placement" ? ResilienceEventSeverity.Debug : args.Event.Severity
        );
}
