using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;
using System.Runtime.CompilerServices;
using System.Runtime.Loader;

/// <summary>Runs before <c>Main</c> in the copies of <c>tests/precompile</c>. Loads an image of <c>tests/train</c>, in which the runtime
/// then finds generic methods that it would otherwise compile.</summary>
internal static class StartupHook
{
    public static void Initialize()
    {
        if (Environment.GetEnvironmentVariable("TRAINING_PROFILES") is { } profiles)
        {
            Profiler.Start(profiles);
            return;
        }
        var lists = Directory.GetFiles(Path.GetDirectoryName(typeof(StartupHook).Assembly.Location)!, "*.assemblies");
        // The image "all" precedes its subset "libraries".
        Array.Sort(lists, StringComparer.Ordinal);
        if (Array.Find(lists, Fits) is not { } list)
            return;
        var image = AssemblyLoadContext.Default.LoadFromAssemblyPath(Path.ChangeExtension(list, "dll"));
        // The runtime searches only modules that are active.
        RuntimeHelpers.RunModuleConstructor(image.ManifestModule.ModuleHandle);
    }

    /// <summary>An image inlines code of other assemblies. The runtime ends a process that loads another build of any of them.</summary>
    private static bool Fits(string list)
    {
        var files = new Dictionary<string, string>();
        foreach (var file in ((string)AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES")!).Split(Path.PathSeparator))
            files[Path.GetFileName(file)] = file;
        foreach (var line in File.ReadLines(list))
        {
            if (line.Split('\t') is not [var id, var path] || !files.TryGetValue(Path.GetFileName(path), out var file))
                continue;
            // The path of a framework's file has the version.
            var isSameFramework = file == path && !file.StartsWith(AppContext.BaseDirectory, StringComparison.Ordinal);
            if (!isSameFramework && ModuleIdOf(file) != Guid.Parse(id))
                return false;
        }
        return true;
    }

    private static Guid ModuleIdOf(string file)
    {
        using var reader = new PEReader(File.OpenRead(file));
        var metadata = reader.GetMetadataReader();
        return metadata.GetGuid(metadata.GetModuleDefinition().Mvid);
    }
}
