using Actors.Protocol.Node;

namespace Actors.Operations;

/// <summary>What a backup has up to here.</summary>
/// <param name="File">The backup.</param>
/// <param name="After">The key up to which it reaches; null before the first page, and after the last.</param>
/// <param name="Registers">The registers in it.</param>
/// <param name="IsWhole">Whether its last page is there.</param>
internal sealed record Written(BackupFile File, string? After = null, long Registers = 0, bool IsWhole = false)
{
    public BackupSummary Summary => BackupSummary.Of(File, Registers);

    /// <summary>The same with the next page.</summary>
    public Written And(StorePage page) => new(File, page.Upto?.Value, Registers + page.Registers.Count, page.Upto is null);

    public BackupProgress Progress(long? total, string? waitsFor = null) =>
        new()
        {
            Registers = Registers,
            Total = total,
            Bytes = File.Bytes,
            WaitsFor = waitsFor,
        };
}
