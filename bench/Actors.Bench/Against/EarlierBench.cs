using Actors.Bench.Systems;

namespace Actors.Bench.Against;

/// <summary>This program as an earlier commit has it.</summary>
internal static class EarlierBench
{
    private const string Project = "bench/Actors.Bench",
        Turns = $"{Project}/Against/{nameof(TurnWriter)}.cs";

    /// <summary>Builds it. Source and build are kept, so the next build is incremental.</summary>
    /// <param name="revision">Its commit or tag, or the name of a release.</param>
    /// <param name="directory">Where source and build go.</param>
    /// <param name="progress">Where to say what is being done.</param>
    /// <param name="cancellationToken">Gives up.</param>
    /// <returns>The path of the program.</returns>
    public static Task<string> BuildAsync(string revision, string directory, Progress progress, CancellationToken cancellationToken) =>
        BuildAsync(Project, revision, directory, progress, cancellationToken);

    /// <summary>Builds only the command <c>actors</c>, which a <see cref="KeptRelease"/> lacks.</summary>
    public static Task<string> BuildToolAsync(string revision, string directory, Progress progress, CancellationToken cancellationToken) =>
        BuildAsync("src/Actors.Tool", revision, directory, progress, cancellationToken);

    private static async Task<string> BuildAsync(
        string project,
        string revision,
        string directory,
        Progress progress,
        CancellationToken cancellationToken
    )
    {
        var repository = BenchOptions.Repository;
        // A clone may have no tags.
        var released = Path.Combine(KeptRelease.DirectoryOf(revision), "commit");
        var name = File.Exists(released) ? (await File.ReadAllTextAsync(released, cancellationToken)).Trim() : revision;
        var commit = (await GitAsync(["-C", repository, "rev-parse", "--verify", $"{name}^{{commit}}"], cancellationToken)).Trim();
        var source = Path.Combine(directory, commit);
        if (!Directory.Exists(source))
            await GitAsync(["clone", "--quiet", "--shared", "--no-checkout", repository, source], cancellationToken);
        await GitAsync(["-C", source, "checkout", "--quiet", "--detach", commit], cancellationToken);
        Directory.CreateDirectory(Path.GetDirectoryName(Path.Combine(source, Turns))!);
        File.Copy(Path.Combine(repository, Turns), Path.Combine(source, Turns), overwrite: true);
        progress.Say($"{revision}: building");
        await Tool.RunAsync(
            "dotnet",
            ["build", Path.Combine(source, project), "-c", "Release", "-v", "quiet", "--nologo", "-p:RunAnalyzers=false"],
            "The .NET SDK",
            "see global.json",
            cancellationToken
        );
        return Path.Combine(source, project, $"bin/Release/net10.0/{Path.GetFileName(project)}.dll");
    }

    private static Task<string> GitAsync(string[] arguments, CancellationToken cancellationToken) =>
        Tool.RunAsync("git", arguments, "git", "apt-get install git", cancellationToken);
}
