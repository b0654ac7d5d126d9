using System.Collections;
using System.Reflection;

namespace Actors.ClusterClient.Orleans10;

/// <summary>Orleans keeps the first class that it finds for a generic grain interface, although later manifests have another.</summary>
internal static class GenericClasses
{
    private static readonly FieldInfo? Kept = typeof(GrainInterfaceTypeToGrainTypeResolver).GetField(
        "_genericMapping",
        BindingFlags.Instance | BindingFlags.NonPublic
    );

    /// <summary>Makes the resolver look them up again.</summary>
    public static void Forget(GrainInterfaceTypeToGrainTypeResolver resolver) => (Kept?.GetValue(resolver) as IDictionary)?.Clear();
}
