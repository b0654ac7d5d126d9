using Actors.Runtime.Metrics;
using Actors.Silo.Http.Login;
using OpenTelemetry.Metrics;

namespace Actors.Silo.Http.Metrics;

/// <summary>Exports the metrics of the nodes and the runtime to Prometheus.</summary>
internal static class MetricsExtensions
{
    public const string Path = "/metrics";

    public static void AddMetricsExport(this IServiceCollection services) =>
        services
            .AddOpenTelemetry()
            .WithMetrics(metrics =>
                metrics
                    .AddMeter(WriteOnceMeter.Name)
                    .AddMeter("System.Runtime")
                    .AddPrometheusExporter(options => options.ScrapeEndpointPath = Path)
            );

    public static void MapMetricsExport(this IEndpointRouteBuilder routes) =>
        routes.MapPrometheusScrapingEndpoint(Path).For(CallerRole.Reader).ExcludeFromDescription();
}
