using Actors.Log.KeyValues;
using Actors.Log.Locks;
using Actors.Operations;
using Actors.Protocol.Register;
using Actors.Server.Http;
using Actors.Server.Maps;
using Actors.Server.Operator;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Actors.AspNetCore.Calls;

/// <summary>What the calls of one <c>MapWriteOnceApi</c> share: the roles, and the services of the application. It asks for these when a
/// request needs them, because a silo has them only after its start.</summary>
internal sealed class Api(IServiceProvider services, WriteOnceApiOptions options, bool trustsLocalhost)
{
    private static readonly KeySpace NoOwnedKeys = new();

    private readonly Lock _lock = new();
    private KeyValueMap? _map;
    private LockService? _locks;

    public Role Reader { get; } = new(nameof(options.ReaderPolicy), options.ReaderPolicy, followsGroup: true, trustsLocalhost);

    public Role Writer { get; } = new(nameof(options.WriterPolicy), options.WriterPolicy, followsGroup: true, trustsLocalhost);

    // A group often admits every user that has logged in.
    public Role Operator { get; } = new(nameof(options.OperatorPolicy), options.OperatorPolicy, followsGroup: false, trustsLocalhost);

    public TimeProvider Time { get; } = services.GetService<TimeProvider>() ?? TimeProvider.System;

    /// <summary>Which registers are reserved.</summary>
    public KeySpace Keys { get; } = services.GetService<KeySpace>() ?? NoOwnedKeys;

    /// <summary>Ends waits and watches.</summary>
    public CancellationToken Stopping { get; } = services.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping;

    public IRegisters Registers => field ??= services.GetRequiredService<IRegisters>();

    /// <summary>The application's map, or else the one with the default name.</summary>
    public KeyValueMap MapOf(HttpContext context)
    {
        if (context.RequestServices.GetService<KeyValueMap>() is { } given)
            return given;
        lock (_lock)
            return _map ??= (services.GetService<ApplicationMap>() ?? Own(new ApplicationMap(services, Time))).Open();
    }

    /// <summary>The application's locks, or else those with the default name.</summary>
    public LockService LocksOf(HttpContext context)
    {
        if (context.RequestServices.GetService<LockService>() is { } given)
            return given;
        lock (_lock)
            return _locks ??= Own(new LockService(Registers, time: Time, loggers: services.GetService<ILoggerFactory>()));
    }

    /// <summary>Carries out the operations of a caller that was admitted in a role.</summary>
    public OperationTarget TargetOf(HttpContext context, OperationRole role) =>
        Pipeline.For(OperationCaller.Of(context, role), new ApplicationTarget(context, options, Operator));

    private OperationPipeline Pipeline => field ??= new(services.GetRequiredService<ILoggerFactory>(), Time);

    /// <returns>The key.</returns>
    /// <exception cref="ProblemException">The caller may not change it.</exception>
    public string Writable(HttpContext context, string key) =>
        options.RefuseWrite?.Invoke(context, key) is { } reason ? throw ProblemException.Forbidden(reason) : key;

    /// <summary>A service that not every process with registers has.</summary>
    /// <exception cref="ProblemException">This one lacks it.</exception>
    public static T OfSilo<T>(HttpContext context) => context.RequestServices.GetService<T>() ?? throw NoSilo();

    public static ProblemException NoSilo() =>
        ProblemException.NotFound("Only a silo with UseWriteOnce has this call. Ask a node or a guest.");

    /// <summary>Closes something when the application has stopped.</summary>
    private T Own<T>(T opened)
        where T : IAsyncDisposable
    {
        services.GetRequiredService<IHostApplicationLifetime>().ApplicationStopped.Register(() => _ = opened.DisposeAsync().AsTask());
        return opened;
    }
}
