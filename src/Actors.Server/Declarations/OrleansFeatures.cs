using Actors.Protocol.Declarations;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Server.Declarations;

/// <summary>Declares the parts of Orleans that keep their data with us, and that an application adds without any call of ours.</summary>
internal static class OrleansFeatures
{
    /// <summary>By name, because their packages are optional.</summary>
    private static readonly (string Kind, string Service)[] All =
    [
        (FeatureKinds.Transactions, "Orleans.Transactions.Abstractions.ITransactionalStateFactory, Orleans.Transactions"),
        (FeatureKinds.DurableJobs, "Orleans.DurableJobs.ILocalDurableJobManager, Orleans.DurableJobs"),
    ];

    public static IEnumerable<Feature> Of(IServiceProvider services) =>
        from each in All
        where Type.GetType(each.Service) is { } type && services.GetService<IServiceProviderIsService>()?.IsService(type) == true
        select Feature.Of(each.Kind);
}
