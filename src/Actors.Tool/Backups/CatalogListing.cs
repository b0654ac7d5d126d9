using Actors.Operations;
using Actors.Protocol.Node.Identity;

namespace Actors.Tool;

/// <summary>What <c>backup list</c> and <c>backup verify</c> say of a directory.</summary>
internal sealed class CatalogListing(BackupCatalog catalog, Dictionary<BackupMoment, int> states, TimeProvider time)
{
    private readonly BackupLine[] _lines = [.. catalog.Heads.DefaultIfEmpty().Select(head => new BackupLine(catalog, head?.Timeline))];

    private IEnumerable<(BackupMoment From, BackupMoment To)> Gaps => _lines.SelectMany(line => line.Gaps).Distinct();

    private string[] Warnings =>
        [
            .. catalog
                .Chains.Where(chain => chain.IsUnfinished)
                .Select(chain => $"The full backup in '{chain.Folder.Path}' is not finished."),
            .. catalog
                .Chains.SelectMany(chain => chain.Folder.Strangers)
                .Select(path => $"'{path}' is not part of a backup, and is ignored."),
            .. _lines.Select(line => line.ClockWarning).OfType<string>().Distinct(),
            .. RetentionFile.ReadKept(catalog),
        ];

    public static async Task<Answer> AnswerAsync(BackupCatalog catalog, bool eachMoment, TimeProvider time, CancellationToken token)
    {
        if (catalog is { Moments: [], Problems: [] })
            throw catalog.NoBackups();
        var listing = new CatalogListing(catalog, await StateCounts.ReadAsync(catalog, token), time);
        return new(catalog.Problems is [] ? ExitCode.Done : ExitCode.Lost, listing.ToJson(), terminal =>
        {
            listing.Print(terminal.Output, eachMoment);
            foreach (var line in listing.Warnings.Concat(catalog.Problems))
                terminal.Error.WriteLine(line);
        });
    }

    private object ToJson() =>
        new
        {
            Directory = catalog.Path,
            Moments = catalog.Moments.Select(moment => new
            {
                moment.Id,
                moment.TakenAt,
                File = moment.Path,
                moment.Bytes,
                Full = moment.Number == 0,
                moment.Link?.Reason,
                moment.Timeline?.Cluster,
                Timeline = moment.Timeline?.Id,
                TotalBytes = moment.Size,
                States = StatesOf(moment),
            }),
            Timelines = from end in catalog.Ends
            let timeline = end.Timeline
            select new
            {
                timeline.Id,
                timeline.Cluster,
                timeline.Parent,
                Branch = timeline.Branch is { } backup ? RestoreRecord.MomentOf(backup) : null,
                Drill = timeline.IsDrill,
                Last = end.Id,
            },
            Gaps = Gaps.Select(gap => new { From = gap.From.TakenAt, To = gap.To.TakenAt }),
            catalog.Problems,
            Warnings,
        };

    private void Print(TextWriter output, bool eachMoment)
    {
        if (catalog.Moments is [])
            return;
        if (eachMoment)
            new Columns("moment", "id", "timeline", ">states", ">total", ">size", "file").Write(output, catalog.Moments.Select(RowOf));
        else
            new Columns("from", "to", ">moments", ">full", ">increments", ">states", "timeline", "name").Write(
                output,
                catalog.Moments.Where(moment => moment.Number == 0).Select(ChainRowOf)
            );
        foreach (var (from, to) in Gaps)
            output.WriteLine($"Gap: no moment between {Moments.Show(from.TakenAt)} and {Moments.Show(to.TakenAt)}.");
        foreach (var end in catalog.Ends)
            output.WriteLine(catalog.Describe(end));
        var bytes = Amounts.OfBytes(catalog.Moments.Sum(moment => moment.Bytes));
        output.WriteLine(
            $"{Amounts.Of(catalog.Moments.Count, "moment")}, {bytes}. "
                + (
                    _lines is [{ Moments: [.., var latest] }]
                        ? $"The latest is {Moments.Show(latest.TakenAt, time)}."
                        : "The directory has several independent timelines: choose one with --timeline."
                )
        );
    }

    private int? StatesOf(BackupMoment moment) => states.TryGetValue(moment, out var count) ? count : null;

    private string[] RowOf(BackupMoment moment) =>
        [
            Moments.Show(moment.TakenAt, time),
            moment.Id,
            moment.Timeline?.Id ?? "",
            $"{StatesOf(moment):N0}",
            Amounts.OfBytes(moment.Size!.Value),
            Amounts.OfBytes(moment.Bytes),
            moment.Path,
        ];

    private string[] ChainRowOf(BackupMoment full)
    {
        var last = full.Chain?.Moments[^1] ?? full;
        return
        [
            Moments.Show(full.TakenAt),
            Moments.Show(last.TakenAt),
            $"{last.Number + 1:N0}",
            Amounts.OfBytes(full.Bytes),
            Amounts.OfBytes(last.Size!.Value - full.Bytes),
            $"{StatesOf(last):N0}",
            last.Timeline?.Id ?? "",
            full.Chain?.Folder.Name ?? Path.GetFileName(full.Path),
        ];
    }
}
