using System.Text;
using System.Text.Json;
using Actors.Log.KeyValues;
using Actors.Log.Locks;
using Actors.Log.Machines;
using Actors.Protocol.Log;

namespace Actors.Log.Tests;

/// <summary>What maps and locks write into their logs and snapshots: clusters hold it, so it never changes.</summary>
public sealed class GoldenTests
{
    private const string Quota = "\"quota\":{\"bytes\":67108864,\"keys\":100000}",
        Old = "\"over\":null,\"at\":null,\"outwaited\":null",
        Known = "\"id\":\"00000000-0000-0000-0000-000000000000\",\"first\":1,\"last\":2";

    private readonly MemoryRegisters _registers = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Changes_of_a_map_are_written_as_ever()
    {
        await using var map = new KeyValueMap(_registers);
        await map.SetAsync("a", [1], "text/plain", cancellationToken: Token);
        await map.TryAddAsync("a", [2], cancellationToken: Token);
        await map.TryUpdateAsync("a", [3], 1, cancellationToken: Token);
        await map.RemoveAsync("a", 2, cancellationToken: Token);
        await map.RemoveAsync("a", cancellationToken: Token);
        Assert.Equal(
            [
                $$"""{"key":"a","value":"AQ==","contentType":"text/plain","ifVersion":null,"ifAbsent":false,{{Quota}}}""",
                $$"""{"key":"a","value":"Ag==","contentType":"","ifVersion":null,"ifAbsent":true,{{Quota}}}""",
                $$"""{"key":"a","value":"Aw==","contentType":"","ifVersion":1,"ifAbsent":false,{{Quota}}}""",
                $$"""{"key":"a","value":null,"contentType":"","ifVersion":2,"ifAbsent":false,{{Quota}}}""",
                $$"""{"key":"a","value":null,"contentType":"","ifVersion":null,"ifAbsent":false,{{Quota}}}""",
            ],
            Commands()
        );
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task What_the_second_rules_of_a_map_add_is_written_as_ever()
    {
        await using var map = new KeyValueMap(_registers, options: Maps.Options);
        await map.TransactAsync(
            change =>
                change
                    .If("a", 1)
                    .IfAbsent("b")
                    .IfPresent("a")
                    .Set("b", [2], "a/b", TimeSpan.FromSeconds(30))
                    .Remove("c")
                    .Else(other => other.Set("d", [3])),
            cancellationToken: Token
        );
        // Last, so that the expiry cannot overtake another command.
        await map.SetAsync("a", [1], TimeSpan.FromSeconds(1), cancellationToken: Token);
        await Eventually.IsAsync("the item has expired", async () => await map.GetAsync("a", Token) is null);
        const string Single = "\"value\":null,\"contentType\":\"\",\"ifVersion\":null,\"ifAbsent\":false";
        Assert.Equal(
            [
                $$$"""{"key":"",{{{Single}}},{{{Quota}}},"choice":{"if":[{"key":"a","version":1},{"key":"b","version":0},"""
                    + """{"key":"a","version":null}],"then":[{"key":"b","value":"Ag==","contentType":"a/b","expiresAfter":"00:00:30"},"""
                    + """{"key":"c"}],"else":[{"key":"d","value":"Aw=="}]}}""",
                $$"""{"key":"a","value":"AQ==","contentType":"","ifVersion":null,"ifAbsent":false,{{Quota}},"expiresAfter":"00:00:01"}""",
                $$$"""{"key":"",{{{Single}}},"quota":null,"expired":{"a":2}}""",
            ],
            Commands()
        );
        var (state, result) = new KeyValueState(4, [])
            .Upgraded()
            .Apply(new KeyValueCommand("a", [1]) { ExpiresAfter = TimeSpan.FromSeconds(1) }, rules: 2);
        Assert.Equal(
            """{"version":6,"items":{"a":{"value":"AQ==","contentType":"","version":6,"expiresAfter":"00:00:01"}},"since":5}""",
            Json(state)
        );
        Assert.Equal("""{"done":true,"version":6,"existed":false,"overQuota":false}""", Json(result));
    }

    [Fact]
    public async Task Changes_of_locks_are_written_as_ever()
    {
        await using var locks = new LockService(_registers);
        await locks.Leases.AcquireAsync("lock", "anna", TimeSpan.FromSeconds(30), Token);
        await locks.Leases.RenewAsync("lock", 1, TimeSpan.FromSeconds(30), Token);
        await locks.Leases.ReleaseAsync("lock", 1, Token);
        Assert.Equal(
            [
                $$"""{"action":0,"name":"lock","owner":"anna","token":0,"lease":"00:00:30",{{Old}},{{Quota}}}""",
                $$"""{"action":1,"name":"lock","owner":"","token":1,"lease":"00:00:30",{{Old}},"quota":null}""",
                $$"""{"action":2,"name":"lock","owner":"","token":1,"lease":"00:00:00",{{Old}},"quota":null}""",
            ],
            Commands()
        );
    }

    [Fact]
    public void Snapshots_of_a_map_are_written_as_ever()
    {
        var (state, result) = KeyValueState.Empty.Apply(new KeyValueCommand("a", [1], "text/plain"));
        Assert.Equal(
            """{"state":{"version":1,"items":{"a":{"value":"AQ==","contentType":"text/plain","version":1}}},"commands":["""
                + $$"""{{{Known}},"result":{"done":true,"version":1,"existed":false,"overQuota":false},"error":null,"digest":3}]}""",
            Json(new SnapshotBody<KeyValueState, KeyValueResult>(state, [new(Guid.Empty, 1, 2, result, null, 3)]))
        );
    }

    [Fact]
    public void Snapshots_of_locks_are_written_as_ever()
    {
        var (state, result) = LockState.Empty.Apply(new LockCommand(LockAction.Acquire, "lock", "anna", Lease: TimeSpan.FromSeconds(30)));
        const string Grant = """{"owner":"anna","token":1,"lease":"00:00:30","renewal":0,"expiresAt":null}""";
        Assert.Equal(
            $$$"""{"state":{"lastToken":1,"held":{"lock":{{{Grant}}}}},"commands":["""
                + $$$"""{{{{Known}}},"result":{"done":true,"grant":{{{Grant}}},"overQuota":false},"error":null,"digest":3}]}""",
            Json(new SnapshotBody<LockState, LockChange>(state, [new(Guid.Empty, 1, 2, result, null, 3)]))
        );
    }

    [Fact]
    public void Groups_of_locks_are_written_as_ever()
    {
        var lease = TimeSpan.FromSeconds(30);
        var (state, _) = LockState.Empty.Apply(new LockCommand(LockAction.Acquire, "lock", "anna", Lease: lease));
        var command = Assert.Single(new GroupRenewal(1, lease, [new("lock", 1)]).Commands(state));
        Assert.Equal(
            $$"""{"action":4,"name":"","owner":"","token":1,"lease":"00:00:30",{{Old}},"quota":null,"join":[{"name":"lock","token":1}]}""",
            Json(command)
        );
        const string Snapshot =
            """{"lastToken":1,"held":{"lock":{"owner":"anna","token":1,"lease":"00:00:30","renewal":1,"expiresAt":null,"group":1}},"""
            + """ "groups":{"1":{"lease":"00:00:30","renewal":1,"locks":1}}}""";
        var written = Json(state.ApplyWithGroups(command).State);
        Assert.Equal(Snapshot.Replace(" ", "", StringComparison.Ordinal), written);
        Assert.Equal(2, JsonSerializer.Deserialize<LockState>(written, JsonSerializerOptions.Web)!.GrantOf("lock")!.Renewal);
    }

    private static string Json<T>(T value) => JsonSerializer.Serialize(value, JsonSerializerOptions.Web);

    private IEnumerable<string> Commands() =>
        _registers
            .Decided.OrderBy(slot => slot.Key.ToString(), StringComparer.Ordinal)
            .SelectMany(slot => SlotBatch.Decode(slot.Value.Value).Entries)
            .Where(entry => VersionStep.Decode(entry.Payload.Span) is null)
            .Select(entry => Encoding.UTF8.GetString(entry.Payload.Span));
}
