using System.Text;
using Actors.Log.KeyValues;
using Actors.Server.Settings;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Actors.Server.Tests.Settings;

/// <summary>Items of a map are settings of every process.</summary>
public sealed class MapSettingsTests : IDisposable
{
    private readonly TempDirectory _data = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private string Copy => Path.Combine(_data.Path, "settings.json");

    public void Dispose() => _data.Dispose();

    [Fact]
    public void Keys_are_names_and_objects_are_sections()
    {
        var settings = Of(
            ("config/Mail/Sender", "ada"),
            ("config/Mail:Port", "25"),
            ("config/Mail", """{ "Tls": true, "To": ["a", "b"], "Port": 26 /* later */ }"""),
            ("config/Greeting", "{name}, hello"),
            ("config/greeting", "the later change"),
            ("config/Odd", """{ "half": "\ud800" }"""),
            ("config/Orleans/Clustering/Node", "n9"),
            ("config/", """{ "Top": 1, "Orleans": { "ClusterId": "x" } }""")
        );
        Assert.Equal(
            new Dictionary<string, string?>
            {
                ["Greeting"] = "the later change",
                ["Mail:Port"] = "26",
                ["Mail:Sender"] = "ada",
                ["Mail:Tls"] = "True",
                ["Mail:To:0"] = "a",
                ["Mail:To:1"] = "b",
                ["Odd"] = """{ "half": "\ud800" }""",
                ["Top"] = "1",
            },
            settings.Values.OrderBy(setting => setting.Key, StringComparer.Ordinal).ToDictionary()
        );
        Assert.Equal(["Orleans:Clustering:Node", "Orleans:ClusterId"], settings.Refused);

        static MapSettings Of(params (string Key, string Value)[] items) =>
            MapSettings.Of(
                "config/",
                items
                    .Index()
                    .ToDictionary(item => item.Item.Key, item => new KeyValueItem(Encoding.UTF8.GetBytes(item.Item.Value), "", item.Index))
            );
    }

    /// <summary>The process goes on with what it has, and says what does not work.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task Options_follow_the_map_and_the_next_start_begins_with_them()
    {
        var (registers, log) = (new MemoryRegisters(), new LogLines());
        await using var map = new KeyValueMap(registers);
        await SetAsync("config/Mail/Port", "25");
        await File.WriteAllTextAsync(Copy, """{"Prefix":"config/","Sett""", Token);
        using (var host = Build())
        {
            Assert.Null(host.Services.GetRequiredService<IConfiguration>()["Mail:Port"]);
            await host.StartAsync(Token);
            var mail = host.Services.GetRequiredService<IOptionsMonitor<Mail>>();
            await Eventually.IsAsync("the map is read", () => Task.FromResult(mail.CurrentValue.Port == 25));
            await SetAsync("config/Orleans/ClusterId", "x");
            await SetAsync("config/Mail", """{ "Port": 26, "Sender": "ada" }""");
            await Eventually.IsAsync("it changes", () => Task.FromResult(mail.CurrentValue is { Port: 26, Sender: "ada" }));
            Assert.Single(log.All, line => line.Text.Contains("have no effect", StringComparison.Ordinal));
            await SetAsync("config/Mail/Port", "many");
            await log.WaitAsync("cannot use the present settings of 'config/'");
            // With that, the next start could fail.
            await SetAsync("config/Later", "x");
            await Eventually.IsAsync("both changes are refused", () =>
                Task.FromResult(log.All.Count(line => line.Text.Contains("cannot use the present", StringComparison.Ordinal)) == 2)
            );
            Assert.Equal("26", new ConfigurationBuilder().AddWriteOnceMap("config/", Copy).Build()["Mail:Port"]);
            await map.RemoveAsync("config/Mail/Port", cancellationToken: Token);
            await Eventually.IsAsync("it changes again", () => Task.FromResult(PortOf(mail) == 26));
            await host.StopAsync(Token);
        }
        Assert.DoesNotContain(log.All, line => line.Text.Contains("tries again", StringComparison.Ordinal));
        using var next = Build();
        Assert.Equal(("26", null), (Setting(next, "Mail:Port"), Setting(next, "Orleans:ClusterId")));
        if (!OperatingSystem.IsWindows())
            Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(Copy));

        // Another cluster that runs from the same directory does not work with them, and leaves them alone.
        var others = new MemoryRegisters { Fault = RegisterFaults.NoQuorum };
        using var other = Build("127.0.0.1:7200", others);
        await other.StartAsync(Token);
        Assert.Null(Setting(other, "Mail:Port"));
        await log.WaitAsync("has those of another cluster, whose nodes are 127.0.0.1:7100");
        others.Fault = null;
        await using var theirs = new KeyValueMap(others);
        await theirs.SetAsync("config/Mail/Port", "27"u8.ToArray(), cancellationToken: Token);
        await Eventually.IsAsync("it has its own", () => Task.FromResult(Setting(other, "Mail:Port") == "27"));
        Assert.Equal("26", new ConfigurationBuilder().AddWriteOnceMap("config/", Copy).Build()["Mail:Port"]);

        Task SetAsync(string key, string value) => map.SetAsync(key, Encoding.UTF8.GetBytes(value), cancellationToken: Token);

        IHost Build(string nodes = "127.0.0.1:7100", IRegisters? cluster = null) =>
            NodeSet.Build(builder =>
            {
                builder.Configuration.AddWriteOnceMap("config/", Copy);
                builder.Logging.AddProvider(log);
                builder.Services.AddSingleton(cluster ?? registers);
                builder.Services.AddSingleton(TimeProvider.System);
                builder.Services.Configure<Mail>(builder.Configuration.GetSection("Mail"));
                MapSettingsFeed.Add(builder.Services, _ => [nodes]);
            });

        // It throws until the wrong value is gone.
        static int? PortOf(IOptionsMonitor<Mail> mail)
        {
            try
            {
                return mail.CurrentValue.Port;
            }
            catch (InvalidOperationException)
            {
                return null;
            }
        }

        static string? Setting(IHost host, string name) => host.Services.GetRequiredService<IConfiguration>()[name];
    }

    /// <summary>A change at one node reaches all others, whichever has died.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_setting_that_changes_at_one_node_changes_at_all()
    {
        await using var nodes = new NodeSet();
        await nodes.StartAsync(node =>
            NodeSet.Build(builder =>
            {
                builder.Configuration.AddWriteOnceMap("config/", Path.Combine(_data.Path, node));
                builder.Services.Configure<Mail>(builder.Configuration.GetSection("Mail"));
                builder.UseOrleans(silo => silo.UseWriteOnce(o => nodes.Fill(o, node)));
            })
        );
        await ChangeAsync(from: "n1", port: 1, "n1", "n2", "n3");
        await nodes.KillAsync("n1");
        await ChangeAsync(from: "n3", port: 2, "n2", "n3");

        async Task ChangeAsync(string from, int port, params string[] alive)
        {
            await using var map = new KeyValueMap(nodes.Services(from).GetRequiredService<IRegisters>());
            await map.SetAsync("config/Mail/Port", Encoding.UTF8.GetBytes($"{port}"), cancellationToken: Token);
            foreach (var node in alive)
                await Eventually.IsAsync($"{node} knows", () =>
                    Task.FromResult(nodes.Services(node).GetRequiredService<IOptionsMonitor<Mail>>().CurrentValue.Port == port)
                );
        }
    }

    private sealed class Mail
    {
        public int Port { get; set; }

        public string Sender { get; set; } = "";
    }
}
