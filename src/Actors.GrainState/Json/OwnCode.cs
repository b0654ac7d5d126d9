using System.CodeDom.Compiler;
using System.Collections.Concurrent;
using System.Reflection;
using Microsoft.Extensions.DependencyModel;

namespace Actors.GrainState.Json;

/// <summary>Tells the classes of the application, whose fields the application can mark, from those of libraries and generators.</summary>
internal static class OwnCode
{
    private static readonly ConcurrentDictionary<Type, bool> Known = new();

    public static bool Declares(Type type) =>
        Known.GetOrAdd(type, static type => !type.IsDefined(typeof(GeneratedCodeAttribute)) && IsOwn(type.Assembly));

    /// <summary>The application's deps.json tells projects from packages. It does not list .NET or a plugin, and a single file has none.
    /// There, the strong name of another publisher shows a library.</summary>
    private static bool IsOwn(Assembly assembly)
    {
        var name = assembly.GetName();
        var library = DependencyContext.Default?.RuntimeLibraries.FirstOrDefault(each =>
            each.RuntimeAssemblyGroups.SelectMany(group => group.AssetPaths)
                .Any(path => Path.GetFileNameWithoutExtension(path) == name.Name)
        );
        return library?.Type switch
        {
            "project" => true,
            "package" => false,
            _ => name.GetPublicKeyToken() is not [_, ..] key
                || key.SequenceEqual(Assembly.GetEntryAssembly()?.GetName().GetPublicKeyToken() ?? []),
        };
    }
}
