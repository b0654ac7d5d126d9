using Shop;

// Runs as a node or as a guest: all settings come from the environment.
var builder = WebApplication.CreateBuilder(args);
builder.UseOrleans();
builder.Services.AddSystemd().AddHostedService<FirstWrite>();
builder.Logging.SetMinimumLevel(LogLevel.Warning).AddFilter("Actors", LogLevel.Information);

var app = builder.Build();
app.MapGet("/health/live", () => "live");
app.MapHealthChecks("/health/ready", new() { Predicate = check => check.Name == "node" });
app.MapGet("/notes/{key}", (string key, IGrainFactory grains) => grains.GetGrain<INote>(key).ReadAsync());
app.MapDelete("/notes/{key}", (string key, IGrainFactory grains) => grains.GetGrain<INote>(key).ClearAsync());
app.MapPut("/notes/{key}", async (string key, Stream body, IGrainFactory grains) =>
    await grains.GetGrain<INote>(key).WriteAsync(await new StreamReader(body).ReadToEndAsync())
);
app.Run();
