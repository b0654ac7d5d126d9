using Actors.Operations;
using Actors.Server.Clustering;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Orleans.Configuration;
using Orleans.Runtime.Messaging;

namespace Actors.Server.Tests;

/// <summary>A node without the application's classes, with guests and clients.</summary>
public sealed class BesideServersTests : IAsyncDisposable
{
    private readonly NodeSet _nodes = new(1);

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public ValueTask DisposeAsync() => _nodes.DisposeAsync();

    [Fact(Timeout = Hang.AfterMs)]
    public async Task While_no_guest_runs_a_client_gets_the_exception_of_an_outage()
    {
        await StartServerAsync();
        var lacksTypes = true;
        using var host = SiloHosts.Build(builder =>
            builder.UseOrleansClient(orleans =>
                orleans
                    .UseWriteOnce(options => options.Nodes["n1"] = _nodes.Nodes["n1"])
                    // In this process, the server has the types after all.
                    .AddOutgoingGrainCallFilter(call =>
                        lacksTypes && call.Grain is ICartGrain ? throw new TypeLoadException() : call.Invoke()
                    )
            )
        );
        await host.StartAsync(Token);
        var client = host.Services.GetRequiredService<IClusterClient>();

        Assert.Throws<ConnectionFailedException>(() => client.GetGrain<ICartGrain>("ada"));
        Assert.Throws<ConnectionFailedException>(() => client.GetGrain<IKeeperGrain<int>>("ada"));
        await host.Services.GetRequiredService<IRegisters>().WriteOnce<int>("order").TryInitializeAsync(1, cancellationToken: Token);
        Assert.False((await StatusAsync(_ => true)).IsFromServer, "Without any guest so far, the node may be an application.");

        await _nodes.StartGuestAsync("shop");
        await Eventually.IsAsync(() => Record.Exception(() => client.GetGrain<ICartGrain>("ada")) is null);
        client.GetGrain<IKeeperGrain<int>>("ada");
        await Assert.ThrowsAsync<TypeLoadException>(() => client.GetGrain<ICartGrain>("ada").AddAsync(1));

        await _nodes.StopAsync("shop");
        await host.Services.GetRequiredService<IClusterManifestProvider>().Updates.FirstAsync(now => now.Silos.Count() == 2, Token);
        var cart = client.GetGrain<ICartGrain>("ada");
        await Assert.ThrowsAsync<ConnectionFailedException>(() => cart.AddAsync(1));
        await StatusAsync(status => status.Headline.StartsWith("No guest runs", StringComparison.Ordinal));
        await host.StopAsync(Token);
    }

    [Theory(Timeout = Hang.AfterMs)]
    [InlineData(null, 30, "default on shop; none on n1")]
    [InlineData("true", 3600, "RangeLeaseDuration")]
    public async Task A_server_that_lacks_the_directory_of_the_guests_is_a_problem(string? setting, int leaseSeconds, string detail)
    {
        await StartServerAsync(setting);
        await StartGuestAsync(leaseSeconds);

        var status = await StatusAsync(status => status.Problems.Any(problem => problem is { Name: "directory-mixed", IsNotice: false }));

        Assert.Contains(detail, status.Problems.Single(problem => problem.Name == "directory-mixed").Detail, StringComparison.Ordinal);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_setting_gives_a_server_the_distributed_directory_and_leaves_it_a_server()
    {
        await StartServerAsync("true");
        await StartGuestAsync(leaseSeconds: null);

        await _nodes.Services("shop").GetRequiredService<IGrainFactory>().GetGrain<ICartGrain>("ada").AddAsync(1);

        Assert.NotNull(_nodes.Services("n1").GetKeyedService<Orleans.GrainDirectory.IGrainDirectory>("default"));
        var status = await StatusAsync(status => status is { IsFromServer: true, Guests: ["shop"] });
        Assert.DoesNotContain(status.Problems, problem => problem.Name is "directory-mixed" or "silos-differ");
    }

    private Task StartServerAsync(string? directory = null) =>
        _nodes.StartAsync(node =>
            SiloHosts.Build(builder =>
            {
                builder.Configuration.AddInMemoryCollection([
                    new("Orleans:Clustering:ProviderType", "WriteOnce"),
                    new("Orleans:Clustering:Acceptors", "1"),
                    new("Orleans:Clustering:DistributedDirectory", directory),
                ]);
                builder.UseOrleans(silo => silo.UseWriteOnce(options => _nodes.Fill(options, node)));
                builder.Services.PostConfigure<GrainTypeOptions>(grains =>
                    grains.Classes.RemoveWhere(grain => grain.Assembly.GetName().Name is not ("Actors.Server" or "Orleans.Runtime"))
                );
            })
        );

#pragma warning disable ORLEANSEXP003 // Orleans' distributed directory is experimental.
    private Task StartGuestAsync(int? leaseSeconds) =>
        _nodes.StartGuestAsync("shop", silo =>
            silo.AddDistributedGrainDirectory()
                .Configure<GrainDirectoryOptions>(options =>
                    options.RangeLeaseDuration = leaseSeconds is { } seconds ? TimeSpan.FromSeconds(seconds) : options.RangeLeaseDuration
                )
        );
#pragma warning restore ORLEANSEXP003

    private async Task<ClusterStatus> StatusAsync(Func<ClusterStatus, bool> isRight)
    {
        ClusterStatus? last = null;
        await Eventually.IsAsync(
            () => $"the status is right: {last?.Headline} {string.Join(' ', last?.Problems ?? [])}",
            async () => isRight(last = await _nodes.Services("n1").GetRequiredService<IClusterOperator>().GetStatusAsync(Token))
        );
        return last!;
    }
}
