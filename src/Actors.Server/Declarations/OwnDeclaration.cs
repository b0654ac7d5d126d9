using System.Reflection;
using Actors.Protocol.Declarations;
using Actors.Protocol.Node.Identity;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Orleans.Configuration;
using Orleans.Metadata;

namespace Actors.Server.Declarations;

/// <summary>Gathers the declaration of this silo from its parts: see <see cref="DeclarationServices.Declare"/>.</summary>
/// <param name="services">Those of the silo. Options may need any of them, so they are read at the first use.</param>
internal sealed class OwnDeclaration(IServiceProvider services)
{
    private static readonly string Release = typeof(OwnDeclaration)
        .Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()
        ?.InformationalVersion.Split('+')[0]
        ?? "unknown";

    private readonly TaskCompletionSource _decided = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public SiloDeclaration Value => field ??= DirectoryUse.Declare(Gather(), services);

    /// <summary>Ends when the cluster has first decided whether to admit the silo.</summary>
    public Task Decided => _decided.Task;

    /// <summary>Why the cluster refuses the silo; null if it does not, or not yet.</summary>
    public string? Refusal { get; private set; }

    /// <summary>The cluster has decided. After a restore it does again.</summary>
    public void OnVerdict(string? refusal)
    {
        Refusal = refusal;
        _decided.TrySetResult();
    }

    /// <summary>The classes of Orleans and of this library differ between nodes and guests, and no setting of a storage is meant for
    /// them.</summary>
    public static bool IsOfRuntime(Type grain) =>
        grain.Assembly.GetName().Name is "Actors.Server" or "Actors.Streaming"
        || grain.Assembly.GetCustomAttribute<AssemblyProductAttribute>()?.Product == "Microsoft Orleans";

    private SortedDictionary<string, string> Classes()
    {
        var types = services.GetRequiredService<GrainTypeResolver>();
        var grains = services.GetRequiredService<IClusterManifestProvider>().LocalGrainManifest.Grains;
        var classes = services.GetRequiredService<IOptions<GrainTypeOptions>>().Value.Classes.Where(grain => !IsOfRuntime(grain));
        return new(
            classes.Select(types.GetGrainType).ToDictionary(type => type.ToString()!, type => DirectoryOf(grains[type])),
            StringComparer.Ordinal
        );
    }

    private static string DirectoryOf(GrainProperties grain) =>
        grain.Properties.GetValueOrDefault(WellKnownGrainTypeProperties.GrainDirectory) ?? "default";

    private SiloDeclaration Gather() =>
        new(
            Release,
            FormatRange.Present.Max,
            services.GetRequiredService<IOptions<ClusterOptions>>().Value.ServiceId,
            Classes(),
            [
                .. services
                    .GetServices<FeatureSource>()
                    .SelectMany(part => part(services))
                    .DistinctBy(feature => (feature.Kind, feature.Name))
                    .OrderBy(feature => feature.Kind, StringComparer.Ordinal)
                    .ThenBy(feature => feature.Name, StringComparer.Ordinal),
            ]
        );
}
