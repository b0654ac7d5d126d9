using Actors;
using OpenTelemetry.Metrics;
using OpenTelemetry.Resources;

// An application as docs/deployment.md describes it: its settings come from the environment.
var builder = WebApplication.CreateBuilder();
builder.UseOrleans(silo => silo.AddWriteOnceStreams("events"));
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
app.MapPut("/registers/{key}", async (string key, HttpRequest request, IGrainFactory grains) =>
{
    var value = await new StreamReader(request.Body).ReadToEndAsync();
    return (await grains.GetGrain<IWriteOnceGrain>(key).AsWriteOnce<string>().TryInitializeAsync(value)).Value;
});
app.Run();
