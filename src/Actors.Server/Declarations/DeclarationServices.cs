using Actors.Protocol.Declarations;
using Actors.Server.Calls;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Server.Declarations;

internal static class DeclarationServices
{
    /// <summary>Lets a silo tell the others what it is, and ask them.</summary>
    public static void AddDeclarations(this IServiceCollection services)
    {
        if (services.Any(service => service.ServiceType == typeof(OwnDeclaration)))
            return;
        services.AddSingleton<OwnDeclaration>();
        services.AddSiloService<IDeclarationService, DeclarationService>();
        services.AddSingleton<DeclaredSilos>();
        services.Declare(OrleansFeatures.Of);
    }

    /// <summary>Adds features to the declaration of the silo. Of two with one kind and name, the first counts.</summary>
    /// <param name="features">Is called once, while the silo starts and after its options were validated.</param>
    public static void Declare(this IServiceCollection services, Func<IServiceProvider, IEnumerable<Feature>> features) =>
        services.AddSingleton(new FeatureSource(features));
}
