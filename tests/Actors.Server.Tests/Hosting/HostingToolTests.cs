using Actors.Server.Node;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Tests;

public sealed class HostingToolTests
{
    /// <summary>The settings are those of production, without what only its processes are given.</summary>
    [Theory(Timeout = Hang.AfterMs)]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_tool_gets_the_endpoints_and_services_without_a_store_or_a_cluster(bool isSilo)
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        builder.Configuration["Orleans:Clustering:ProviderType"] = "WriteOnce";
        builder.Configuration["Orleans:Clustering:Nodes:n1"] = "127.0.0.1:1";
        builder.Configuration["Orleans:Clustering:Tls:CaFile"] = "missing.pem";
        new HostingTool("GetDocument.Insider").Add(builder.Services);
        _ = isSilo ? builder.UseOrleans() : builder.UseOrleansClient();
        builder.Services.AddSingleton<IHostedService>(_ => throw new InvalidOperationException("It would call grains."));

        await using var application = builder.Build();
        application.Services.GetRequiredService<IGrainFactory>();
        application.Services.GetRequiredService<IRegisters>();
        application.MapGet("/", () => "");
        await application.StartAsync(TestContext.Current.CancellationToken);

        Assert.Single(application.Services.GetRequiredService<EndpointDataSource>().Endpoints);
        Assert.False(Directory.Exists("tool"));
    }
}
