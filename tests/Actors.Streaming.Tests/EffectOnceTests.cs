namespace Actors.Streaming.Tests;

/// <summary>The recipe of docs/streams.md for an effect that happens once: <see cref="Total"/>.</summary>
[Collection<OnStreamCluster>]
public sealed class EffectOnceTests(StreamCluster cluster)
{
    /// <summary>Orleans repeats the whole batch, so its first event comes twice.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public Task Each_event_counts_once_whatever_happens_to_its_write() =>
        Task.WhenAll(
            Enum.GetValues<WriteFault>()
                .Select(async fault =>
                {
                    var stream = cluster.NewStream(StreamCluster.Brief, "payments");
                    var key = stream.StreamId.GetKeyAsString();
                    FailingStorage.Faults[key] = new([WriteFault.None, WriteFault.None, fault]);
                    await stream.OnNextAsync(1);
                    await stream.OnNextBatchAsync([10, 100]);
                    await Eventually.IsAsync($"the last event is stored after the fault {fault}", () =>
                        Task.FromResult(FailingStorage.Stored.GetValueOrDefault(key) is Sum { Index: 1 })
                    );
                    await stream.OnNextBatchAsync([0, 0, 1000]);
                    await Eventually.IsAsync("a later event is stored", () =>
                        Task.FromResult(FailingStorage.Stored[key] is Sum { Index: 2 })
                    );
                    Assert.Equal(1111, ((Sum)FailingStorage.Stored[key]).Euros);
                })
        );
}
