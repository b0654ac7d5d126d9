using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Serialization;

namespace Actors.Streaming.Tests;

/// <summary>What queues write into their logs: clusters hold it, so it never changes.</summary>
public sealed class StoredEventTests
{
    private const string Entry = "AQVzcGFjZQNrZXkCDiABA0EFYnlIBQdBZGHgIAAFCQMdSAULc2V2ZW7g",
        Failure = "ARAzIhEAVUR3ZoiZqrvM3e7/gKDxwrE0BQEFc3BhY2UDa2V5Ag4gAQNBBWJ5SAUHQWRh4CAABQkDHUgFC3NldmVu4A==",
        End = "Agk=",
        Mark = """{"At":"1970-01-01T00:00:00+00:00","Position":3,"Bytes":4}""",
        Progress = $$"""{"Agent":"00000000-0000-0000-0000-000000000000","Delivered":1,"Kept":2,"Marks":[{{Mark}}]}""";

    private static readonly Serializer Serializer = new ServiceCollection()
        .AddSerializer()
        .BuildServiceProvider()
        .GetRequiredService<Serializer>();

    [Fact]
    public void Events_are_written_as_ever()
    {
        var entry = EventBatch.Encode(Serializer, StreamId.Create("space", "key"), [7, "seven"], new() { ["by"] = "Ada" });
        var written = Convert.ToBase64String(entry.Span);
        Assert.True(Entry == written, written);
        var events = EventBatch.Decode(Serializer, entry, 5)!;
        Assert.Equal([7, "seven"], events.GetEvents<object>().Select(each => each.Item1));
        Assert.Equal(entry.ToArray(), events.Encode().ToArray());
    }

    [Fact]
    public void Failures_are_written_as_ever()
    {
        var (subscription, at) = (
            new Guid("00112233-4455-6677-8899-aabbccddeeff"),
            DateTimeOffset.FromUnixTimeMilliseconds(1_800_000_000_000)
        );
        var entry = FailureEntry.Encode(subscription, at, EventBatch.Decode(Serializer, Convert.FromBase64String(Entry), 5)!);
        var written = Convert.ToBase64String(entry.Span);
        Assert.True(Failure == written, written);
        var failure = FailureEntry.Decode(Serializer, entry, 9)!.Value.Failure!;
        Assert.Equal((9, subscription, at), (failure.Id, failure.Subscription, failure.At));
        Assert.Equal([7, "seven"], failure.GetEvents<object>().Select(each => each.Event));
        Assert.Equal(5, failure.GetEvents<object>().First().Token.SequenceNumber);
        Assert.Equal(End, Convert.ToBase64String(FailureEntry.EncodeEnd(9).Span));
        Assert.Equal(9, FailureEntry.Decode(Serializer, Convert.FromBase64String(End), 10)!.Value.Over);
    }

    [Fact]
    public void Replays_and_last_events_are_written_as_ever()
    {
        const string Replays = "057370616365036B65791033221100554477668899AABBCCDDEEFF05",
            Last = "010209ACBFDAF0070401";
        var stream = StreamId.Create("space", "key");
        List<Lag> lags = [new(stream, new Guid("00112233-4455-6677-8899-aabbccddeeff"), 5)];
        Assert.Equal(Replays, Convert.ToHexString(Lag.Encode(lags, out _)!));
        var last = new LastEvents(2);
        last.Add(EventBatch.Decode(Serializer, Convert.FromBase64String(Entry), 5)!);
        last.AdvanceTo(9);
        Assert.Equal(Last, Convert.ToHexString(last.Encode()));
    }

    [Fact]
    public void Progress_is_written_as_ever()
    {
        var progress = new QueueProgress(Guid.Empty, 1, 2, [new ProgressMark(DateTimeOffset.UnixEpoch, 3, 4)]);
        Assert.Equal(Progress, JsonSerializer.Serialize(progress));
        Assert.Equal(progress.Marks, JsonSerializer.Deserialize<QueueProgress>(Progress)!.Marks);
    }
}
