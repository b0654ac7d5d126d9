using System.IO.Compression;
using System.Reflection;
using System.Runtime.Loader;
using System.Text;
using Actors.GrainState.Json;
using Actors.GrainState.Storage;
using Actors.GrainState.Versions;
using Actors.Infrastructure;
using Actors.Protocol.Register;
using Actors.Server.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Orleans.Serialization;
using Orleans.Storage;

namespace Actors.GrainState.Tests;

/// <summary>The grain storages of silos of several releases, on the same registers. No silo is started.</summary>
internal sealed class StateSilos : IDisposable
{
    private const int BytesMax = 1024 * 1024;

    private static readonly Lazy<Assembly> Log04 = new(() => Load("0.4", "Actors.Log.dll")),
        GrainState06 = new(() => Load("0.6", "Actors.GrainState.dll")),
        GrainState07 = new(() => Load("0.7", "Actors.GrainState.dll")),
        GrainState08 = new(() => Load("0.8", "Actors.GrainState.dll"));

    private readonly MemoryRegisters _registers = new();
    private readonly List<IHost> _silos = [];

    public LogLines Log { get; } = new();

    public RunningClasses Others { get; } = new();

    public IEnumerable<string> Warnings => Log.All.Where(line => line.Level is LogLevel.Warning).Select(line => line.Text);

    public IGrainStorage Present(Dictionary<string, Type>? formerNames = null) =>
        With(options =>
        {
            foreach (var (name, type) in formerNames ?? [])
                options.FormerNames[name] = type;
        });

    public IGrainStorage With(Action<WriteOnceGrainStorageOptions> configure) => Build(_ => { }, configure);

    public IGrainStorage WithJson(Action<Newtonsoft.Json.JsonSerializerSettings> configure) =>
        Build(services => services.Configure<OrleansJsonSerializerOptions>(options => configure(options.JsonSerializerSettings)));

    /// <summary>It has Orleans' own serializer.</summary>
    public IGrainStorage Release03(Action<IServiceCollection>? add = null) =>
        Released(add, services => services.GetRequiredService<IGrainStorageSerializer>());

    /// <summary>It has the serializer from the assembly of the release.</summary>
    public IGrainStorage Release04() => Released(null, services =>
        {
            var settings = SettingsOf(services);
            var names = Create("StateTypeNames", settings.SerializationBinder!, new Dictionary<string, Type>());
            return (IGrainStorageSerializer)Create("StateJson", settings, names);
        });

    public IGrainStorage Release06(Action<IServiceCollection>? add = null) => Released(add, Serializer06);

    public IGrainStorage Release07(Action<IServiceCollection> add) => Released(add, Serializer07);

    /// <summary>The serializer that release 0.6 chooses among these services, from the assembly of the release.</summary>
    public static IGrainStorageSerializer Serializer06(IServiceProvider services)
    {
        if (services.GetRequiredService<IGrainStorageSerializer>() is var shared and not JsonGrainStorageSerializer)
            return shared;
        var create = GrainState06.Value.GetType("Actors.GrainState.Json.StateJson", throwOnError: true)!.GetMethod("For")!;
        object[] arguments = ["Default", SettingsOf(services), new Dictionary<string, Type>(), BytesMax, NullLogger.Instance];
        return (IGrainStorageSerializer)create.Invoke(null, arguments)!;
    }

    /// <summary>The same for release 0.7, with its guards.</summary>
    public static IGrainStorageSerializer Serializer07(IServiceProvider services) => Guarded(GrainState07.Value, services, []);

    /// <summary>The same for release 0.8, without its notices.</summary>
    public static IGrainStorageSerializer Serializer08(IServiceProvider services) => Guarded(GrainState08.Value, services, [null]);

    /// <summary>The same for the present release.</summary>
    public static IGrainStorageSerializer PresentOf(IServiceProvider services)
    {
        var setup = new StateSetup("Default", new Dictionary<string, Type>(), [], int.MaxValue);
        var serializers = new StateSerializers(setup, SettingsOf(services), NullLogger.Instance);
        var shared = services.GetRequiredService<IGrainStorageSerializer>();
        return shared is JsonGrainStorageSerializer ? serializers.Json() : serializers.Around(shared);
    }

    /// <summary>The form that a serializer of release 0.8 or later records in each version.</summary>
    public static int? FormOf(IGrainStorageSerializer serializer) =>
        (int?)
            ((string[])["Present", "Form", "Bits"]).Aggregate((object?)serializer, (owner, name) =>
                owner?.GetType().GetProperty(name)?.GetValue(owner)
            );

    private static IGrainStorageSerializer Guarded(Assembly release, IServiceProvider services, object?[] further)
    {
        var setup = New("StateSetup", "Default", new Dictionary<string, Type>(), new List<Type>(), BytesMax, () => false);
        var serializers = New("StateSerializers", [setup, SettingsOf(services), NullLogger.Instance, .. further]);
        var shared = services.GetRequiredService<IGrainStorageSerializer>();
        return shared is JsonGrainStorageSerializer ? Call("Json") : Call("Around", shared);

        IGrainStorageSerializer Call(string method, params object[] arguments) =>
            (IGrainStorageSerializer)serializers.GetType().GetMethod(method)!.Invoke(serializers, arguments)!;

        object New(string type, params object?[] arguments) =>
            Activator.CreateInstance(release.GetType($"Actors.GrainState.Json.{type}", throwOnError: true)!, arguments)!;
    }

    /// <summary>What the newest silo lists about its states.</summary>
    public async Task<IEnumerable<Finding>> ProblemsAsync()
    {
        var sources = _silos[^1]
            .Services.GetServices<IProblemSource>()
            .Where(each => each.GetType().Assembly == typeof(StateCodec).Assembly);
        return (await Task.WhenAll(sources.Select(each => each.FindProblemsAsync(CancellationToken.None)))).SelectMany(found => found);
    }

    /// <summary>The JSON that was last written under a name.</summary>
    public string Stored(string name = "state") => Encoding.UTF8.GetString(Last(name).Value.Value.Bytes.Span);

    /// <summary>Writes the latest version once more, as the activation of a fenced grain does.</summary>
    public async Task TakeAsync()
    {
        var log = _silos[^1].Services.GetRequiredService<GrainLogs>().StateOf(new GrainStateId(CartStorage.Grain, "state"));
        await log.TakeAsync(await log.FindAsync(0));
    }

    /// <summary>Changes what is stored.</summary>
    public void Replace(Func<string, string> change)
    {
        var (key, stored) = Last("state");
        _registers.Damage(
            key,
            new Proposal(stored.Id, new RegisterValue(Encoding.UTF8.GetBytes(change(Stored())), stored.Value.ContentType))
        );
    }

    public static async Task WriteAsync<T>(IGrainStorage silo, T value, string name = "state")
    {
        var state = new GrainState<T>();
        await silo.ReadStateAsync(name, CartStorage.Grain, state);
        state.State = value;
        await silo.WriteStateAsync(name, CartStorage.Grain, state);
    }

    public static async Task<T> ReadAsync<T>(IGrainStorage silo, string name = "state")
    {
        var state = new GrainState<T>();
        await silo.ReadStateAsync(name, CartStorage.Grain, state);
        Assert.True(state.RecordExists);
        return state.State!;
    }

    /// <summary>The serializer of a new silo, without the storage and its first check of each class.</summary>
    public IGrainStorageSerializer SerializerOf(Func<StateSilos, IGrainStorage> silo)
    {
        silo(this);
        return _silos[^1]
            .Services.GetRequiredService<IOptionsMonitor<WriteOnceGrainStorageOptions>>()
            .Get("Default")
            .GrainStorageSerializer;
    }

    public IServiceProvider ServicesOf(Action<IServiceCollection> add)
    {
        Build(add);
        return _silos[^1].Services;
    }

    public void Dispose() => _silos.ForEach(static silo => silo.Dispose());

    private static Assembly Load(string version, string file)
    {
        using var release = ZipFile.OpenRead(Path.Combine(AppContext.BaseDirectory, "Golden", "serializers.zip"));
        using var bytes = new MemoryStream();
        release.GetEntry($"{version}/{file}")!.Open().CopyTo(bytes);
        bytes.Position = 0;
        // With attributes of its own, Orleans does not take it for a part of the silos.
        var context = new AssemblyLoadContext(version);
        context.LoadFromAssemblyPath(typeof(ApplicationPartAttribute).Assembly.Location);
        return context.LoadFromStream(bytes);
    }

    private static object Create(string type, params object[] arguments) =>
        Activator.CreateInstance(Log04.Value.GetType($"Actors.Log.GrainStorage.{type}", throwOnError: true)!, ["Default", .. arguments])!;

    private KeyValuePair<RegisterKey, Proposal> Last(string name) =>
        _registers
            .Decided.Where(register => register.Key.Value.Contains($"/{Uri.EscapeDataString(name)}/", StringComparison.Ordinal))
            .MaxBy(register => register.Key.Value, StringComparer.Ordinal);

    public static Newtonsoft.Json.JsonSerializerSettings SettingsOf(IServiceProvider services) =>
        services.GetRequiredService<IOptions<OrleansJsonSerializerOptions>>().Value.JsonSerializerSettings;

    /// <summary>A storage that uses a serializer without the checks of the present release.</summary>
    private WriteOnceGrainStorage Released(Action<IServiceCollection>? add, Func<IServiceProvider, IGrainStorageSerializer> create)
    {
        Build(each =>
        {
            add?.Invoke(each);
            each.AddKeyedSingleton("Default", (provider, _) => create(provider));
        });
        var services = _silos[^1].Services;
        var codec = ActivatorUtilities.CreateInstance<StateCodec>(services, "Default", create(services), BytesMax);
        return new(
            "Default",
            services.GetRequiredService<GrainLogs>(),
            codec,
            () => null,
            services.GetRequiredService<IGrainContextAccessor>()
        );
    }

    public IGrainStorage Build(Action<IServiceCollection> add, Action<WriteOnceGrainStorageOptions>? configure = null)
    {
        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Logging.AddProvider(Log);
        add(builder.Services.AddSingleton<IRegisters>(_registers).AddSingleton<IRunningClasses>(Others));
        builder.UseOrleans(silo => silo.UseLocalhostClustering().AddWriteOnceGrainStorageAsDefault(configure ?? (_ => { })));
        builder.Services.AddSingleton<IGrainContextAccessor, NoCaller>();
        _silos.Add(builder.Build());
        return _silos[^1].Services.GetRequiredKeyedService<IGrainStorage>("Default");
    }

    internal sealed class RunningClasses : IRunningClasses
    {
        public bool Differ { get; set; }

        /// <summary>Whether the silos have yet to hear of the silo that differs.</summary>
        public bool IsUnheard { get; set; }

        /// <summary>The read of the membership.</summary>
        public Task Membership { get; set; } = Task.CompletedTask;

        public int Questions { get; private set; }

        public bool MayDiffer(GrainType grain, IEnumerable<Type>? classes) => ++Questions > 0 && Differ && !IsUnheard;

        public async Task<bool> MayDifferAsync(GrainType grain, IEnumerable<Type> classes)
        {
            await Membership;
            return ++Questions > 0 && Differ;
        }
    }

    /// <summary>Orleans' accessor brings the whole runtime, whose catalog collects all garbage of the process.</summary>
    private sealed class NoCaller : IGrainContextAccessor
    {
        public IGrainContext GrainContext => null!;
    }
}
