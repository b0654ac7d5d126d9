using Actors;

/// <summary>A feed. Its database is the directory in the setting <c>Totals</c>, with a file "TOTAL VERSION" for each cart.</summary>
public sealed class Totals(IConfiguration settings) : IStateFeedHandler
{
    private readonly string _table = Directory.CreateDirectory(settings["Totals"]!).FullName;

    public Task HandleAsync(StateBatch batch, CancellationToken cancellationToken)
    {
        foreach (var cart in batch.States)
        {
            var (row, draft) = (Path.Combine(_table, $"{cart.Id.Grain.Key}"), $"{_table}.{Guid.NewGuid()}");
            if (cart.IsDeleted)
            {
                File.Delete(row);
                continue;
            }
            // A kill must not leave half a row.
            File.WriteAllText(draft, $"{cart.Read<int>()} {batch.Version}");
            File.Move(draft, row, overwrite: true);
        }
        return Task.CompletedTask;
    }

    public Task RemoveOlderAsync(long version, CancellationToken cancellationToken)
    {
        foreach (var row in Directory.GetFiles(_table).Where(row => long.Parse(File.ReadAllText(row).Split(' ')[1]) < version))
            File.Delete(row);
        return Task.CompletedTask;
    }
}
