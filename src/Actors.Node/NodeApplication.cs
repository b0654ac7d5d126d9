using Actors.Node.Configuration;
using Actors.Node.Http;
using Actors.Node.Lifetime;
using Actors.Server.Clustering.Hosting;
using Actors.Server.Hosting;
using Microsoft.Extensions.Options;
using Orleans.Configuration;

namespace Actors.Node;

/// <summary>The process: a web application with a silo that has no grain of an application.</summary>
internal static class NodeApplication
{
    /// <param name="arguments">What the command line sets, by configuration key.</param>
    /// <inheritdoc cref="ServerProcess.RunAsync"/>
    public static Task<int> RunAsync(IReadOnlyDictionary<string, string?> arguments) =>
        ServerProcess.RunAsync(async stop =>
        {
            var builder = ReadFiles();
            var settings = NodeSettings.From(builder.Configuration, arguments);
            foreach (var key in NodeSettings.UnknownKeys(builder.Configuration))
                await Console.Error.WriteLineAsync($"Warning: the setting {key} is unknown, and has no effect. --help lists the settings.");
            await using var application = ServerProcess.Build(builder, () =>
            {
                builder.AddNodeHttp(settings);
                HttpServer.TakeFromHost(builder);
                NodeSilo.AddTo(builder);
            });
            await RunAsync(application, settings, stop);
        });

    private static WebApplicationBuilder ReadFiles()
    {
        try
        {
            return WebApplication.CreateBuilder().RequireReadableFiles();
        }
        // The message names the file.
        catch (InvalidDataException exception)
        {
            throw new SettingsException($"{exception.Message} {exception.GetBaseException().Message}");
        }
    }

    private static async Task RunAsync(WebApplication application, NodeSettings settings, StopSignal stop)
    {
        var (node, silo) = (ReadNode(application.Services), application.Services.GetRequiredService<NodeSilo>());
        application.UseNodeHttp(settings);
        var http = HttpServer.Of(application);
        using var told = stop.Told.Register(application.Lifetime.StopApplication);
        try
        {
            await HttpHosting.StartAsync(http.StartAsync, settings.Http, stop.Told);
            NodeHttp.RefuseOpen(settings, application.Urls);
            _ = UnitStatus.ShowAsync(silo, application.Lifetime.ApplicationStopping);
            await silo.JoinAsync(application, stop.Told);
            var cluster = application.Services.GetRequiredService<IOptions<ClusterOptions>>().Value.ClusterId;
            var problem = await silo.ProblemAsync(WriteOnceHealthChecksBuilderExtensions.Node);
            Console.WriteLine(Welcome.Of(node, cluster, problem, HttpAddress.ToVisit(application.Urls), settings.Api));
            await ServerProcess.ServeAsync(application.Lifetime.ApplicationStopping);
        }
        finally
        {
            stop.Begin(exitCode: stop.Told.IsCancellationRequested ? 0 : 1);
            application.Lifetime.StopApplication();
            await HttpHosting.StopAsync(http.StopAsync);
            if (application.Lifetime.ApplicationStarted.IsCancellationRequested)
                await silo.LeaveAsync(application);
        }
    }

    /// <summary>Has the packages check their options, before anything listens.</summary>
    private static WriteOnceNodeOptions ReadNode(IServiceProvider services)
    {
        try
        {
            var node = services.GetRequiredService<IOptions<WriteOnceNodeOptions>>().Value;
            _ = services.GetRequiredService<IOptions<WriteOnceClusteringOptions>>().Value;
            return node;
        }
        catch (OrleansConfigurationException exception)
        {
            throw SettingsException.Of(exception);
        }
    }
}
