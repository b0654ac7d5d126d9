namespace Actors.Log.Machines;

/// <summary>The machine threw when it applied the command, as it does on every node. The state is unchanged.</summary>
[GenerateSerializer, Alias("actors.command-failed-exception")]
public sealed class CommandFailedException(string message) : Exception(message);

/// <summary>The id was used for another command. That command has been applied. This one has not, and never will be under this
/// id.</summary>
[GenerateSerializer, Alias("actors.id-reused-exception")]
public sealed class IdReusedException(string message) : Exception(message);

/// <summary>The change would grow a map, a lock service or a grain directory beyond its <see cref="MachineQuota"/>. It has
/// no effect on any node.</summary>
[GenerateSerializer, Alias("actors.quota-exceeded-exception")]
public sealed class QuotaExceededException : Exception
{
    /// <param name="machine">The name of the machine.</param>
    /// <param name="bytes">The bytes of its quota.</param>
    /// <param name="keys">The keys of its quota.</param>
    public QuotaExceededException(string machine, long bytes, int keys)
        : this(machine, bytes, $"{keys} keys", "Delete some data, then retry under a new id.") { }

    internal QuotaExceededException(string machine, long bytes, string keys, string remedy)
        : base($"State machine '{machine}' is full: its quota is {bytes} bytes and {keys}. Nothing was changed. {remedy}") { }
}

/// <summary>The machine got another state than the other nodes from the same commands, because it depends on more than its
/// arguments. It has stopped.</summary>
[GenerateSerializer, Alias("actors.state-diverged-exception")]
public sealed class StateDivergedException(string machine, long slot, string own, string decided)
    : Exception(
        $"State machine '{machine}' has stopped in this process, and continues in the others: it is not deterministic. Before slot "
            + $"{slot}, the state here has hash {own}, and the agreed state has {decided}. Apply must depend on nothing but the state "
            + "and the command: no clock, no randomness, no order of a hash table. Correct it, then start this process again."
    );

/// <summary>The call needs a later version of a machine's rules, and the machine does not follow it yet. Nothing was done.</summary>
/// <param name="machine">The name of the machine.</param>
/// <param name="version">The version that the call needs.</param>
[GenerateSerializer, Alias("actors.version-pending-exception")]
public sealed class VersionPendingException(string machine, int version)
    : Exception(
        $"State machine '{machine}' does not follow version {version} of its rules yet, which this call needs: a process of an earlier "
            + "release uses it, or did so a moment ago. Nothing was done. Upgrade all processes that use it, and retry a minute later."
    );

/// <summary>A machine follows a later version of its rules than this process knows. It has stopped in this process only.</summary>
/// <param name="machine">The name of the machine.</param>
/// <param name="version">The version that it follows.</param>
/// <param name="known">The latest version that this process knows.</param>
[GenerateSerializer, Alias("actors.version-unknown-exception")]
public sealed class VersionUnknownException(string machine, int version, int known)
    : Exception(
        $"State machine '{machine}' has stopped in this process, and continues in the others: it follows version {version} of its rules, "
            + $"and this process knows them up to version {known}. Install the later version of the application here."
    );
