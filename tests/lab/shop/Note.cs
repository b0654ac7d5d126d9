namespace Shop;

public interface INote : IGrainWithStringKey
{
    Task<string> ReadAsync();

    Task WriteAsync(string text);

    Task ClearAsync();
}

public sealed class NoteState
{
    public string Text { get; set; } = "";
}

public sealed class Note : Grain<NoteState>, INote
{
    /// <summary>Asks the storage: the activation's memory would hide a lost write.</summary>
    public async Task<string> ReadAsync()
    {
        await ReadStateAsync();
        return State.Text;
    }

    public Task WriteAsync(string text)
    {
        State.Text = text;
        return WriteStateAsync();
    }

    public Task ClearAsync() => ClearStateAsync();
}

/// <summary>Writes as soon as the host lets it. Before a restore, such a write would make the cluster refuse the backup.</summary>
internal sealed class FirstWrite(IGrainFactory grains) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stoppingToken) =>
        await grains.GetGrain<INote>($"{Guid.NewGuid()}").WriteAsync("open").ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
}
