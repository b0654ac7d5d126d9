using System.Text;
using Actors.Log.KeyValues;
using Actors.Server.Settings;
using Microsoft.Extensions.Configuration;

namespace Actors.Server.Tests.Settings;

/// <summary>Values as people type and save them, and the names that they get.</summary>
public sealed class SettingSectionsTests
{
    private const string Mail = """{ "Host": "smtp", "Port": 25 }""";

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("// the mail\r\n{ \"Host\": \"smtp\", }\r\n", "utf-8")]
    [InlineData("\uFEFF /* a */ { \"To\": [\"a\", [1, 2], { \"Name\": null },], \"None\": {}, \"Empty\": [] } // b", "utf-8")]
    [InlineData("\uFEFF{ \"Host\": \"Москва\" }\r\n", "utf-16")]
    [InlineData("\uFEFF[\"東京\"]\r\n", "utf-16BE")]
    [InlineData("\uFEFF{ \"Port\": 25 }", "utf-32")]
    [InlineData("{ \"Port\": 25 /* größer */ }", "latin1")]
    [InlineData("[\"a\",\"b\"]", "utf-8")]
    [InlineData("// hosts\n[[1, 2], [], [{ \"a\": true }],] // the end", "utf-8")]
    public void What_appsettings_takes_works(string json, string encoding)
    {
        var file = new MemoryStream(Encoding.UTF8.GetBytes($"{{ \"Item\": {json.TrimStart('\uFEFF')}\n}}"));
        var expected = new ConfigurationBuilder().AddJsonStream(file).Build();
        var settings = Of("config/", "config/Item", Encoding.GetEncoding(encoding).GetBytes(json));
        Assert.Equal(MembersOf(expected), MembersOf(settings));

        static Dictionary<string, string?> MembersOf(IConfiguration all) => all.GetSection("Item").AsEnumerable(true).ToDictionary();
    }

    [Fact]
    public void An_array_binds_and_stays_a_text()
    {
        var settings = Of("config/", "config/Hosts", """["a","b"]"""u8.ToArray());
        Assert.Equal(["a", "b"], settings.GetSection("Hosts").Get<string[]>()!);
        Assert.Equal(["a", "b"], settings.GetSection("Hosts").Get<List<string>>()!);
        Assert.Equal("""["a","b"]""", settings["Hosts"]);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Texts_that_only_look_like_JSON_stay_readable_without_a_warning()
    {
        string[] texts =
        [
            "{name}, hello",
            "{0:N2}",
            "{Timestamp:HH:mm} [{Level}] {Message}",
            "{6f1b1f0e-4f3a-4c55-9f0e-3a1d2c4b5a69}",
            "{{ user }}",
            "[::1]:80",
            "[a-z]+",
            "[\"']+",
            "[1] is the first",
            "[1], \"b\": [2]",
            "[]",
            "//server/share",
            "/* all",
            "\"quoted\"",
            "null",
            "",
        ];
        await using var world = new SettingsWorld();
        foreach (var (index, text) in texts.Index())
            await world.SetAsync($"config/Texts/{index}", text);
        var settings = await world.RunAsync();
        Assert.Equal(texts, settings.GetSection("Texts").GetChildren().Select(text => text.Value));
        Assert.All(settings.GetSection("Texts").GetChildren(), text => Assert.Empty(text.GetChildren()));
        Assert.Empty(world.Warnings);
    }

    [Theory(Timeout = Hang.AfterMs)]
    [InlineData("""{"Host":"smtp" "Port":26}""", "line 1, column 16")]
    [InlineData("{\r\n  \"Größe\": 1 2\r\n}", "line 2, column 14")]
    [InlineData("""{"Host":"smtp","host":"other"}""", "'host'")]
    [InlineData("{Host:smtp,Port:26}", "line 1, column 2")]
    [InlineData("""'{"Host":"smtp"}'""", "line 1, column 1")]
    [InlineData("""{"Password":topsecret}""", "line 1, column 14")]
    [InlineData("", "line 1, column 1")]
    public async Task A_section_that_no_longer_parses_keeps_its_members_also_over_a_restart(string broken, string place)
    {
        await using var world = new SettingsWorld();
        await world.SetAsync("config/Mail", """{ "Host": "old" }""");
        var first = await world.RunAsync(async _ =>
        {
            await world.SetAsync("config/Mail", Mail);
            await world.SetAsync("config/Mail", broken);
        });
        var warning = Assert.Single(world.Warnings);
        Assert.Contains("'config/Mail'", warning, StringComparison.Ordinal);
        Assert.Contains(place, warning, StringComparison.Ordinal);
        Assert.DoesNotContain("secret", warning, StringComparison.Ordinal);
        foreach (var settings in new[] { first, await world.RunAsync() })
            Assert.Equal(("smtp", "25", broken), (settings["Mail:Host"], settings["Mail:Port"], settings["Mail"]));
    }

    [Theory(Timeout = Hang.AfterMs)]
    [InlineData(null)]
    [InlineData("{}")]
    [InlineData("null")]
    [InlineData("False")]
    public async Task Members_end_with_their_item_or_with_another_value(string? value)
    {
        await using var world = new SettingsWorld();
        await world.SetAsync("config/Mail", Mail);
        var settings = await world.RunAsync(async _ =>
        {
            if (value is null)
                await world.Map.RemoveAsync("config/Mail", cancellationToken: Token);
            await world.SetAsync("config/Mail", value ?? "a text");
        });
        Assert.Empty(settings.GetSection("Mail").GetChildren());
        Assert.Empty(world.Warnings);
    }

    [Theory(Timeout = Hang.AfterMs)]
    [InlineData("""{"Host":"smtp" "Port":26}""")]
    [InlineData("// the mail\n{ 'Host': 'smtp' }")]
    [InlineData("{ Host: \"smtp\" }")]
    [InlineData("{ “Host”: “smtp” }")]
    [InlineData("""["a" "b"]""")]
    [InlineData("""[{"a":1},{"a":2]""")]
    public async Task JSON_that_never_parsed_gets_a_warning(string broken)
    {
        await using var world = new SettingsWorld();
        await world.SetAsync("config/Mail", broken);
        Assert.Equal(broken, (await world.RunAsync())["Mail"]);
        Assert.Contains("'config/Mail'", Assert.Single(world.Warnings), StringComparison.Ordinal);
    }

    /// <summary>That copy does not say which item a setting is of.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task The_copy_of_an_earlier_release_has_last_good_members_too()
    {
        await using var world = new SettingsWorld();
        await File.WriteAllTextAsync(
            world.Copy,
            """{"Prefix":"config/","Settings":{"Mail:Host":"smtp","Mail:Port":"25","Mailbox":"x"},"Nodes":["127.0.0.1:7100"]}""",
            Token
        );
        await world.SetAsync("config/Mail/Port", "26");
        await world.SetAsync("config/Mail", """{"Host":"other" """);
        var settings = await world.RunAsync();
        Assert.Equal(("smtp", "26", null), (settings["Mail:Host"], settings["Mail:Port"], settings["Mailbox"]));
    }

    [Theory]
    [InlineData("shop", "shop/Pay/Url", "Pay:Url")]
    [InlineData("shop", "shop:Pay:Url", "Pay:Url")]
    [InlineData("shop", "shopping/Url", "ping:Url")]
    [InlineData("shop/", "shop/Pay/Url", "Pay:Url")]
    [InlineData("shop", "shop//Url", ":Url")]
    [InlineData("", "Pay/Url", "Pay:Url")]
    [InlineData("", "/Pay/Url", "Pay:Url")]
    [InlineData("app_", "app_Url", "Url")]
    public void One_separator_behind_the_prefix_is_dropped(string prefix, string key, string name) =>
        Assert.Equal("x", Of(prefix, key, "x"u8.ToArray())[name]);

    [Theory(Timeout = Hang.AfterMs)]
    [InlineData("shop", "'shopping/Url' as 'ping:Url'")]
    [InlineData("shop_", null)]
    [InlineData("", null)]
    public async Task A_key_that_only_begins_like_the_prefix_gets_a_warning(string prefix, string? warning)
    {
        await using var world = new SettingsWorld { Prefix = prefix };
        foreach (var key in new[] { "shop", "shop/Url", "shopping/Url" })
            await world.SetAsync(key.Replace("shop", prefix is "" ? "a" : prefix, StringComparison.Ordinal), """{ "Top": 1 }""");
        await world.RunAsync(_ => Task.CompletedTask);
        if (warning is null)
            Assert.Empty(world.Warnings);
        else
            Assert.Contains(warning, Assert.Single(world.Warnings), StringComparison.Ordinal);
    }

    private static IConfiguration Of(string prefix, string key, byte[] value) =>
        new ConfigurationBuilder()
            .AddInMemoryCollection(MapSettings.Of(prefix, new Dictionary<string, KeyValueItem> { [key] = new(value, "", 1) }).Values)
            .Build();
}
