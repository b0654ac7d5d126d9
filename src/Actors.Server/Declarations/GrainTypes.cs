using Actors.Protocol.Declarations;
using Orleans.Metadata;

namespace Actors.Server.Declarations;

/// <summary>Tells the type of a grain from its stored id. That is one text, and both the type and the key may have slashes.</summary>
internal static class GrainTypes
{
    /// <summary>The ids that are written as this text, by the rising length of their type.</summary>
    public static IEnumerable<GrainId> ReadingsOf(string grain)
    {
        for (var slash = grain.IndexOf('/'); slash >= 0; slash = grain.IndexOf('/', slash + 1))
        {
            yield return new(GrainType.Create(grain[..slash]), IdSpan.Create(grain[(slash + 1)..]));
            // Type arguments end a type. Orleans ignores what follows them, and would find the class for a longer one too.
            if (grain.AsSpan(0, slash) is [.., ']'] type && type.Contains('`') && type.Count('[') == type.Count(']'))
                yield break;
        }
    }

    /// <summary>The grain types, without type arguments, that a grain with this id may have.</summary>
    public static IEnumerable<string> ClassesOf(string grain) => ReadingsOf(grain).Select(id => SiloDeclaration.ClassOf($"{id.Type}"));

    /// <summary>The shortest of these types; null if one of them has a class.</summary>
    public static string? MissingClassOf(string grain, HashSet<string> classes) =>
        ClassesOf(grain).Any(classes.Contains) ? null : ClassesOf(grain).FirstOrDefault();

    /// <summary>Whether a silo has the class of a grain type, with any type arguments.</summary>
    public static bool HasClass(this GrainManifest silo, string type) =>
        silo.Grains.ContainsKey(GrainType.Create(SiloDeclaration.ClassOf(type)));

    /// <summary>The same for the grain with this id.</summary>
    public static bool HasClassOf(this GrainManifest silo, string grain) => ClassesOf(grain).Any(silo.HasClass);
}
