using System.Text.Json;
using Actors.Operations;

namespace Actors.Tool.Tests;

/// <summary>A chain with a moment each minute from 14:00:00.3 to 14:04:00.3.</summary>
public sealed class CatalogTests : IAsyncLifetime
{
    private readonly TempDirectory _directory = new();
    private readonly FakeChains _node = new(TimeSpan.FromMinutes(1));
    private ChainFolder _chain = null!;

    public async ValueTask InitializeAsync() => _chain = await _node.WriteAsync(_directory.Path, 4);

    public ValueTask DisposeAsync()
    {
        _directory.Dispose();
        return ValueTask.CompletedTask;
    }

    [Theory]
    [InlineData("14:02", 2)]
    [InlineData("14:02:59", 2)]
    [InlineData("14:02:00.2", 1)]
    [InlineData("23:00", 4)]
    public async Task A_time_finds_the_last_moment_up_to_it(string time, int number)
    {
        var catalog = await BackupCatalog.ReadAsync(_directory.Path, TestContext.Current.CancellationToken);
        Assert.Equal(number, catalog.LineOf(default).At(Moments.Parse($"2026-01-31 {time}Z", TimeProvider.System)).Number);
    }

    [Theory]
    [InlineData("missing", 2)]
    [InlineData("empty", 2)]
    [InlineData("cut", 2)]
    [InlineData("cut", 4)]
    [InlineData("flipped", 2)]
    [InlineData("foreign", 2)]
    [InlineData("foreign", 4)]
    [InlineData("text", 3)]
    [InlineData("missing", 0)]
    [InlineData("cut", 0)]
    [InlineData("flipped", 0)]
    public async Task A_bad_file_is_named_with_the_last_moment_before_it(string fault, int number)
    {
        using var other = new TempDirectory();
        var (path, bytes) = (_chain.PathOf(number), File.ReadAllBytes(_chain.PathOf(number)));
        File.Delete(path);
        if (fault is not "missing")
            File.WriteAllBytes(
                path,
                fault switch
                {
                    "empty" => [],
                    "cut" => bytes[..^1],
                    "flipped" => [.. bytes[..1500], (byte)~bytes[1500], .. bytes[1501..]],
                    "foreign" => File.ReadAllBytes((await _node.WriteAsync(other.Path, 4)).PathOf(number)),
                    _ => "<html>Access denied</html>"u8.ToArray(),
                }
            );

        var last = $"2026-01-31 14:0{number - 1}:00 UTC";
        string?[] messages =
        [
            (await RunAsync(1, "backup", "verify", _directory.Path)).GetProperty("problems")[0].GetString(),
            (await RunAsync(1, "restore", _directory.Path)).GetProperty("message").GetString(),
            (await RunAsync(1, "usage", "--backup", _directory.Path)).GetProperty("message").GetString(),
        ];
        Assert.All(messages, message => Assert.StartsWith($"'{path}'", message));
        Assert.All(messages, message => Assert.Contains(number == 0 ? "Nothing of this chain" : last, message));
        if (number > 0)
            await RunAsync(0, "usage", "--backup", _directory.Path, "--at", last);
    }

    [Fact]
    public async Task A_list_has_moments_gaps_and_strangers()
    {
        _node.Pass(TimeSpan.FromHours(1));
        await _node.WriteAsync(_directory.Path, 1);
        File.WriteAllText($"{_chain.PathOf(1)} (copy)", "");
        var list = await RunAsync(0, "backup", "list", _directory.Path);
        Assert.Equal(7, list.GetProperty("moments").GetArrayLength());
        Assert.Equal(4, Assert.Single(list.GetProperty("gaps").EnumerateArray()).GetProperty("from").GetDateTimeOffset().Minute);
        Assert.Contains("(copy)", Assert.Single(list.GetProperty("warnings").EnumerateArray()).GetString());
    }

    [Fact]
    public async Task What_cannot_be_restored_is_refused_before_a_node_is_asked()
    {
        Assert.Contains("is an increment", $"{await RunAsync(1, "restore", _chain.PathOf(1))}");
        Assert.Contains(
            "The earliest backup is from 2026-01-31 14:00:00",
            $"{await RunAsync(1, "restore", _directory.Path, "--at", "2019-01-01")}"
        );
        Assert.Contains("in the future", $"{await RunAsync(2, "restore", _directory.Path, "--at", "2999-01-01")}");
        Assert.Contains("needs --backup", $"{await RunAsync(2, "state", "list", "cart", "--at", "1m ago")}");
    }

    private static async Task<JsonElement> RunAsync(int expected, params string[] arguments)
    {
        var (exitCode, json) = await new ToolLine().RunJsonAsync(arguments);
        Assert.True(exitCode == expected, $"{exitCode}: {json}");
        return json;
    }
}
