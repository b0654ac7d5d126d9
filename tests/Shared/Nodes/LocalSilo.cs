using Actors.Operations;
using Actors.Server.Clustering;
using Actors.Server.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Actors.Testing;

/// <summary>One node on a real directory, for tests of the lines that set a silo up.</summary>
internal sealed class LocalSilo : IAsyncDisposable
{
    private const string Node = "n1";

    private readonly NodeSet _nodes = new(1);
    private Func<IHost> _build = null!;
    private ISiloBuilder? _used;

    public LogLines Log { get; } = new();

    public IServiceProvider Services => _nodes.Services(Node);

    /// <summary>Calls <c>UseWriteOnce</c>, which otherwise comes after all other lines.</summary>
    public ISiloBuilder Use(ISiloBuilder silo) =>
        (_used = silo).UseWriteOnce(
            (WriteOnceNodeOptions options) =>
            {
                _nodes.Fill(options, Node);
                options.Acceptors = 1;
            }
        );

    public static ISiloBuilder InDevelopment(ISiloBuilder silo)
    {
        var environment = silo.Services.Last(service => service.ServiceType == typeof(IHostEnvironment)).ImplementationInstance;
        ((IHostEnvironment)environment!).EnvironmentName = Environments.Development;
        return silo;
    }

    /// <param name="configure">The lines.</param>
    /// <param name="providers">Providers in the configuration, such as <c>GrainStorage:x=Memory</c>.</param>
    public Task StartAsync(Action<ISiloBuilder> configure, params string[] providers)
    {
        var settings = providers
            .Select(each => each.Split('='))
            .ToDictionary(each => $"Orleans:{each[0]}:ProviderType", each => (string?)each[1]);
        _build = () => SiloHosts.Build(builder => builder.UseOrleans(Configure).Logging.AddProvider(Log), settings);
        return _nodes.StartAsync(Node, _build());

        void Configure(ISiloBuilder silo)
        {
            configure(silo);
            if (_used != silo)
                Use(silo);
        }
    }

    public Task StartGuestAsync(Action<ISiloBuilder> configure) =>
        _nodes.StartGuestAsync("guest", silo => configure(silo.ConfigureLogging(logging => logging.AddProvider(Log))));

    /// <summary>Demands that the start fails for a provider in memory, such as <c>grain storage 'x'</c>.</summary>
    public async Task RequireRefusalAsync(string subject, Action<ISiloBuilder> configure, params string[] providers)
    {
        var refusal = await Assert.ThrowsAsync<OrleansConfigurationException>(() => StartAsync(configure, providers));
        Assert.StartsWith($"The {subject} is in memory", refusal.Message, StringComparison.Ordinal);
    }

    public async Task KillAndStartAsync()
    {
        await _nodes.KillAsync(Node);
        await _nodes.StartAsync(Node, _build());
    }

    /// <summary>Demands that the status and the log have exactly these problems of providers, each as <c>name: subject</c>.</summary>
    public async Task<List<ClusterProblem>> RequireProviderProblemsAsync(params string[] expected)
    {
        IReadOnlyList<ClusterProblem> all = [];
        await Eventually.IsAsync("all silos report", async () =>
        {
            all = (await Services.GetRequiredService<IClusterOperator>().GetStatusAsync()).Problems;
            return all.All(problem => problem.Name != "problems-unknown");
        });
        var found = all.Where(problem => problem.Name.StartsWith("provider-", StringComparison.Ordinal)).ToList();
        Assert.Equal(expected.Order(), found.Select(problem => $"{problem.Name}: {problem.Subject}").Order());
        Assert.All(found, problem => Assert.Equal(problem.Name == "provider-unused", problem.IsNotice));
        var warnings = Log.All.Where(line => line is { Category: "Actors.Providers.ProviderProblems", Level: LogLevel.Warning });
        Assert.Equal(
            found.Select(problem => $"{problem.Detail} {problem.Remedy}").Order(),
            warnings.Select(line => line.Text).Distinct().Order()
        );
        return found;
    }

    public ValueTask DisposeAsync() => _nodes.DisposeAsync();
}
