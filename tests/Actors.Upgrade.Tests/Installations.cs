using System.Collections.Concurrent;

namespace Actors.Upgrade.Tests;

/// <summary>The stories with processes run one at a time. A load goes on until its story ends, so two stories at once would do more
/// work.</summary>
[CollectionDefinition(nameof(Installations))]
public sealed class InstallationsCollection : ICollectionFixture<Installations>;

/// <summary>What all stories share: the unpacked releases, and the processes whose silos have stopped. A new process spends most of a story
/// on loading and compiling code.</summary>
public sealed class Installations : IAsyncDisposable
{
    private readonly TempDirectory _directory = new();
    private readonly ConcurrentDictionary<Release, Lazy<Build>> _builds = new();
    private readonly ConcurrentDictionary<string, ConcurrentStack<NodeProcess>> _idle = new();

    internal Build Of(Release release) =>
        _builds.GetOrAdd(release, _ => new(() => Build.Unpack(release, Path.Combine(_directory.Path, release.Name)))).Value;

    /// <summary>An idle process of a build; null if there is none.</summary>
    internal NodeProcess? Take(Build build)
    {
        while (IdleOf(build.Path).TryPop(out var process))
            if (!process.Ended.IsCompleted)
                return process;
        return null;
    }

    internal void Keep(NodeProcess process) => IdleOf(process.Program).Push(process);

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(_idle.Values.SelectMany(idle => idle).Select(process => process.KillAsync()));
        _directory.Dispose();
    }

    private ConcurrentStack<NodeProcess> IdleOf(string program) => _idle.GetOrAdd(program, _ => new());
}
