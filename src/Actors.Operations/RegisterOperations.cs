namespace Actors.Operations;

/// <summary>Registers, and the logs, locks and leaders on top of them. Values travel as in the HTTP API.</summary>
internal static class RegisterOperations
{
    public static readonly Operation<Named, AcceptorsStatus> Inspect = new("GET registers/{*name}/acceptors");
    public static readonly Operation<Named, byte[]> Read = new("GET registers/{*name}");

    public static readonly Operation<Named, byte[]> Propose = new("PUT registers/{*name}")
    {
        Role = OperationRole.Editor,
        Subject = key => $"propose register '{key.Name}'",
        IsRetrySafe = true,
    };

    /// <summary>The answer has a line of JSON for each slot.</summary>
    public static readonly Operation<Slots, Nothing> ReadLog = new("GET logs/{*name}");

    public static readonly Operation<ServiceLock, LockStatus?> FindLock = new("GET locks/{*name}")
    {
        Title = "The lock is free",
        IfNull = asked => Refusal.NotFound($"Lock '{asked.Name}' has no holder.", "lock-free"),
    };

    public static readonly Operation<Named, LeaderStatus?> FindLeader = new("GET leaders/{*name}")
    {
        Title = "No node leads",
        IfNull = singleton => Refusal.NotFound($"No node leads '{singleton.Name}' at present.", "lock-free"),
    };

    /// <summary>A negative <paramref name="From"/> counts from the end. With <paramref name="Follow"/>, the answer never ends.</summary>
    public sealed record Slots(string Name, long From = 0, bool Follow = false);

    public sealed record ServiceLock(string Name, string? Service = null);
}
