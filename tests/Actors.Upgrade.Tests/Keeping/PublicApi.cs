using System.Reflection;
using System.Reflection.Metadata;
using System.Reflection.Metadata.Ecma335;
using System.Reflection.PortableExecutable;

namespace Actors.Upgrade.Tests.Keeping;

/// <summary>What programs compile against: the types in the API files of a project. Orleans and Razor generate other public types, which
/// may change.</summary>
internal static class PublicApi
{
    private const string Lists = "PublicAPI.*.txt";

    public static bool IsListedBy(string project) => Directory.EnumerateFiles(project, Lists).Any();

    /// <summary>Copies the reference assembly of a project that is built. All other types are internal in the copy, so that ApiCompat skips
    /// them.</summary>
    public static void Copy(string project, string copies)
    {
        var reference = Directory
            .GetFiles(Path.Combine(project, "obj", "Release"), $"{Path.GetFileName(project)}.dll", SearchOption.AllDirectories)
            .Single(file => Path.GetFileName(Path.GetDirectoryName(file)) == "ref");
        var listed = Directory.EnumerateFiles(project, Lists).SelectMany(File.ReadLines).ToHashSet();
        File.WriteAllBytes(Path.Combine(copies, Path.GetFileName(reference)), Hide(File.ReadAllBytes(reference), listed));
    }

    private static byte[] Hide(byte[] assembly, HashSet<string> except)
    {
        using var file = new PEReader([.. assembly]);
        var reader = file.GetMetadataReader();
        var table = file.PEHeaders.MetadataStartOffset + reader.GetTableMetadataOffset(TableIndex.TypeDef);
        foreach (var type in reader.TypeDefinitions.Where(type => !except.Contains(NameOf(reader, type))))
        {
            // A row begins with the attributes, and these with the visibility.
            var row = table + (reader.GetTableRowSize(TableIndex.TypeDef) * (MetadataTokens.GetRowNumber(type) - 1));
            var hidden = reader.GetTypeDefinition(type).IsNested ? TypeAttributes.NestedAssembly : TypeAttributes.NotPublic;
            assembly[row] = (byte)((assembly[row] & ~(int)TypeAttributes.VisibilityMask) | (int)hidden);
        }
        return assembly;
    }

    /// <summary>The name as C# writes it.</summary>
    private static string NameOf(MetadataReader reader, TypeDefinitionHandle handle)
    {
        var type = reader.GetTypeDefinition(handle);
        var around = type.IsNested ? NameOf(reader, type.GetDeclaringType()) : reader.GetString(type.Namespace);
        if (reader.GetString(type.Name).Split('`') is not [var name, var count] || !int.TryParse(count, out var own))
            return $"{around}.{reader.GetString(type.Name)}";
        var parameters = type.GetGenericParameters().TakeLast(own).Select(each => reader.GetString(reader.GetGenericParameter(each).Name));
        return $"{around}.{name}<{string.Join(", ", parameters)}>";
    }
}
