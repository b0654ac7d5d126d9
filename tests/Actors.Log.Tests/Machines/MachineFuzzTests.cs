using System.IO.Compression;
using System.Text;
using System.Text.Json;
using Actors.Log.KeyValues;
using Actors.Log.Locks;
using Actors.Log.Machines;

namespace Actors.Log.Tests;

/// <summary>Any caller can decide an entry of a machine's log, or a register of its snapshots, with any bytes.</summary>
public sealed class MachineFuzzTests
{
    private static readonly JsonSerializerOptions Json = JsonSerializerOptions.Web;

    /// <summary>What a machine throws ends that command, on all nodes alike. What it takes leaves a state that a snapshot can
    /// hold.</summary>
    [Fact]
    public void Commands_of_the_map() =>
        Fuzz.Check<FormatException>(
            bytes => Apply<KeyValueState, KeyValueCommand>(bytes, command => KeyValueState.Empty.Apply(command).State),
            256,
            Written(new KeyValueCommand("config/a", "value"u8.ToArray(), "text/plain", 17, Quota: new MachineQuota(1000, 10))),
            Written(new KeyValueCommand("a", null)),
            Written(new KeyValueCommand("ü\u0000", [], "application/json", IfAbsent: true))
        );

    /// <inheritdoc cref="Commands_of_the_map"/>
    [Fact]
    public void Commands_of_locks() =>
        Fuzz.Check<FormatException>(
            bytes => Apply<LockState, LockCommand>(bytes, command => LockState.Empty.Apply(command).State),
            256,
            Written(new LockCommand(LockAction.Acquire, "nightly", "me", Lease: TimeSpan.FromSeconds(30), Quota: MachineQuota.Default)),
            Written(new LockCommand(LockAction.Release, "nightly", "me", 17)),
            Written(new LockCommand(LockAction.Renew, "nightly", "me", long.MaxValue, TimeSpan.MaxValue))
        );

    /// <summary>A manifest that is none says nothing, so nothing is thrown at all. One that is believed names its chunks in
    /// order.</summary>
    [Fact]
    public void Manifests_of_snapshots() =>
        Fuzz.Check<FormatException>(
            bytes =>
            {
                if (
                    TolerantJson.TryRead<SnapshotManifest>(bytes, JsonSerializerOptions.Default, out var manifest)
                    && manifest?.IsSoundAt(1_000) == true
                )
                    Assert.True(SnapshotManifest.AreInOrder(manifest.Chunks, -1, 1_000));
            },
            256,
            JsonSerializer.SerializeToUtf8Bytes(new SnapshotManifest(64, "a1", "b2", [3, 4, 5], 2)),
            JsonSerializer.SerializeToUtf8Bytes(new SnapshotManifest(128, "", "", [], null, InList: true))
        );

    /// <summary>A body that is none is skipped, and none sets aside more than a snapshot may have, whatever it unpacks to.</summary>
    [Fact]
    public void Bodies_of_snapshots()
    {
        var full = KeyValueState.Empty;
        for (var i = 0; i < 20; i++)
            full = full.Apply(new KeyValueCommand($"key/{i}", new byte[i], "text/plain")).State;
        Fuzz.Check<FormatException>(
            Unpack,
            bytesPerByte: 256,
            bytesAlways: 256 * 1024,
            [
                Packed(Written(new SnapshotBody<KeyValueState, KeyValueResult>(full, []))),
                Packed(Encoding.UTF8.GetBytes($"{{\"state\":\"{new string('a', 10_000_000)}\"}}")),
                Packed("{\"state\":null}"u8),
            ]
        );

        static void Unpack(byte[] bytes)
        {
            try
            {
                using var packed = new MemoryStream(bytes);
                var body = SnapshotBody<KeyValueState, KeyValueResult>
                    .UnpackAsync(packed, bytesMax: 4_096, isNullable: false, Json, CancellationToken.None)
                    .GetAwaiter()
                    .GetResult();
                Assert.NotNull(body.State.Items);
            }
            catch (Exception exception) when (TolerantJson.IsUnreadable(exception) && exception is not Xunit.Sdk.XunitException) { }
        }
    }

    /// <summary>The count of allocated bytes does not show this: the reader of JSON takes its buffers from a pool.</summary>
    [Fact]
    public async Task A_body_is_not_unpacked_beyond_the_limit()
    {
        using var packed = new MemoryStream(Packed(Encoding.UTF8.GetBytes($"{{\"state\":\"{new string('a', 100_000)}\"}}")));
        var refused = await Assert.ThrowsAsync<InvalidDataException>(() =>
            SnapshotBody<string, string>.UnpackAsync(packed, bytesMax: 4_096, isNullable: false, Json, CancellationToken.None)
        );
        Assert.Contains("at most 4096 bytes", refused.Message, StringComparison.Ordinal);
    }

    /// <summary>With a small window: Brotli fills all of it before it gives out the first byte.</summary>
    private static byte[] Packed(ReadOnlySpan<byte> json)
    {
        var packed = new byte[BrotliEncoder.GetMaxCompressedLength(json.Length)];
        Assert.True(BrotliEncoder.TryCompress(json, packed, out var length, quality: 4, window: 16));
        return packed[..length];
    }

    private static byte[] Written<T>(T value) => JsonSerializer.SerializeToUtf8Bytes(value, Json);

    private static void Apply<TState, TCommand>(byte[] bytes, Func<TCommand, TState> apply)
    {
        if (!TolerantJson.TryRead<TCommand>(bytes, Json, out var command))
            return;
        TState state;
        try
        {
            state = apply(command!);
        }
        catch (Exception exception) when (TolerantJson.IsUnreadable(exception))
        {
            return;
        }
        var written = JsonSerializer.SerializeToUtf8Bytes(state, Json);
        Assert.Equal(written, JsonSerializer.SerializeToUtf8Bytes(JsonSerializer.Deserialize<TState>(written, Json), Json));
    }
}
