using Actors.Bench.Systems;

namespace Actors.Bench.Storage;

/// <summary>Makes the syncs of a running server slower, by <c>slow-disk.c</c>. The syncs still take place.</summary>
internal sealed class SlowDisk
{
    private readonly string _library,
        _switch;

    private SlowDisk(string directory) => (_library, _switch) = (Path.Combine(directory, "slow-disk.so"), Path.Combine(directory, "slow"));

    /// <param name="directory">Where its files go.</param>
    /// <param name="cancellationToken">Gives up.</param>
    public static async Task<SlowDisk> BuildAsync(string directory, CancellationToken cancellationToken)
    {
        var disk = new SlowDisk(Directory.CreateDirectory(directory).FullName);
        string[] arguments = ["-shared", "-fPIC", "-o", disk._library, Path.Combine(AppContext.BaseDirectory, "Storage", "slow-disk.c")];
        await Tool.RunAsync("cc", arguments, "A C compiler", "apt-get install gcc libc6-dev", cancellationToken);
        return disk;
    }

    /// <summary>The same server on this disk.</summary>
    /// <param name="isNarrow">Whether the write-ahead log takes 1 MB a second. Otherwise each sync takes longer.</param>
    /// <param name="delay">How much longer; by default 20 ms.</param>
    public ServerSpec Under(ServerSpec server, bool isNarrow = false, TimeSpan? delay = null) =>
        server with
        {
            Program = "env",
            Arguments =
            [
                $"LD_PRELOAD={_library}",
                $"SLOW_WHILE={_switch}",
                isNarrow ? "SLOW_BY=bytes" : $"SLOW_BY={(int)(delay?.TotalMilliseconds ?? 20)}",
                server.Program,
                .. server.Arguments,
            ],
        };

    /// <summary>Is slow while something is measured.</summary>
    /// <returns>How many syncs it has delayed.</returns>
    /// <exception cref="BenchException">None, so the measurement means nothing.</exception>
    public async Task<long> SlowWhileAsync(Func<Task> measure)
    {
        await File.WriteAllBytesAsync(_switch, []);
        try
        {
            await measure();
            return new FileInfo(_switch).Length is > 0 and var syncs
                ? syncs
                : throw new BenchException($"{_library} has delayed no sync, so no disk was slow.");
        }
        finally
        {
            File.Delete(_switch);
        }
    }
}
