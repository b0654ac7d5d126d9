using Actors.Log.KeyValues;
using Actors.Runtime;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Maps;

/// <summary>The map whose items are settings, and which operators see: the service <see cref="KeyValueMap"/> of the application or, if
/// there is none, the map with the default name. That one is open while it is used, and a minute longer, because to open it costs as much
/// as to read all of it.</summary>
internal sealed class ApplicationMap(IServiceProvider services, [OwnClock] TimeProvider time) : IAsyncDisposable
{
    private static readonly TimeSpan KeptFor = TimeSpan.FromMinutes(1);

    private readonly Lock _lock = new();
    private KeyValueMap? _own;
    private int _uses;

    /// <summary>Adds it to a silo or a client once.</summary>
    public static void Add(IServiceCollection services)
    {
        services.AddOwnClock();
        services.TryAddSingleton<ApplicationMap>();
    }

    /// <summary>Does something with the map.</summary>
    public async Task UseAsync(Func<KeyValueMap, Task> use)
    {
        if (services.GetService<KeyValueMap>() is { } given)
        {
            await use(given);
            return;
        }
        var own = Open();
        try
        {
            await use(own);
        }
        finally
        {
            _ = CloseLaterAsync();
        }
    }

    /// <summary>Opens the map with the default name. Except through <see cref="UseAsync"/>, it stays open until the process ends.</summary>
    public KeyValueMap Open()
    {
        lock (_lock)
        {
            _own ??= new KeyValueMap(services.GetRequiredService<IRegisters>(), time: time, loggers: services.GetService<ILoggerFactory>());
            _uses++;
            return _own;
        }
    }

    public ValueTask DisposeAsync() => Interlocked.Exchange(ref _own, null)?.DisposeAsync() ?? ValueTask.CompletedTask;

    private async Task CloseLaterAsync()
    {
        await Detached.FromCaller();
        await Task.Delay(KeptFor, time);
        KeyValueMap? unused;
        lock (_lock)
        {
            if (--_uses > 0)
                return;
            (unused, _own) = (_own, null);
        }
        if (unused is not null)
            await unused.DisposeAsync();
    }
}
