using Orleans.Metadata;

namespace Actors.Server.Declarations;

/// <summary>Says in the manifest of a silo that it has a grain service. A silo that only references this library has the interface too,
/// and would log an error for each call.</summary>
/// <param name="name">The type of the service's interface.</param>
internal sealed class ServiceMark(string name) : IGrainInterfacePropertiesProvider
{
    private readonly GrainInterfaceType _interface = GrainInterfaceType.Create(name);

    public bool IsIn(GrainManifest manifest) => manifest.Interfaces.GetValueOrDefault(_interface)?.Properties.ContainsKey(name) == true;

    public void Populate(Type interfaceType, GrainInterfaceType grainInterfaceType, Dictionary<string, string> properties)
    {
        if (grainInterfaceType == _interface)
            properties[name] = "";
    }
}
