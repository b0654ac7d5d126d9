namespace Actors.Bench.Systems;

/// <summary>Limits the memory of servers, with the file cache that they fill, as a container does. Each gets a control group of its
/// own.</summary>
/// <param name="bytes">The limit of each.</param>
internal sealed class MemoryLimit(long bytes) : IDisposable
{
    private const string Root = "/sys/fs/cgroup";

    private readonly HashSet<string> _groups = [];

    /// <summary>Drops the files of a directory from the file cache. What this program has written there counts against no limit.</summary>
    public static async Task EvictAsync(string directory, CancellationToken cancellationToken)
    {
        await Tool.RunAsync("sync", ["--file-system", directory], "sync", "apt-get install coreutils", cancellationToken);
        string[] evict = ["dd", "if={}", "iflag=nocache", "count=0", "status=none"];
        await Tool.RunAsync(
            "find",
            [directory, "-type", "f", "-exec", .. evict, ";"],
            "find",
            "apt-get install findutils",
            cancellationToken
        );
    }

    /// <summary>The same server within the limit.</summary>
    /// <exception cref="BenchException">This program may not make control groups.</exception>
    public ServerSpec Around(ServerSpec server)
    {
        // Version 1 has a hierarchy for memory. In version 2, a group with processes can have no limited groups below it.
        var own = File.ReadLines("/proc/self/cgroup").Select(line => line.Split(':', 3)).FirstOrDefault(line => line[1] == "memory");
        var (parent, limit) = own is null ? (Root, "memory.max") : ($"{Root}/memory{own[2]}", "memory.limit_in_bytes");
        var group = Path.Combine(parent, $"actors-bench-{server.Ports[0]}");
        try
        {
            _groups.Add(Directory.CreateDirectory(group).FullName);
            File.WriteAllText(Path.Combine(group, limit), $"{bytes}");
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw new BenchException($"A limit of memory needs root, and a control group at {group}. {exception.Message}", exception);
        }
        string[] enter = ["-c", "echo $$ > \"$0/cgroup.procs\" && exec \"$@\"", group];
        return server with { Program = "/bin/sh", Arguments = [.. enter, server.Program, .. server.Arguments] };
    }

    /// <summary>Call it when the servers have ended.</summary>
    public void Dispose()
    {
        foreach (var group in _groups)
            Directory.Delete(group);
    }
}
