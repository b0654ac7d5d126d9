using Actors.Protocol.Node;

namespace Actors.Storage.RocksDb;

/// <summary>What the messages of refusals advise: one text for each cause.</summary>
internal static class StoreAdvice
{
    internal const string Damaged =
        "A damaged store never votes, because it may have forgotten promises. Stop the node, and move its data directory aside. "
        + "If no majority of the nodes is left, as in a cluster of one, restore a backup, or salvage that directory with 'actors recover'. "
        + "Otherwise start the node with an empty data directory, and rebuild the node from the others.";

    internal const string Missing =
        "Put back the files that are missing, as they were when the node stopped. If they are lost, the store is damaged. " + Damaged;

    internal const string Full = "Its disk is full: free space on it, or give it more, and touch nothing in the store. " + GoesOn;

    internal const string Own = "Give the directory that this node has used for its store, or an empty one if the node is new.";

    internal const string Rights = "Give the user that runs the node the right to read and write the store. " + GoesOn;

    internal const string ReadOnly =
        "The directory is read-only for this process. Under systemd with ProtectSystem, add the directory to ReadWritePaths of the unit. "
        + "In a container, mount a writable volume there. If the directory was writable before, look for disk errors in the system's log. "
        + GoesOn;

    internal const string Failing =
        "The disk fails: see the log of the operating system. If it does not recover, stop the "
        + "node and move the whole store, as it is, to another disk. If it works again: "
        + GoesOn;

    internal const string TooManyFiles = "Raise the limit of open files for the process (ulimit -n), and start it again.";

    internal const string TooLarge = "Raise the limit of the size of files for the process (ulimit -f), and start it again.";

    internal static string NoLibrary => $"The store is as it was. RocksDB itself does not load here. {Platform.Here.Advice}";

    internal const string Unknown = "Check the disk and the rights, and touch nothing in the store. " + GoesOn;

    private const string GoesOn = "A node that is running then goes on by itself; start one that is not.";

    private static readonly (string Sign, string Advice)[] Causes =
    [
        ("No such file or directory", Missing),
        ("does not exist", Missing),
        ("Corruption: ", Damaged),
        ("No space left on device", Full),
        ("not enough space", Full),
        ("Disk quota exceeded", Full),
        ("Read-only file system", ReadOnly),
        ("write protected", ReadOnly),
        ("Permission denied", Rights),
        ("Operation not permitted", Rights),
        ("is denied", Rights),
        ("Too many open files", TooManyFiles),
        ("File too large", TooLarge),
        ("Input/output error", Failing),
        ("I/O device error", Failing),
    ];

    /// <summary>Whether a failed read means that data is lost, rather than that the process lacks a right or a resource.</summary>
    internal static bool IsLoss(Exception failure) => For(failure) is Damaged or Missing or Failing;

    /// <summary>A failure of the store, whose message ends with one of these texts.</summary>
    internal static StoreException Failure(string finding, string advice, Exception? cause = null) =>
        new($"{finding} {advice}", cause) { IsDamage = advice is Damaged or Missing };

    /// <summary>What a node's status, which has only a text, says about a damaged store, without the advice.</summary>
    /// <returns>Null if the text reports no damage.</returns>
    internal static string? FindingOfDamage(string message) =>
        message.IndexOf(Damaged, StringComparison.Ordinal) is >= 0 and var at ? message[..at].TrimEnd() : null;

    /// <summary>Adds the command that rebuilds the node to a finding of damage.</summary>
    /// <returns>Null for any other failure.</returns>
    internal static StoreException? WithCommand(Exception? failure, string node) =>
        failure is StoreException { IsDamage: true }
            ? new($"{failure.Message} The command for that is: actors replace {node}", failure.InnerException)
            : null;

    /// <summary>The advice for a failure. The operating system and RocksDB tell the cause only in their messages.</summary>
    internal static string For(Exception failure)
    {
        if (failure is CorruptFileException or StoreException { IsDamage: true })
            return Damaged;
        if (failure is StoreException)
            return failure.InnerException is { } cause ? For(cause) : Unknown;
        // Its message names files that were not found, but none of them is of the store.
        if (failure is DllNotFoundException or BadImageFormatException)
            return NoLibrary;
        if (failure is FileNotFoundException)
            return Missing;
        foreach (var (sign, advice) in Causes)
            if (failure.Message.Contains(sign, StringComparison.OrdinalIgnoreCase))
                return advice;
        return Unknown;
    }
}

/// <summary>Damage that this library has found in a file, in the words of RocksDB.</summary>
internal sealed class CorruptFileException(string finding, Exception? inner = null) : IOException($"Corruption: {finding}", inner);
