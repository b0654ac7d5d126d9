using Actors.Operations;

namespace Actors.Tool;

/// <summary>Answers from a backup, which it reads from its begin for each question.</summary>
internal sealed class BackupReader : IStoredData, IAsyncDisposable
{
    private static readonly TimeSpan TellInterval = TimeSpan.FromSeconds(1);

    private readonly IBackup _backup;
    private readonly ITimer _timer;
    private IBackupPages? _file;
    private BackupData? _data;

    /// <param name="tell">Gets how far the backup is read.</param>
    public BackupReader(IBackup backup, Action<string> tell, TimeProvider time)
    {
        _backup = backup;
        var total = backup.Size is { } size ? $" of {Amounts.OfBytes(size)}" : "";
        _timer = time.CreateTimer(
            _ => tell($"The backup is read: {Amounts.OfBytes(_file?.Bytes ?? 0)}{total}."),
            null,
            TellInterval,
            TellInterval
        );
    }

    /// <summary>Whether it answers only one question.</summary>
    public bool IsPipe => _backup.Size is null;

    public async Task<StatePage> ListStatesAsync(StateQuery query, string? after, int limit, bool withBytes, CancellationToken token) =>
        await (after is not null && _data is not null ? _data : await BeginAsync(token)).ListStatesAsync(
            query,
            after,
            limit,
            withBytes,
            token
        );

    public async Task<Usage> GetUsageAsync(bool recount, CancellationToken token) =>
        await (await BeginAsync(token)).GetUsageAsync(recount, token);

    public ValueTask DisposeAsync()
    {
        _file?.Dispose();
        return _timer.DisposeAsync();
    }

    private async Task<BackupData> BeginAsync(CancellationToken cancellationToken)
    {
        _file?.Dispose();
        _file = await _backup.OpenAsync(cancellationToken);
        return _data = new BackupData(_file);
    }
}
