using System.Collections;
using System.Globalization;
using System.Reflection;
using System.Text.Json;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using Actors;
using Actors.Log.Machines;
using Actors.Server.Hosting;
using Actors.Testing;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;
using Orleans.Configuration;

namespace Architecture.Tests;

/// <summary>The page on configuration has each option of the packages, with the meaning that its comment states and the default that it
/// has.</summary>
public sealed partial class ConfigurationTests
{
    private const string WriteOnce = "WriteOnce";

    private static readonly Assembly[] Packages =
    [
        .. Directory
            .EnumerateFiles(AppContext.BaseDirectory, "Actors.*.dll")
            .Select(file => Assembly.Load(Path.GetFileNameWithoutExtension(file))),
    ];

    private static readonly Dictionary<string, XElement> Comments = Packages
        .Select(package => Path.ChangeExtension(package.Location, "xml"))
        .Where(File.Exists)
        .SelectMany(file => XDocument.Load(file).Descendants("member"))
        // Several packages can have the same generated type.
        .DistinctBy(member => member.Attribute("name")!.Value)
        .ToDictionary(member => member.Attribute("name")!.Value);

    private static readonly Dictionary<string, Type> Options = Packages
        .SelectMany(package => package.GetExportedTypes())
        .Where(type => type.Name.EndsWith("Options", StringComparison.Ordinal) || type == typeof(MachineQuota))
        .ToDictionary(type => type.Name);

    /// <summary>Limits that no option changes.</summary>
    private static readonly (string What, string Constant, string Unit)[] Limits =
    [
        ("key of a register", "Actors.Protocol.Register.RegisterKey.MaxBytes", "bytes of UTF-8"),
        ("value of a register", "Actors.Protocol.Register.RegisterValue.MaxBytes", "bytes"),
        ("content type of a value", "Actors.Protocol.Register.RegisterValue.MaxContentTypeLength", "characters"),
        ("name of a log", "Actors.Protocol.Register.SlotKey.LogBytesMax", "bytes of UTF-8"),
        ("entry of a log, command of a state machine", "Actors.Protocol.Log.SlotBatch.BytesMax", "bytes of JSON"),
        ("pending appends to one log in a process, before `LogFullException`", "Actors.Log.LogDriver.WaitingSizeMax", "bytes"),
        ("key of the map", "Actors.Log.KeyValues.KeyValueMap.KeyMax", "characters"),
        ("value of the map", "Actors.Log.KeyValues.KeyValueMap.ValueBytesMax", "bytes"),
        ("keys in a transaction of the map", "Actors.Log.KeyValues.KeyValueTransaction.KeysMax", ""),
        ("name of a lock", "Actors.Log.Locks.LockService.NameMax", "characters"),
        ("name of a job that runs once", "Actors.Log.Locks.LockService.RunNameMax", "characters"),
        ("state of a grain", "Actors.GrainState.Versions.StateLog.StateBytesMax", "bytes"),
    ];

    /// <summary>Limits of what nodes accept from each other and from clients.</summary>
    private static readonly (string What, string Constant, string Unit)[] MessageLimits =
    [
        ("batch by a grain call", "Actors.Protocol.Node.BatchCodec.BytesMax", "bytes"),
        ("batch by a direct connection", "Actors.ClusterClient.Direct.Frame.BodyBytesMax", "bytes"),
        ("body of a request to the cluster transport", "Actors.Server.Transport.Wire.BodyBytesMax", "bytes"),
        ("all these bodies at a time, and all batches by direct connections", "Actors.Server.Transport.Wire.BodiesBytesMax", "bytes each"),
    ];

    public static TheoryData<string> Classes => [.. Options.Keys];

    [Theory]
    [MemberData(nameof(Classes))]
    public void Each_option_has_its_meaning_and_default(string name) =>
        ConfigurationPage.Require(
            name,
            ["option", "default", "meaning", "between silos"],
            Options[name].GetProperties(BindingFlags.Public | BindingFlags.Instance).Select(option => Row(Options[name], option))
        );

    [Fact]
    public void What_must_be_the_same_on_all_silos_is_declared_or_refused()
    {
        using var host = Build(new AskedSettings(), builder =>
            builder
                .UseOrleans(silo => silo.UseWriteOnce(AsNode).AddWriteOnceStreams("events").UseSiloLease())
                .UseOrleans(silo => silo.AddWriteOnceGrainStorageAsDefault(options => options.StateBytesMax = 4096))
                .Services.AddSchedule<Job>("job", "* * * * *")
                .AddClusterSingleton<Job>("job")
        );
        var source = Packages
            .Select(package => package.GetType("Actors.Protocol.Declarations.FeatureSource"))
            .Single(type => type is not null)!;
        var declared = (
            from Delegate part in host.Services.GetServices(source)
            from object feature in (IEnumerable)part.DynamicInvoke(host.Services)!
            let json = JsonSerializer.SerializeToElement(feature)
            from setting in json.GetProperty("Settings").EnumerateObject()
            select (json.GetProperty("Kind").GetString(), setting.Name)
        ).ToList();
        var tests = Repository.Files("*Tests.cs").Select(File.ReadAllText).ToList();
        foreach (var ((type, option), answer) in SiloDifferences.All)
        {
            Assert.True(Options[type].GetProperty(option) is not null, $"{type} has no {option} any more.");
            if (answer.Kind is { } kind)
                Assert.Contains((kind, option), declared);
            if (answer.Test is { } test)
                Assert.True(
                    tests.Exists(text => text.Contains($" {test}(", StringComparison.Ordinal)),
                    $"{type}.{option}: no test {test}."
                );
        }
    }

    [Fact]
    public void Each_limit_is_that_of_the_code()
    {
        Require("limits", Limits);
        Require("messages", MessageLimits);

        static void Require(string part, IEnumerable<(string What, string Constant, string Unit)> limits) =>
            ConfigurationPage.Require(
                part,
                ["what", "at most"],
                limits.Select(limit =>
                    new[]
                    {
                        limit.What,
                        $"{Size(ValueOf(limit.Constant))} {limit.Unit}".Replace("iB bytes", "iB", StringComparison.Ordinal).Trim(),
                    }
                )
            );
    }

    [Fact]
    public void Each_key_of_the_settings_is_the_one_that_is_read()
    {
        const string Clustering = "Orleans:Clustering",
            Storage = "Orleans:GrainStorage:NAME";
        (string, string)[] cluster =
        [
            ($"{Clustering}:ProviderType", WriteOnce),
            ($"{Clustering}:Nodes:NAME", "127.0.0.1:7100"),
            ($"{Clustering}:Tls:CaFile", "ca.pem"),
        ];
        var silo = new AskedSettings([.. cluster, ($"{Storage}:ProviderType", WriteOnce)]);
        using (var host = Build(silo, builder => builder.UseOrleans()))
        {
            // All settings are read before the missing ones are reported.
            _ = Record.Exception(() => host.Services.GetRequiredService<IOptions<WriteOnceNodeOptions>>().Value);
            _ = Record.Exception(() => host.Services.GetRequiredService<IOptionsMonitor<WriteOnceGrainStorageOptions>>().Get("NAME"));
            _ = host.Services.GetRequiredService<IOptions<GrainDirectoryOptions>>().Value;
        }
        var client = new AskedSettings(cluster);
        using (var host = Build(client, builder => builder.UseOrleansClient()))
            _ = host.Services.GetRequiredService<IOptions<WriteOnceClientOptions>>().Value;
        ConfigurationPage.Require(
            "settings",
            ["section", "keys"],
            [
                [$"`{Clustering}` of a silo", Keys(silo, Clustering)],
                [$"`{Clustering}` of a client", Keys(client, Clustering)],
                [$"`{Storage}`", Keys(silo, Storage)],
            ]
        );
    }

    [Fact]
    public void Each_changed_default_of_Orleans_is_named()
    {
        using var host = Build(new AskedSettings(), builder => builder.UseOrleans(silo => silo.UseWriteOnce(AsNode)));
        var (theirs, ours) = (new ClusterMembershipOptions(), host.Services.GetRequiredService<IOptions<ClusterMembershipOptions>>().Value);
        ConfigurationPage.Require(
            "membership",
            ["`ClusterMembershipOptions`", "Orleans", "`UseWriteOnce`"],
            from option in typeof(ClusterMembershipOptions).GetProperties()
            let values = (Theirs: option.GetValue(theirs), Ours: option.GetValue(ours))
            where !Equals(values.Theirs, values.Ours)
            select new[] { $"`{option.Name}`", Shown(values.Theirs) ?? "null", Shown(values.Ours) ?? "null" }
        );
    }

    private static void AsNode(WriteOnceNodeOptions options)
    {
        (options.Node, options.DataDirectory) = ("n1", "data");
        for (var node = 1; node <= 3; node++)
            options.Nodes[$"n{node}"] = $"127.0.0.1:{7090 + 10 * node}";
    }

    private static string[] Row(Type type, PropertyInfo option)
    {
        var id = $"P:{type.FullName}.{option.Name}";
        Assert.SkipWhen(Comments.Count == 0, "Only a Release build has the XML documentation.");
        var inherited = Comments[id].Element("inheritdoc")?.Attribute("cref")?.Value;
        var text = Text(Comments[inherited ?? id].Element("summary")!, type);
        var stated = Default().Match(text) is { Success: true } found ? found.Groups[1].Value : null;
        var value = option.GetValue(New(type));
        // MemoryTests has the rules of these two.
        var followsMachine = type.Name is "RocksDbStoreOptions" && option.Name is "BlockCacheBytes" or "MaxOpenFiles";
        if (!followsMachine && Shown(value) is { } shown)
            Assert.True(stated?.Contains(shown, StringComparison.Ordinal), $"The default of {type.Name}.{option.Name} is {shown}: {text}");
        return
        [
            $"`{option.Name}`",
            stated
                ?? (
                    text.Contains("Required", StringComparison.Ordinal) ? "required"
                    : Options.ContainsKey(option.PropertyType.Name) ? $"see `{option.PropertyType.Name}`"
                    : "none"
                ),
            inherited is null
                ? Spaces().Replace(Default().Replace(text, "").Replace("Required.", "", StringComparison.Ordinal), " ").Trim()
                : $"See `{Name(inherited, type)}`.",
            SiloDifferences.All.GetValueOrDefault((type.Name, option.Name))?.Text
                ?? throw new InvalidOperationException(
                    $"What happens if one silo has another {type.Name}.{option.Name}? Add the answer to {nameof(SiloDifferences)}."
                ),
        ];
    }

    private static object New(Type type)
    {
        var constructor = type.GetConstructors().Single();
        return constructor.Invoke([.. constructor.GetParameters().Select(parameter => parameter.DefaultValue)]);
    }

    private static string Text(XElement comment, Type type) =>
        Spaces()
            .Replace(
                string.Concat(
                    comment
                        .Nodes()
                        .Select(node =>
                            node is XElement element
                                ? $"`{(element.Attribute("cref") is { } cref ? Name(cref.Value, type) : element.Value)}`"
                                : ((XText)node).Value
                        )
                ),
                " "
            )
            .Trim();

    /// <summary>What a reader calls a member: with its class, unless that is the one of the table.</summary>
    private static string Name(string cref, Type type)
    {
        var parts = cref.Split('(')[0].Split('.', ':');
        return cref.StartsWith("T:", StringComparison.Ordinal) || parts[^2] == type.Name ? parts[^1] : $"{parts[^2]}.{parts[^1]}";
    }

    /// <summary>A value as comments write it; null if there is none, or if it is no single value.</summary>
    private static string? Shown(object? value) =>
        value switch
        {
            bool flag => flag ? "true" : "false",
            int or long => Size(Convert.ToInt64(value, CultureInfo.InvariantCulture)),
            double number => number.ToString(CultureInfo.InvariantCulture),
            TimeSpan { TotalSeconds: < 1 } time => $"{time.TotalMilliseconds} ms",
            TimeSpan { TotalMinutes: < 1 } time => string.Create(CultureInfo.InvariantCulture, $"{time.TotalSeconds} s"),
            TimeSpan { TotalMinutes: 1 } => "1 minute",
            TimeSpan { TotalDays: 1 } => "1 day",
            TimeSpan { TotalDays: > 1 } time => $"{time.TotalDays} days",
            TimeSpan time => $"{time.TotalMinutes} minutes",
            _ => null,
        };

    private static string Size(long number) =>
        number >= 1 << 20 && number % (1 << 20) == 0 ? $"{number >> 20} MiB"
        : number >= 1 << 14 && number % (1 << 10) == 0 ? $"{number >> 10} KiB"
        : number.ToString("N0", CultureInfo.InvariantCulture);

    private static long ValueOf(string constant)
    {
        var (type, field) = (constant[..constant.LastIndexOf('.')], constant[(constant.LastIndexOf('.') + 1)..]);
        return Convert.ToInt64(
            Packages
                .Select(package => package.GetType(type))
                .Single(found => found is not null)!
                .GetField(field, BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic)!
                .GetRawConstantValue(),
            CultureInfo.InvariantCulture
        );
    }

    private static IHost Build(AskedSettings settings, Action<IHostApplicationBuilder> configure)
    {
        var builder = Host.CreateEmptyApplicationBuilder(null);
        ((IConfigurationBuilder)builder.Configuration).Add(settings);
        configure(builder);
        return builder.Build();
    }

    private static string Keys(AskedSettings settings, string section) =>
        string.Join(", ", settings.Keys.Where(key => key.StartsWith($"{section}:")).Select(key => $"`{key[(section.Length + 1)..]}`"));

    [GeneratedRegex(@"(?<=^|\. )Default: (.+?)\.(?= |$)")]
    private static partial Regex Default();

    [GeneratedRegex(@"\s+")]
    private static partial Regex Spaces();

    private sealed class Job : IScheduledJob, IClusterSingleton
    {
        public Task ExecuteAsync(ScheduledAttempt attempt, CancellationToken lost) => Task.CompletedTask;

        public Task ExecuteAsync(Leadership term, CancellationToken lost) => Task.CompletedTask;
    }
}
