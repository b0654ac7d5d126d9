using Actors;

// The application of tests/chaos/feed. A silo with the setting Database has the feed. Each node writes while the file "load" exists.
var builder = WebApplication.CreateBuilder(args);
builder.UseOrleans(silo => silo.AddWriteOnceGrainStorage("sessions", o => o.ExpireAfter = TimeSpan.FromSeconds(5)));
if (builder.Configuration["Database"] is { } database)
    builder
        .Services.AddPostgreSqlStateFeed("states", builder.Configuration["States"] ?? "", database)
        .AddStateFeed<Careless>("careless", "cart");
else
    builder.Services.AddHostedService<Customers>();

var app = builder.Build();
app.MapHealthChecks("/health/ready", new() { Predicate = check => check.Name == "node" });
app.MapPut("/carts/{key}/{text}", (string key, string text, int? count) =>
    Parallel.ForAsync(0, count ?? 1, new ParallelOptions { MaxDegreeOfParallelism = 32 }, (number, _) =>
        new(CartOf(key, number).WriteAsync(text))
    )
);
app.MapDelete("/carts/{key}", (string key) => CartOf(key, 0).ClearAsync());
app.Run();

INotes CartOf(string key, int number) =>
    app.Services.GetRequiredService<IGrainFactory>().GetGrain<INotes>(GrainId.Create("cart", $"{key}{number}"));

public interface INotes : IGrainWithStringKey
{
    Task WriteAsync(string text);

    Task ClearAsync();
}

public sealed class Note
{
    public string Text { get; set; } = "";
}

public abstract class Notes(IPersistentState<Note> note) : Grain, INotes
{
    public Task WriteAsync(string text)
    {
        note.State.Text = text;
        return note.WriteStateAsync();
    }

    public Task ClearAsync() => note.ClearStateAsync();
}

public sealed class Cart([PersistentState("cart")] IPersistentState<Note> note) : Notes(note);

public sealed class Session([PersistentState("session", "sessions")] IPersistentState<Note> note) : Notes(note);

/// <summary>The keys move on with the time, so that no later write hides a change that the feed has lost.</summary>
internal sealed class Customers(IGrainFactory grains) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        for (; ; await Task.Delay(50, stoppingToken))
            if (File.Exists("load"))
                await CallAsync().WaitAsync(TimeSpan.FromSeconds(1)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private async Task CallAsync()
    {
        var random = Random.Shared;
        var number = (DateTimeOffset.UtcNow.ToUnixTimeSeconds() * 10) - random.Next(300);
        var key = (number % 31) switch
        {
            0 => $"{number}{new string('x', 3000)}",
            1 => $"{number}\0'\"/ü",
            _ => $"{number}",
        };
        var text = random.Next(200) switch
        {
            0 => random.GetHexString(200_000),
            < 10 => "\0",
            _ => random.GetHexString(20),
        };
        var grain = grains.GetGrain<INotes>(GrainId.Create(number % 5 == 0 ? "session" : "cart", key));
        await (random.Next(3) == 0 ? grain.ClearAsync() : grain.WriteAsync(text));
        Console.Error.WriteLine("changed");
    }
}

/// <summary>A second feed, which must not disturb the first one. It blocks its thread, ignores its token, and throws. The file
/// "hang" makes one call hang until it is cancelled.</summary>
internal sealed class Careless : IStateFeedHandler, IDisposable
{
    public Task HandleAsync(StateBatch batch, CancellationToken cancellationToken)
    {
        if (File.Exists("hang"))
        {
            File.Delete("hang");
            cancellationToken.WaitHandle.WaitOne();
        }
        Thread.Sleep(Random.Shared.Next(300));
        return !File.Exists("load")
            ? Task.CompletedTask
            : Random.Shared.Next(20) switch
            {
                0 => throw new OperationCanceledException(),
                1 => null,
                2 => Task.FromResult(batch.States[0].Read<int>()),
                _ => Task.CompletedTask,
            };
    }

    public Task RemoveOlderAsync(long version, CancellationToken cancellationToken) => Task.CompletedTask;

    public void Dispose() => throw new NotImplementedException();
}
