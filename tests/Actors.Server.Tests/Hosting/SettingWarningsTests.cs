using Actors.Server.Clustering.Hosting;
using Actors.Server.Hosting;
using Actors.Server.Settings;
using Actors.Settings;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Actors.Server.Tests;

/// <summary>Settings that do not do what they seem to.</summary>
public sealed class SettingWarningsTests
{
    private static readonly (string, string)[] Providers =
    [
        .. "Clustering GrainStorage:carts GrainDirectory:places Reminders Journaling:Default"
            .Split(' ')
            .Select(section => ($"Orleans:{section}:ProviderType", "WriteOnce")),
    ];

    private readonly LogLines _log = new();

    private IEnumerable<string> Warnings => _log.All.Where(line => line.Level == LogLevel.Warning).Select(line => line.Text);

    [Theory]
    [InlineData("Clustering:Restor", "Did you mean Orleans:Clustering:Restore?")]
    [InlineData("Clustering:Acceptor", "Did you mean Orleans:Clustering:Acceptors?")]
    [InlineData("Clustering:data_directory", "Did you mean Orleans:Clustering:DataDirectory?")]
    [InlineData("Clustering:Listen", "Did you mean Orleans:Clustering:ListenAddress?")]
    [InlineData("Clustering:Tls:CertifcateFile", "Did you mean Orleans:Clustering:Tls:CertificateFile?")]
    [InlineData("Clustering:Tsl:CaFile", "Orleans:Clustering:Tsl is unknown, and is ignored. Did you mean Orleans:Clustering:Tls?")]
    [InlineData("Clustering:CaFile", "Did you mean Orleans:Clustering:Tls:CaFile?")]
    [InlineData("Clustering:Tls:Insecure", "Did you mean Orleans:Clustering:Insecure?")]
    [InlineData("Clustering:Tls:Password", "Orleans:Clustering:Tls has the keys CaFile, CertificateFile, KeyFile.")]
    [InlineData("Clustering:Nodes", "The value of Orleans:Clustering:Nodes is ignored")]
    [InlineData("Clustering:Node:0", "Orleans:Clustering:Node takes one value.")]
    [InlineData("GrainStorage:carts:MaxStateBytes", "Orleans:GrainStorage:carts:MaxStateBytes is unknown")]
    [InlineData("GrainStorage:carts:MoveForm", "Did you mean Orleans:GrainStorage:carts:MoveFrom?")]
    [InlineData("GrainDirectory:places:Lease", "Orleans:GrainDirectory:places:Lease is unknown")]
    [InlineData("Reminders:TableName", "Orleans:Reminders:TableName is unknown")]
    [InlineData("Journaling:Default:Container", "Orleans:Journaling:Default:Container is unknown")]
    public void An_unknown_key_is_named_once_even_if_the_start_fails(string key, string warning)
    {
        using var silo = Build(new([.. Providers, ($"Orleans:{key}", "secret")]), builder => builder.UseOrleans());
        for (var i = 0; i < 2; i++)
            Assert.Throws<OrleansConfigurationException>(() => Read<WriteOnceNodeOptions>(silo));
        Assert.Contains(warning, Assert.Single(Warnings));
        Assert.False(_log.Has("secret"));
    }

    [Theory]
    [InlineData("GrainStorage:carts:ExpireAfter", "3600", "is read as 3,600 days. If you mean seconds, write '01:00:00'.")]
    [InlineData("GrainStorage:carts:ExpireAfter", "20:00", "20 hours and 0 minutes. If you mean minutes and seconds, write '00:20:00'.")]
    [InlineData("GrainStorage:carts:ExpireAfter", "48:00:00", "48 days. If you mean hours, write '2.00:00:00'.")]
    [InlineData("Clustering:CompactWithin", " 1", "1 day. If you mean seconds, write '00:00:01'. Otherwise, write '1.00:00:00'.")]
    [InlineData("Clustering:StartTimeout", "60", "60 days. If you mean seconds, write '00:01:00'.")]
    [InlineData("Clustering:StartTimeout", "0", null)]
    [InlineData("Clustering:StartTimeout", "00:00:30", null)]
    [InlineData("Clustering:CompactWithin", "30.00:00:00", null)]
    [InlineData("Clustering:CompactWithin", "2.12:00", null)]
    public void A_time_that_counts_in_a_larger_unit_is_named(string key, string value, string? warning)
    {
        using var silo = Build(new([.. Providers, ($"Orleans:{key}", value)]), builder => builder.UseOrleans());
        silo.Services.GetRequiredService<SettingWarnings>().ValidateConfiguration();
        if (warning is null)
            Assert.Empty(Warnings);
        else
            Assert.Contains(warning, Assert.Single(Warnings));
    }

    [Fact]
    public void A_client_names_an_unknown_key_too()
    {
        using var client = Build(new(Providers[0], ("Orleans:Clustering:Timeout", "1")), builder => builder.UseOrleansClient());
        Assert.Single(client.Services.GetServices<IConfigurationValidator>().OfType<SettingWarnings>()).ValidateConfiguration();
        Assert.Contains("Orleans:Clustering:Timeout is unknown", Assert.Single(Warnings));
    }

    /// <summary>It fails if a provider begins to read a key and does not name it.</summary>
    [Fact]
    public void What_a_silo_a_client_or_Aspire_uses_gets_no_warning()
    {
        (string, string) tls = ("Orleans:Clustering:Tls:CaFile", "ca.pem");
        var (ofSilo, ofClient) = (new AskedSettings([.. Providers, tls]), new AskedSettings(Providers[0], tls));
        using (var silo = Build(ofSilo, builder => builder.UseOrleans()))
        {
            _ = Record.Exception(() => Read<WriteOnceNodeOptions>(silo));
            _ = Record.Exception(() => silo.Services.GetRequiredService<IOptionsMonitor<WriteOnceGrainStorageOptions>>().Get("carts"));
        }
        using (var client = Build(ofClient, builder => builder.UseOrleansClient()))
            Read<WriteOnceClientOptions>(client);
        string[] keys =
        [
            .. ofSilo.Keys.Union(ofClient.Keys).Where(key => Providers.Any(provider => IsBeside(key, provider.Item1))),
            .. "Nodes:any ServiceKey ConnectionName // _comment".Split(' ').Select(key => $"Orleans:Clustering:{key}"),
        ];
        Assert.Contains("Orleans:Clustering:OperationTimeout", keys);
        using var all = Build(new([.. Providers, .. keys.Select(key => (key.ToLowerInvariant(), ""))]), builder => builder.UseOrleans());
        all.Services.GetRequiredService<SettingWarnings>().ValidateConfiguration();
        Assert.Empty(Warnings);

        static bool IsBeside(string key, string type) =>
            key != type && key.StartsWith(type[..^"ProviderType".Length], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("~/data", true)]
    [InlineData("~ada/data", true)]
    [InlineData("$HOME/data", true)]
    [InlineData("/var/${USER}/data", true)]
    [InlineData("/data/$(POD)", true)]
    [InlineData("%APPDATA%/shop", true)]
    [InlineData("\"/var/data\"", true)]
    [InlineData("/var/data\r", true)]
    [InlineData("./~/data", false)]
    [InlineData("/mnt/share$/PROGRA~1/my data/100%", false)]
    public void A_path_for_a_shell_stays_and_is_shown_in_full(string path, bool warns)
    {
        using var silo = Build(new(), builder => builder.UseOrleans(silo =>
                silo.UseWriteOnce(options =>
                {
                    (options.Node, options.DataDirectory) = ("n1", path);
                    for (var node = 1; node <= 3; node++)
                        options.Nodes[$"n{node}"] = $"127.0.0.1:{7090 + 10 * node}";
                })
            ));
        Assert.Equal(Path.Combine(path, "cluster"), Read<WriteOnceClusteringOptions>(silo).DataDirectory);
        Assert.Equal(warns ? 1 : 0, Warnings.Count());
        Assert.Equal(warns, _log.Has($"the path is '{Path.GetFullPath(path)}'"));
    }

    [Fact]
    public void So_are_the_paths_of_the_clustering_alone_and_of_a_client()
    {
        using var silo = Build(new(), builder =>
            builder.UseOrleans(silo =>
                silo.UseWriteOnceClustering(options =>
                    (options.DataDirectory, options.Tls) = ("~/data", new() { CaFile = "~/ca.pem", CertificateFile = "~/n1.pem" })
                )
            )
        );
        Assert.Throws<OrleansConfigurationException>(() => Read<WriteOnceClusteringOptions>(silo));
        using var client = Build(new(Providers[0], ("Orleans:Clustering:Tls:KeyFile", "~/web.key")), builder => builder.UseOrleansClient());
        Read<WriteOnceGatewayOptions>(client);
        Assert.Equal(["DataDirectory", "Tls:CaFile", "Tls:CertificateFile", "Tls:KeyFile"], Warnings.Select(line => line.Split(' ')[0]));
    }

    [Fact]
    public void So_is_the_path_of_a_copy_of_the_settings()
    {
        using var client = Build(new(Providers[0]), builder =>
        {
            builder.Configuration.AddWriteOnceMap("config/", "~/settings.json").AddWriteOnceMap("été/");
            builder.UseOrleansClient();
        });
        Assert.Single(client.Services.GetServices<IConfigurationValidator>().OfType<CopyPathCheck>()).ValidateConfiguration();
        Assert.Contains(Path.GetFullPath("~/settings.json"), Assert.Single(Warnings));
    }

    [Fact]
    public void ConnectTimeout_is_a_setting_of_a_silo()
    {
        (string Key, string Value)[] guest = [("Votes", "false"), ("Nodes:n1", "127.0.0.1:7100"), ("ConnectTimeout", "00:00:03")];
        var settings = guest.Select(setting => ($"Orleans:Clustering:{setting.Key}", setting.Value));
        using var silo = Build(new([Providers[0], .. settings]), builder => builder.UseOrleans());
        Assert.Equal(TimeSpan.FromSeconds(3), Read<WriteOnceClusteringOptions>(silo).ConnectTimeout);
        Assert.Empty(Warnings);
    }

    private static T Read<T>(IHost host)
        where T : class => host.Services.GetRequiredService<IOptions<T>>().Value;

    private IHost Build(AskedSettings settings, Action<IHostApplicationBuilder> configure) =>
        NodeSet.Build(builder =>
        {
            builder.Configuration.Add(settings);
            builder.Logging.AddProvider(_log);
            configure(builder);
        });
}
