using System.Security.Cryptography;
using System.Text;
using Actors.Protocol.Node;

namespace Actors.Server.Hosting;

/// <summary>Remembers where the node of <c>UseWriteOnceLocalhost</c> has its data. A relative path begins at the current directory, so a
/// start elsewhere would serve an empty cluster, and no other node is there to notice.</summary>
/// <param name="notes">A directory that depends neither on the current directory, nor on the folder of the program's version.</param>
internal sealed class LocalDirectory(string notes)
{
    /// <summary>Null if the user has no home.</summary>
    public static LocalDirectory? OfUser() =>
        Environment.GetFolderPath(Environment.SpecialFolder.LocalApplicationData, Environment.SpecialFolderOption.DoNotVerify)
            is { Length: > 0 } own
            ? new(Path.Combine(own, "actors", "directories"))
            : null;

    /// <summary>Notes the node's directory for the next start. Without access to the notes, the node starts unchecked.</summary>
    /// <exception cref="StoreException">The directory is missing, and the one of the last start still has its store.</exception>
    public void Claim(string application, WriteOnceNodeOptions node)
    {
        var path = Path.GetFullPath(node.DataDirectory);
        var key = SHA256.HashData(Encoding.UTF8.GetBytes($"{application}\n{node.Nodes[node.Node]}\n{node.DataDirectory}"));
        var note = Path.Combine(notes, Convert.ToHexStringLower(key, 0, 16));
        var last = Read(note);
        if (last == path)
            return;
        if (last is not null && !node.Restore && !Directory.Exists(path) && Directory.Exists(NodeDirectory.RegistersOf(last)))
            throw new StoreException(
                $"'{application}' has its data in '{last}'. This process was started in another directory, and would serve an empty "
                    + $"cluster from '{path}'. Start it in the same directory as before, or set Orleans:Clustering:DataDirectory to the "
                    + $"full path of the data. To begin with an empty cluster, create the directory '{path}'."
            );
        Write(note, path);
    }

    private static string? Read(string note)
    {
        try
        {
            return File.Exists(note) && File.ReadAllText(note) is { Length: > 0 } path ? path : null;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    private void Write(string note, string path)
    {
        try
        {
            Directory.CreateDirectory(notes);
            File.WriteAllText(note, path);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            // The home of a service may be missing or read-only.
        }
    }
}
