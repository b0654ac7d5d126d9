using Actors.Bench.Results;
using Actors.Bench.Storage;
using static System.FormattableString;

namespace Actors.Bench.Backups;

/// <summary>Measures continuous backups in two clusters, one after the other. The first has a tenth of the states.</summary>
/// <param name="states">How many states the second has.</param>
/// <param name="parts">What to measure.</param>
/// <param name="settings">How often, for how long, and where the data goes.</param>
/// <param name="progress">Where to say what is being done.</param>
internal sealed class ChainRun(int states, ChainPart[] parts, BenchSettings settings, Progress progress)
{
    /// <summary>What counts as the same in both clusters.</summary>
    private const double Level = 1.2;

    private static readonly SiloCluster s_silos = SiloRun.Silos with { Sweeps = false };

    private readonly List<Ratio> _figures = [];

    private int Tenth => (states + 9) / 10;

    /// <summary>Those of a day; fewer in a small trial.</summary>
    private int Increments => Math.Min(1440, Tenth);

    public async Task<Ratios> RunAsync(CancellationToken cancellationToken)
    {
        var small = await MeasureAsync(Tenth, [.. parts.Except([ChainPart.Fold])], cancellationToken);
        var large = await MeasureAsync(states, [.. parts.Except([ChainPart.Writes, ChainPart.Revert])], cancellationToken);
        var (all, fewer) = (Invariant($"{states:N0} states"), Invariant($"{Tenth:N0} states"));
        if (parts.Contains(ChainPart.Increment))
            _figures.AddRange(
                new(
                    Invariant($"increment of {FollowedCluster.Changes:N0} changes in {all}, ms"),
                    large.Increment.Ms,
                    fewer,
                    small.Increment.Ms,
                    Level
                ),
                new("size of the increment, KiB", large.Increment.KiB, fewer, small.Increment.KiB, Level)
            );
        if (parts.Contains(ChainPart.Full))
            _figures.AddRange(
                new($"memory of the tool in a backup of {all}, MiB", large.Backup.MiB, fewer, small.Backup.MiB, Level),
                new("memory of the tool in the restore, MiB", large.Restore.MiB, fewer, small.Restore.MiB, Level)
            );
        if (parts.Contains(ChainPart.Fold))
            _figures.Add(
                new(
                    Invariant($"restore with {Increments:N0} increments, s"),
                    large.FoldSeconds,
                    "a single file",
                    large.Restore.Seconds,
                    1.5
                )
            );
        foreach (var place in (string[])["silos", "single", "chain"])
            settings.EmptyPlace(place);
        return new(_figures);
    }

    private async Task<Costs> MeasureAsync(int count, ChainPart[] wanted, CancellationToken cancellationToken)
    {
        var costs = new Costs();
        if (wanted is [])
            return costs;
        var (chain, single) = (
            settings.EmptyPlace("chain"),
            Path.Combine(Directory.CreateDirectory(settings.EmptyPlace("single")).FullName, "backup")
        );
        var restores = wanted.Contains(ChainPart.Full) || wanted.Contains(ChainPart.Fold);
        await using (var running = await s_silos.StartAsync(await FillAsync(count, cancellationToken), cancellationToken))
        {
            var cluster = new FollowedCluster(running, count, settings, progress);
            if (wanted.Contains(ChainPart.Increment) || wanted.Contains(ChainPart.Fold))
            {
                await using var follower = new SteppedFollower(chain, cancellationToken);
                await follower.BeginAsync();
                if (wanted.Contains(ChainPart.Increment))
                    costs.Increment = await cluster.MeasureIncrementAsync(follower);
                if (wanted.Contains(ChainPart.Fold))
                    await cluster.ExtendAsync(follower, Increments);
                await follower.EndAsync();
            }
            if (restores)
                costs.Backup = await ToolAsync(["backup", single, "--rate", "none"], cancellationToken);
            if (wanted.Contains(ChainPart.Writes))
                _figures.AddRange(await cluster.MeasureWritesAsync(cancellationToken));
            if (wanted.Contains(ChainPart.Revert))
                _figures.AddRange(await cluster.MeasureRevertAsync(cancellationToken));
        }
        if (restores)
            costs.Restore = await RestoreAsync(single, cancellationToken);
        if (wanted.Contains(ChainPart.Fold))
            costs.FoldSeconds = (await RestoreAsync(chain, cancellationToken)).Seconds;
        return costs;
    }

    /// <returns>The directory of the stores.</returns>
    private async Task<string> FillAsync(int count, CancellationToken cancellationToken)
    {
        var directory = settings.EmptyPlace("silos");
        await s_silos.FillAsync(directory, new LargeStates(count), cancellationToken);
        progress.Say($"{count:N0} states written to each store");
        return directory;
    }

    private async Task<(double Seconds, double MiB)> RestoreAsync(string backup, CancellationToken cancellationToken)
    {
        await using var running = await s_silos.StartAsync(settings.EmptyPlace("silos"), cancellationToken);
        await SiloCluster.AwaitFormatAsync(cancellationToken);
        return await ToolAsync(["restore", backup], cancellationToken);
    }

    private async Task<(double Seconds, double MiB)> ToolAsync(string[] arguments, CancellationToken cancellationToken)
    {
        var used = await SiloCluster.ToolAsync(arguments, cancellationToken);
        progress.Say($"{arguments[0]}: {used.Seconds:0.0} s, {used.MiB:0} MiB");
        return used;
    }

    /// <summary>What is compared between the clusters. What was not measured is 0.</summary>
    private sealed class Costs
    {
        public (double Ms, double KiB) Increment { get; set; }

        public (double Seconds, double MiB) Backup { get; set; }

        public (double Seconds, double MiB) Restore { get; set; }

        public double FoldSeconds { get; set; }
    }
}
