using Actors.Infrastructure;
using Actors.Operations;
using Actors.Protocol.Node.Identity;
using Actors.Server.Clustering.Hosting;
using Actors.Server.Node;
using Microsoft.Extensions.Options;
using Orleans.Configuration;

namespace Actors.Server.Problems;

/// <summary>Reports the fullest disk of a node's stores from 80 % on, counted as <c>df</c> does, or when the reserve is near. Also reports
/// a store on a file share.</summary>
internal sealed class DiskProblems(
    IOptions<WriteOnceClusteringOptions> options,
    IEnumerable<IBoundStore> stores,
    IOptions<SiloOptions> silo,
    DiskSpace? space = null,
    DiskReserve? reserve = null,
    FileSystemOf? fileSystem = null
) : IProblemSource
{
    public Task<IReadOnlyList<Finding>> FindProblemsAsync(CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<Finding>>(options.Value.Votes ? [.. new[] { FindFull(), FindShare() }.OfType<Finding>()] : []);

    private IEnumerable<string> Directories() =>
        stores.Select(store => store.Directory).OfType<string>().Append(options.Value.DataDirectory);

    private Finding? FindShare() =>
        Directories().Select(directory => NetworkDisk.ProblemOf(directory, fileSystem)).OfType<string>().FirstOrDefault() is { } problem
            ? new(
                ProblemNames.DiskOnNetwork,
                silo.Value.SiloName,
                problem,
                $"Stop the node, move its data directory to {NetworkDisk.Needed}, and start the node there. Move one node at a time."
            )
            : null;

    private Finding? FindFull()
    {
        var (directory, (used, free)) = Directories()
            .Select(directory => (directory, Space: (space ?? DiskReserve.SpaceAt)(directory)))
            .MaxBy(disk => disk.Space.Used / (disk.Space.Free + 1.0));
        var warning = reserve?.Warning;
        if (warning is null && (used == 0 || used < 4.0 * free))
            return null;
        return new(
            ProblemNames.DiskNearlyFull,
            silo.Value.SiloName,
            FormattableString.Invariant($"The disk of '{directory}' is {Math.Floor(100.0 * used / (used + free))} % full")
                + (warning is null ? $"; {Amounts.OfBytes(free)} are free. A node with a full disk does not vote." : $". {warning}"),
            warning is null
                ? "Give the node a larger disk, or delete other files there. Never delete files of the data directory."
                : DiskReserve.Remedy
        );
    }
}
