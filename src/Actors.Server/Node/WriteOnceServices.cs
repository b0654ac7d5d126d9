using Microsoft.Extensions.DependencyInjection;

namespace Actors.Server.Node;

/// <summary>The services that a silo and a client have in common.</summary>
internal static class WriteOnceServices
{
    /// <summary>The key of <see cref="IRegisters"/>, and the name of the providers in an application's configuration.</summary>
    public const string Name = "WriteOnce";

    /// <summary>Records that the parts are added.</summary>
    /// <returns>Whether the parts were added before. Then the second call only adds options.</returns>
    public static bool AreAdded(this IServiceCollection services)
    {
        if (services.Any(service => service.ServiceType == typeof(Added)))
            return true;
        services.AddSingleton<Added>();
        return false;
    }

    /// <summary>Also adds the registers by key, for an application that has other registers.</summary>
    public static void AddKeyedRegisters(this IServiceCollection services) =>
        services.AddKeyedSingleton<IRegisters>(Name, static (services, _) => services.GetRequiredService<IRegisters>());

    private sealed class Added;
}
