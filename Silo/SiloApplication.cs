using System.Text.Json;
using Actors.Node.Configuration;
using Actors.Node.Http;
using Actors.Node.Lifetime;
using Actors.Settings;
using Actors.Silo.Configuration;
using Actors.Silo.Http;
using Actors.Silo.Http.Callers;
using Actors.Silo.Nodes;
using Actors.Storage.RocksDb;

namespace Actors.Silo;

/// <summary>The process: a web application, and the nodes behind it.</summary>
internal static class SiloApplication
{
    /// <param name="arguments">What the command line sets, by configuration key.</param>
    /// <inheritdoc cref="ServerProcess.RunAsync"/>
    public static Task<int> RunAsync(IReadOnlyDictionary<string, string?> arguments) =>
        ServerProcess.RunAsync(async stop =>
        {
            await using var application = Build(arguments);
            await RunAsync(application, stop);
        });

    private static WebApplication Build(IReadOnlyDictionary<string, string?> arguments)
    {
        // The settings are beside the program, not in the working directory.
        var builder = ReadFiles(AppContext.BaseDirectory);
        builder.Configuration.AddInMemoryCollection(arguments);
        foreach (var mistake in SettingMistakes.In(builder.Configuration))
            Console.Error.WriteLine($"Warning: {mistake}");
        var settings = SiloSettings.From(builder.Configuration);
        OpenAddresses.RefusePorts(settings);
        var application = ServerProcess.Build(builder, () =>
        {
            builder.Services.AddNodes(settings);
            builder.AddApi(settings);
        });
        application.UseApi(settings);
        return application;
    }

    /// <summary>Reads appsettings.json, and what the environment sets.</summary>
    /// <exception cref="SettingsException">The file is wrong.</exception>
    internal static WebApplicationBuilder ReadFiles(string directory)
    {
        try
        {
            return WebApplication.CreateBuilder(new WebApplicationOptions { ContentRootPath = directory }).RequireReadableFiles();
        }
        // The message names the file.
        catch (InvalidDataException exception)
        {
            var cause = exception.GetBaseException();
            var reason = cause is JsonException json ? JsonMistake.Of(json, null, JsonSerializerOptions.Default) : cause.Message;
            throw new SettingsException($"{exception.Message} {reason}");
        }
    }

    private static async Task RunAsync(WebApplication application, StopSignal stop)
    {
        var (nodes, settings) = (
            application.Services.GetRequiredService<LocalNodes>(),
            application.Services.GetRequiredService<SiloSettings>()
        );
        using var told = stop.Told.Register(application.Lifetime.StopApplication);
        try
        {
            if (Descriptors.Limit() is var limit && settings.LocalNodes.Count() is var count && limit < ConnectionSettings.Kept(count))
                await Console.Error.WriteLineAsync(
                    $"Warning: this process may open {limit} descriptors, and {count} nodes "
                        + $"need {ConnectionSettings.Kept(count)} or more. Raise ulimit -n."
                );
            await HttpHosting.StartAsync(application.StartAsync, settings.Http, stop.Told);
            OpenAddresses.RefuseHttp(settings, application.Urls);
            await nodes.StartAsync(application.Lifetime.ApplicationStopping);
            await application.Services.GetRequiredService<ServedMachines>().ReadAsync().WaitAsync(application.Lifetime.ApplicationStopping);
            await Welcome.PrintAsync(settings, nodes.All, application.Urls, application.Services.GetRequiredService<OwnMachine>());
            await ServerProcess.ServeAsync(application.Lifetime.ApplicationStopping);
        }
        finally
        {
            stop.Begin(exitCode: stop.Told.IsCancellationRequested ? 0 : 1);
            await HttpHosting.StopAsync(application.StopAsync);
            await nodes.StopAsync();
        }
    }
}
