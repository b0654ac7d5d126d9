using System.Text;

namespace Actors.Client.Tests;

/// <summary>Lists, exports and imports of the map.</summary>
public sealed class MapCommandTests
{
    private readonly CommandLine _client = new();

    [Fact]
    public async Task What_is_exported_can_be_imported()
    {
        Assert.Equal(0, await _client.RunAsync("kv", "list"));
        Assert.StartsWith("empty: ", _client.Error, StringComparison.Ordinal);
        foreach (var (key, value) in new[] { ("config/b", "é\n\"2\""), ("config/a", "1"), ("other", "3") })
            Assert.Equal(0, await _client.RunAsync("kv", "set", key, value));
        Assert.Equal(0, await _client.RunAsync("kv", "list", "config/"));
        Assert.Equal("config/a = 1\nconfig/b = é\n\"2\"\n", _client.Output);
        Assert.Equal(0, await _client.RunAsync("kv", "export", "config/"));
        var exported = _client.Output;

        var other = new CommandLine { Input = Encoding.UTF8.GetBytes(exported) };
        Assert.Equal(0, await other.RunAsync("kv", "import", "-"));
        Assert.Equal("imported: 2 keys\n", other.Output);
        Assert.Equal(0, await other.RunAsync("kv", "export"));
        Assert.Equal(exported, other.Output);
    }

    [Fact]
    public async Task The_name_of_a_file_in_the_place_of_the_prefix_gets_a_hint()
    {
        Assert.Equal(0, await _client.RunAsync("kv", "export", "map.json"));
        Assert.Contains("--output FILE", _client.Error, StringComparison.Ordinal);
    }

    /// <summary>As editors and shells save it.</summary>
    [Theory]
    [InlineData("utf-8", "\uFEFF", "\r\n\r\n", "")]
    [InlineData("utf-8", "\uFEFF\uFEFF", "\r", "\u001A")]
    [InlineData("utf-16", "\uFEFF", "\r\n", "")]
    [InlineData("utf-8", "", "\r\n", "")]
    [InlineData("utf-16BE", "\uFEFF", "\n", "")]
    [InlineData("utf-32", "\uFEFF", "\n", "")]
    [InlineData("utf-32BE", "\uFEFF", "\n", "")]
    public async Task A_file_is_read_as_people_save_it(string encoding, string begin, string line, string end)
    {
        foreach (var value in new[] { "Köln", "Москва", "Москва 東京 😀" })
        {
            _client.Input = Encoding
                .GetEncoding(encoding)
                .GetBytes($$"""{{begin}}{"items":[{{line}}{ "key": "a", "value": "{{value}}" },{{line}}]}{{line}}{{end}}""");
            Assert.Equal(0, await _client.RunAsync("kv", "import", "-"));
            Assert.Equal(0, await _client.RunAsync("kv", "get", "a"));
            Assert.Equal($"{value}\n", _client.Output);
        }
    }

    /// <summary>Otherwise, each letter that is not ASCII would become another one.</summary>
    [Fact]
    public async Task A_file_in_another_encoding_is_refused()
    {
        const string Text = "{\"items\":[\n{ \"key\": \"a\", \"value\": \"Köln\" }]}";
        var halfOfAPair = Encoding.Unicode.GetBytes($"\uFEFF{Text}");
        halfOfAPair[(2 * Text.IndexOf('ö')) + 3] = 0xD8;
        foreach (
            var (bytes, problem) in new (byte[], string)[]
            {
                (Encoding.Latin1.GetBytes(Text), "is not UTF-8 in line 2"),
                ([.. Encoding.UTF8.Preamble, .. Encoding.Latin1.GetBytes(Text)], "is not UTF-8 in line 2"),
                ([], "is empty"),
                (halfOfAPair, "is not UTF-16 in line 2"),
                (Encoding.Unicode.GetBytes(Text.Replace('ö', 'o')), "is not UTF-8 in line 1"),
            }
        )
        {
            _client.Input = bytes;
            Assert.Equal(2, await _client.RunAsync("kv", "import", "-"));
            Assert.Contains(problem, _client.Error, StringComparison.Ordinal);
        }
        Assert.Equal(2, await _client.RunAsync("kv", "import", ""));
        Assert.Equal(1, await _client.RunAsync("kv", "get", "a"));
    }

    [Fact]
    public async Task A_watch_that_cannot_go_on_is_refused()
    {
        Assert.Equal(1, await _client.RunAsync("kv", "watch", "--after", "7"));
        Assert.StartsWith("refused: Map 'kv' is at version 0", _client.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("""{ "key": "b", "value": 1 }""", "line 1, at $.items[1].value")]
    [InlineData("""{ "key": "b", "value": "\ud800" }""", "line 1, at $.items[1].value")]
    [InlineData("""{ "key": "b" }""", "'b'")]
    [InlineData("""{ "key": "a", "value": "2" }""", "Key 'a' cannot be set: The key is in the file twice")]
    [InlineData("""{ "key": "b", "value": "", "expiresAfter": 0.1 }""", "'b'")]
    [InlineData("null", "")]
    public async Task If_one_item_is_wrong_none_is_set(string item, string problem)
    {
        _client.Input = Encoding.UTF8.GetBytes($$"""{"items":[{ "key": "a", "value": "1" }, {{item}}]}""");
        Assert.Equal(2, await _client.RunAsync("kv", "import", "-"));
        Assert.Contains(problem, _client.Error, StringComparison.Ordinal);
        Assert.Contains("Nothing was set.", _client.Error, StringComparison.Ordinal);
        _client.Input = Encoding.UTF8.GetBytes($$"""{"items":[{ "key": "long", "value": "{{new string('x', 41_000)}}" }]}""");
        Assert.Equal(2, await _client.RunAsync("kv", "import", "-"));
        Assert.Contains("Key 'long' cannot be set: A value has at most 40960 bytes", _client.Error, StringComparison.Ordinal);
        Assert.Equal(1, await _client.RunAsync("kv", "get", "a"));
    }
}
