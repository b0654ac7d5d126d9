using System.ComponentModel;
using System.Text.Json.Serialization;
using Actors.Log.Locks.Leases;

namespace Actors.Server.Http;

/// <summary>A lock that is held.</summary>
internal sealed record LockModel(
    string Name,
    string Owner,
    [property: Description("The fencing token: greater than that of every earlier grant.")] long Token,
    [property: Description("The end of the lease, for people only. A holder measures its lease from the moment before it asked.")]
        DateTimeOffset ExpiresAt,
    [property: Description("Whether the owner had the lock already. If the caller has not asked before, another one uses the same owner.")]
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        bool? Renewed = null
)
{
    public static LockModel Of(string name, LockGrant grant) => new(name, grant.Owner, grant.Token, grant.ExpiresAt);

    /// <summary>The lock that a call has got.</summary>
    public static LockModel Of(string name, LockResult held) => Of(name, held.Grant!) with { Renewed = held.Renewed };
}

/// <summary>Takes a lock.</summary>
internal sealed record AcquireRequest(
    [property: Description("1 to 256 characters, unique to a process. Two callers that use one name both get the lock.")] string? Owner,
    [property: Description("Length of the lease: 0.1 to 86400; 30 if absent.")] double? LeaseSeconds
);

/// <summary>Holds a lock for longer.</summary>
internal sealed record RenewRequest(
    [property: Description("The token of the grant.")] long? Token,
    [property: Description("Length of the lease from now on: 0.1 to 86400; 30 if absent.")] double? LeaseSeconds
);

/// <summary>Gives a lock back.</summary>
internal sealed record ReleaseRequest([property: Description("The token of the grant.")] long? Token);
