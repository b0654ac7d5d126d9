using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Actors;

/// <summary>Asks for the clock of this library's timeouts and pauses. It is the application's, except in a test cluster: there that one
/// may stand still, and no node would ever start or try again.</summary>
[AttributeUsage(AttributeTargets.Parameter)]
internal sealed class OwnClockAttribute() : FromKeyedServicesAttribute(OwnClockServices.Key);

internal static class OwnClockServices
{
    public const string Key = "Actors";

    /// <inheritdoc cref="OwnClockAttribute"/>
    public static TimeProvider OwnClock(this IServiceProvider services) =>
        (services as IKeyedServiceProvider)?.GetKeyedService<TimeProvider>(Key) ?? OfApplication(services);

    /// <summary>For a host that may have no Orleans, which answers every key with the application's clock.</summary>
    public static void AddOwnClock(this IServiceCollection services) =>
        services.TryAddKeyedSingleton(Key, static (services, _) => OfApplication(services));

    private static TimeProvider OfApplication(IServiceProvider services) => services.GetService<TimeProvider>() ?? TimeProvider.System;
}
