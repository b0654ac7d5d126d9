using Microsoft.Extensions.DependencyInjection;
using Orleans.Metadata;
using Orleans.Providers.Streams.Common;

namespace Actors.Streaming.Orleans10;

/// <summary>What a silo does for a stream provider.</summary>
internal enum SiloPart
{
    /// <summary>It does not have the provider.</summary>
    None,

    /// <summary>It runs 0.4, and delivers the queues in its part of Orleans' ring.</summary>
    Ring,

    /// <summary>It also takes the queues in the parts of silos that lack the provider.</summary>
    Any,
}

/// <summary>Tells the other silos which providers this one has, and finds out theirs. They stand in a silo's manifest, with the grain that
/// appends events. A silo of 0.4 has that grain without them, and is asked.</summary>
/// <param name="names">The providers of this silo.</param>
/// <param name="services">Those of the silo. Its manifest needs this class, so it is looked up later.</param>
internal sealed class SiloProviders(IEnumerable<SiloProviders.Name> names, IServiceProvider services) : IGrainPropertiesProvider
{
    public const string Appender = "actors.stream-appender";

    private const string Prefix = "actors.streams/";

    private static readonly GrainType AppenderType = GrainType.Create(Appender),
        Control = GrainType.Create("sys.svc.silo-control");

    public IEnumerable<string> Names => names.Select(static name => name.Provider);

    private ClusterManifest Manifest => services.GetRequiredService<IClusterManifestProvider>().Current;

    public void Populate(Type grainClass, GrainType grainType, Dictionary<string, string> properties)
    {
        if (grainType == AppenderType)
            foreach (var name in Names)
                properties[Prefix + name] = "";
    }

    public bool HasClass(SiloAddress silo, GrainType type) => Manifest.Silos.GetValueOrDefault(silo)?.Grains.ContainsKey(type) == true;

    /// <summary>Null if this silo does not have the other's manifest yet.</summary>
    /// <exception cref="Exception">A silo of 0.4 did not answer.</exception>
    public async Task<SiloPart?> FindPartAsync(SiloAddress silo, string provider, CancellationToken cancellationToken) =>
        Manifest.Silos.GetValueOrDefault(silo) is not { } manifest ? null
        : manifest.Grains.GetValueOrDefault(AppenderType)?.Properties is not { } properties ? SiloPart.None
        : properties.ContainsKey(Prefix + provider) ? SiloPart.Any
        : properties.Keys.Any(static key => key.StartsWith(Prefix, StringComparison.Ordinal)) ? SiloPart.None
        : await AskAsync(silo, provider, cancellationToken).ConfigureAwait(false);

    /// <summary>Orleans' public way asks all silos, and fails if one lacks the provider.</summary>
    private async Task<SiloPart> AskAsync(SiloAddress silo, string provider, CancellationToken cancellationToken)
    {
        var type = typeof(IManagementGrain).Assembly.GetType("Orleans.ISiloControl", throwOnError: true)!;
        var control = services.GetRequiredService<IGrainFactory>().GetGrain(SystemTargetGrainId.Create(Control, silo).GrainId).Cast(type);
        var send = type.GetMethods().Single(static each => each.Name == "SendControlCommandToProvider" && each.GetParameters().Length == 4);
        try
        {
            await send.MakeGenericMethod(typeof(PersistentStreamProvider))
                .Call<Task>(control, provider, (int)PersistentStreamProviderCommand.GetAgentsState, null, cancellationToken)
                .ConfigureAwait(false);
            return SiloPart.Ring;
        }
        catch (ArgumentException exception)
        {
            // The other refusal is that of a provider which has not started yet.
            return exception.Message.Contains("controllable service", StringComparison.Ordinal) ? SiloPart.None : SiloPart.Ring;
        }
    }

    /// <summary>A provider of this silo.</summary>
    internal sealed record Name(string Provider);
}
