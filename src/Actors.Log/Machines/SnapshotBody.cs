using System.IO.Compression;
using System.Text.Json;
using System.Text.Json.Serialization;
using Actors.Protocol.Log;

namespace Actors.Log.Machines;

/// <summary>The content of a snapshot.</summary>
/// <param name="Commands">The commands to recognise if they are repeated, in the order in which they are forgotten.</param>
/// <param name="Version">The version of the machine's rules; null if the log has never mentioned one.</param>
internal sealed record SnapshotBody<TState, TResult>(
    TState State,
    IReadOnlyList<RememberedCommand<TResult>> Commands,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] MachineVersion? Version = null
)
{
    /// <summary>Reads a snapshot, which another writer may have forged.</summary>
    /// <param name="packed">The compressed JSON.</param>
    /// <param name="bytesMax">The most bytes to unpack.</param>
    /// <param name="isNullable">Whether the state may be null.</param>
    /// <param name="json">The options with which it was written.</param>
    /// <exception cref="Exception">The bytes are no snapshot: see <see cref="TolerantJson.IsUnreadable"/>.</exception>
    public static async Task<SnapshotBody<TState, TResult>> UnpackAsync(
        Stream packed,
        long bytesMax,
        bool isNullable,
        JsonSerializerOptions json,
        CancellationToken cancellationToken
    )
    {
        await using var unpacked = new BrotliStream(packed, CompressionMode.Decompress);
        await using var body = new BoundedStream(unpacked, bytesMax);
        var snapshot = await JsonSerializer
            .DeserializeAsync<SnapshotBody<TState, TResult>>(body, json, cancellationToken)
            .ConfigureAwait(false);
        return snapshot?.Commands?.All(command => command is not null) == true && (snapshot.State is not null || isNullable)
            ? snapshot
            : throw new InvalidDataException("The snapshot has no state, or no list of commands.");
    }
}

/// <summary>A command that the machine recognises if it is repeated: see <see cref="Protocol.Log.RememberedEntry"/> and
/// <see cref="Protocol.Log.CommandOutcome{TResult}"/>.</summary>
internal sealed record RememberedCommand<TResult>(Guid Id, long First, long Last, TResult? Result, string? Error, long? Digest);
