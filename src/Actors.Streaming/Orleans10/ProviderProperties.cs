using Actors.Protocol.Declarations;
using Actors.Server.Declarations;
using Orleans.Metadata;

namespace Actors.Streaming.Orleans10;

/// <summary>Names a silo's providers in its manifest, with the grain that appends events. The others see the manifest even if the silo's
/// declaration does not reach them.</summary>
/// <param name="provider">A provider of this silo.</param>
internal sealed class ProviderProperties(string provider) : IGrainPropertiesProvider
{
    public const string Appender = "actors.stream-appender";

    private const string Prefix = "actors.streams/",
        KnowsAddressees = "addressees";

    private static readonly GrainType AppenderType = GrainType.Create(Appender);

    /// <summary>Whether a silo has a provider, for whichever service.</summary>
    public static bool Has(RunningSilo silo, string provider) =>
        silo.Declaration is { } declared
            ? declared.Find(FeatureKinds.Streams, provider) is not null
            : silo.Manifest!.Grains.GetValueOrDefault(AppenderType)?.Properties.ContainsKey(Prefix + provider) == true;

    /// <summary>Whether a silo has a provider, and delivers resent events to all subscriptions, as releases before 0.10 do.</summary>
    public static bool IgnoresAddressees(RunningSilo silo, string provider) =>
        silo.Manifest!.Grains.GetValueOrDefault(AppenderType)?.Properties.GetValueOrDefault(Prefix + provider) is "";

    public void Populate(Type grainClass, GrainType grainType, Dictionary<string, string> properties)
    {
        if (grainType == AppenderType)
            properties[Prefix + provider] = KnowsAddressees;
    }
}
