using Actors.Protocol.Node.Identity;
using Orleans.Metadata;

namespace Actors.Server.Upgrades;

/// <summary>Finds the running nodes of an earlier release for a silo with <c>AddWriteOnce</c> alone. Those releases keep such nodes in the
/// first format, and no longer start on a store that this release has used.</summary>
internal sealed class EarlierNodes(IClusterMembershipService members, IClusterManifestProvider manifests, [OwnClock] TimeProvider time)
{
    private static readonly GrainType Acceptor = GrainType.Create("acceptor");

    /// <summary>The table still lists the silos that were killed, and these never answer.</summary>
    private static readonly TimeSpan WaitMax = TimeSpan.FromSeconds(10),
        Pause = TimeSpan.FromMilliseconds(20);

    /// <exception cref="OrleansConfigurationException">A node of an earlier release runs.</exception>
    public async Task RefuseAsync(CancellationToken cancellationToken)
    {
        for (var began = time.GetTimestamp(); time.GetElapsedTime(began) < WaitMax; await Task.Delay(Pause, time, cancellationToken))
        {
            var silos = members
                .CurrentSnapshot.Members.Values.Where(member => member.Status == SiloStatus.Active)
                .Select(member => (member.Name, Manifest: manifests.Current.Silos.GetValueOrDefault(member.SiloAddress)))
                .ToList();
            if (silos.Find(silo => IsEarlier(silo.Manifest)).Name is { } earlier)
                throw new OrleansConfigurationException(
                    $"Node '{earlier}' runs an earlier release below format {FormatRange.Present.Min}, and cannot work beside this "
                        + "release. Stop all silos, and start them with this release on the same data directories. The earlier release "
                        + "cannot use them afterwards: see docs/earlier-releases.md."
                );
            if (silos.TrueForAll(silo => silo.Manifest is not null))
                return;
        }
    }

    private static bool IsEarlier(GrainManifest? silo) =>
        silo?.Grains.GetValueOrDefault(Acceptor) is { } acceptor && !acceptor.Properties.ContainsKey(FirstFormatAttribute.Key);
}

/// <summary>Names the first format in which a node serves, in the manifest of its silo.</summary>
[AttributeUsage(AttributeTargets.Class)]
internal sealed class FirstFormatAttribute : Attribute, IGrainPropertiesProviderAttribute
{
    public const string Key = "actors.first-format";

    public void Populate(IServiceProvider services, Type grainClass, GrainType grainType, Dictionary<string, string> properties) =>
        properties[Key] = $"{FormatRange.Present.Min}";
}
