using Actors.Operations;
using Actors.Protocol.Node;
using Actors.Server.Node;
using Actors.Storage.RocksDb;

namespace Actors.Server.Hosting;

/// <summary>The directory with the stores of a node. Each store records the node and the cluster that it was made for.</summary>
internal static class NodeDirectory
{
    private const string Registers = "registers",
        Cluster = "cluster";

    /// <summary>The directory of a node's registers.</summary>
    public static string RegistersOf(string directory) => Path.Combine(directory, Registers);

    /// <summary>The directory of the registers of its clustering.</summary>
    public static string ClusterOf(string directory) => Path.Combine(directory, Cluster);

    /// <summary>Refuses a new store on a file share. A store that is already there opens, so that an upgrade stops no node.</summary>
    /// <exception cref="StoreException">The directory has no store, and is on a network file system.</exception>
    public static void RequireOwnDisk(string directory, FileSystemOf? fileSystem)
    {
        if (!Directory.Exists(RegistersOf(directory)) && NetworkDisk.ProblemOf(Path.GetFullPath(directory), fileSystem) is { } problem)
            throw new StoreException(
                $"{problem} Give the node {NetworkDisk.Needed}. If this platform has only file shares, run the nodes elsewhere, and "
                    + "this application as their guest, with Votes = false."
            );
    }

    /// <summary>Keeps git from committing the stores, and so from putting an older copy back with a checkout.</summary>
    public static void HideFromGit(string directory)
    {
        var file = Path.Combine(directory, ".gitignore");
        try
        {
            if (!File.Exists(file))
                File.WriteAllText(file, "*\n");
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            // The store reports a disk that fails.
        }
    }

    private static string StoreIn(string path) =>
        string.Join(
            ", ",
            Directory
                .EnumerateFileSystemEntries(path)
                .Select(entry => Path.GetFileName(entry))
                .Where(StoreDirectory.Owns)
                .Order(StringComparer.Ordinal)
                .Select(name => $"'{name}'")
        );

    /// <summary>Creates the directory if it is missing, and checks that it belongs to a node.</summary>
    /// <exception cref="StoreException">The directory contains something else, has moved, or is not accessible.</exception>
    public static void Require(string directory)
    {
        var path = Path.GetFullPath(directory);
        try
        {
            PrivateDirectory.Create(path);
            if (File.Exists(StoppedNode.MarkOf(path)))
                throw new StoreException(
                    $"The data in '{path}' has moved to another cluster, which would never get this node's writes. Give this process the "
                        + "settings of that cluster. To begin with an empty node, move the directory aside. If the move was only a "
                        + $"trial, delete '{StoppedNode.MarkOf(path)}'."
                );
            if (Directory.Exists(RegistersOf(path)))
                return;
            if (StoreDirectory.HasDatabase(path))
                throw new StoreException(
                    $"'{path}' is itself a store. With UseWriteOnce, a node keeps its stores in directories below it. "
                        + $"If AddWriteOnce used this store, move its parts ({StoreIn(path)}) to '{RegistersOf(path)}'. "
                        + $"If UseWriteOnceClustering used it, move them to '{ClusterOf(path)}'. "
                        + "Do not delete the store: it has what this node has promised."
                );
            if (Directory.Exists(ClusterOf(path)))
                throw new StoreException(
                    $"'{path}' holds a node's 'cluster' but not its 'registers': the store of its "
                        + "registers is missing. Put it back as it was when the node stopped: it has "
                        + "what the node has promised. To reset a cluster of one node, delete the whole directory."
                );
            FileSystemInfo[] others = [.. Leftovers.AllBut(path, Registers, Cluster)];
            if (others.Length > 0)
                throw new StoreException(
                    $"'{path}' is not the data directory of a node: it holds '{others[0].Name}' but no registers. "
                        + (
                            others.FirstOrDefault(child => Directory.Exists(RegistersOf(child.FullName))) is { } node
                                ? $"'{node.FullName}' is one: give that directory if it belongs to this node."
                                : "Give the directory that this node has used, or an empty one if the node is new."
                        )
                );
        }
        catch (UnauthorizedAccessException exception)
        {
            throw new StoreException(
                $"The data at '{path}' is not accessible: {exception.Message} Give "
                    + "the user that runs the node the right to read and write it.",
                exception
            );
        }
        catch (IOException exception)
        {
            throw new StoreException(
                $"The data at '{path}' is not accessible: {exception.Message} Check that its disk is there, is writable and has space.",
                exception
            );
        }
    }
}
