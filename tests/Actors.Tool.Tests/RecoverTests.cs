using Actors.Protocol.Node.Identity;
using Actors.Storage.RocksDb;

namespace Actors.Tool.Tests;

public sealed class RecoverTests : FakeNodeTests
{
    [Fact]
    public async Task The_last_line_and_the_JSON_say_what_is_missing()
    {
        using var files = new TempDirectory();
        var data = Path.Combine(files.Path, "n1");
        foreach (var name in (string[])["cluster", "registers"])
        {
            using var store = RocksDbRegisterStore.Open(Path.Combine(data, name), "n1");
            StoreOwner.Claim(store, "n1", new ClusterLayout(["n1", "n2", "n3"], 3));
        }
        const string missing = "The backup lacks any data that only n2, n3 had.";

        var first = data + string.Concat(Pasted.OddKeys.Take(5));
        Assert.Equal(0, await Tool.RunAsync("recover", first, "--from", data, "--accept-data-loss"));
        Assert.Equal(["restore", first], await Pasted.ArgumentsAsync(Tool.Output, "actors restore"));
        Assert.EndsWith($"\nincomplete: {missing}\n", Tool.Output, StringComparison.Ordinal);
        var (code, json) = await Tool.RunJsonAsync("recover", $"{data}.second", "--from", data, "--accept-data-loss");
        Assert.Equal((0, missing), (code, json.GetProperty("missing")[0].GetString()));
    }
}
