using Actors;
using OpenTelemetry.Metrics;
using OpenTelemetry.Resources;

// An application as docs/deployment.md describes it: its settings come from the environment.
var builder = WebApplication.CreateBuilder();
builder.UseOrleans(silo => silo.AddWriteOnceStreams("events"));
builder.Services.AddHostedService<Opening>();
builder
    .Services.AddOpenTelemetry()
    .ConfigureResource(resource => resource.AddService("shop"))
    .WithMetrics(metrics =>
    {
        metrics.AddMeter("Actors.WriteOnce", "System.Runtime").AddPrometheusExporter();
        if (builder.Configuration["OTEL_EXPORTER_OTLP_ENDPOINT"] is not null)
            metrics.AddOtlpExporter();
    });

var app = builder.Build();
app.MapPrometheusScrapingEndpoint();
app.MapHealthChecks("/health/ready", new() { Predicate = check => check.Name == "node" });
app.MapPut("/registers/{key}", async (string key, HttpRequest request, IGrainFactory grains) =>
{
    var value = await new StreamReader(request.Body).ReadToEndAsync();
    return (await grains.GetGrain<IWriteOnceGrain>(key).AsWriteOnce<string>().TryInitializeAsync(value)).Value;
});
app.Run();

/// <summary>Decides something as soon as it may. Before a restore, that would make the cluster refuse the backup.</summary>
internal sealed class Opening(IGrainFactory grains) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (!stoppingToken.IsCancellationRequested)
        {
            try
            {
                await grains.GetGrain<IWriteOnceGrain>($"opened/{Guid.NewGuid()}").AsWriteOnce<bool>().TryInitializeAsync(true);
                return;
            }
            catch (Exception)
            {
                await Task.Delay(200, stoppingToken);
            }
        }
    }
}
