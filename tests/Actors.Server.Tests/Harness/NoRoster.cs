using Actors.Server.Census;

namespace Actors.Server.Tests;

internal static class NoRoster
{
    /// <summary>For tests that count registers or decisions exactly: the silo neither writes nor reads the roster by itself.</summary>
    public static void WithoutRoster(this ISiloBuilder silo)
    {
        foreach (var service in silo.Services.Where(service => !service.IsKeyedService).ToList())
            if (service.ImplementationType == typeof(AdmissionStart) || service.ImplementationType == typeof(RosterKeeper))
                silo.Services.Remove(service);
    }
}
