using System.Diagnostics;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Text.Json;
using Actors.Protocol.Node;
using Actors.Settings;
using Actors.Silo.Configuration;
using Actors.Silo.Http;
using Actors.Silo.Http.Callers;
using Actors.Silo.Nodes;
using Microsoft.Extensions.Hosting.Systemd;

namespace Actors.Silo;

/// <summary>The process: a web application, and the nodes behind it.</summary>
internal static class SiloApplication
{
    /// <param name="arguments">What the command line sets, by configuration key.</param>
    /// <returns>The exit code: 0 stopped, 1 could not run, 2 bad configuration.</returns>
    public static async Task<int> RunAsync(IReadOnlyDictionary<string, string?> arguments)
    {
        using var stop = new StopSignal();
        try
        {
            await using var application = Build(arguments);
            await RunAsync(application, stop);
            return 0;
        }
        catch (SettingsException exception)
        {
            await Console.Error.WriteLineAsync(exception.Message);
            return 2;
        }
        catch (Exception exception) when (exception is StartException or StoreException or IOException or SocketException)
        {
            await Console.Error.WriteLineAsync(exception.Message);
            return 1;
        }
        catch (OperationCanceledException) when (stop.Told.IsCancellationRequested)
        {
            // The process was stopped while it was starting.
            return 0;
        }
    }

    private static WebApplication Build(IReadOnlyDictionary<string, string?> arguments)
    {
        // The settings are beside the program, not in the working directory.
        var builder = ReadFiles(AppContext.BaseDirectory);
        builder.Configuration.AddInMemoryCollection(arguments);
        foreach (var mistake in SettingMistakes.In(builder.Configuration))
            Console.Error.WriteLine($"Warning: {mistake}");
        var settings = SiloSettings.From(builder.Configuration);
        OpenAddresses.RefusePorts(settings);
        builder.Services.AddNodes(settings);
        builder.AddApi(settings);
        var application = builder.Build();
        application.UseApi(settings);
        return application;
    }

    /// <summary>Reads appsettings.json, and what the environment sets.</summary>
    /// <exception cref="SettingsException">The file is wrong.</exception>
    internal static WebApplicationBuilder ReadFiles(string directory)
    {
        try
        {
            return WebApplication.CreateBuilder(new WebApplicationOptions { ContentRootPath = directory });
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
            // HTTP starts before the nodes and stops before them. So a caller learns that a node still waits for others.
            await StartHttpAsync(application, settings, stop.Told);
            OpenAddresses.RefuseHttp(settings, application.Urls);
            await nodes.StartAsync(application.Lifetime.ApplicationStopping);
            await application.Services.GetRequiredService<ServedMachines>().ReadAsync().WaitAsync(application.Lifetime.ApplicationStopping);
            application.Services.GetRequiredService<EarlierSpellings>().Begin();
            await Welcome.PrintAsync(settings, nodes.All, application.Urls, application.Services.GetRequiredService<OwnMachine>());
            // Does nothing if no service manager has started the process.
            new SystemdNotifier().Notify(ServiceState.Ready);
            // This makes .NET load what it needs to find source lines. Otherwise the first connection that fails does so, and keeps the
            // thread that receives everything busy for 20 to 50 ms.
            _ = new StackTrace(fNeedFileInfo: true).ToString();
            await Task.Delay(Timeout.Infinite, application.Lifetime.ApplicationStopping)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
        finally
        {
            stop.Begin(exitCode: stop.Told.IsCancellationRequested ? 0 : 1);
            await StopHttpAsync(application);
            await nodes.StopAsync();
        }
    }

    private static async Task StartHttpAsync(WebApplication application, SiloSettings settings, CancellationToken cancellationToken)
    {
        try
        {
            await application.StartAsync(cancellationToken);
        }
        catch (Exception exception)
            when (exception is InvalidOperationException or CryptographicException && settings.Urls.Any(HttpAddress.IsHttps))
        {
            throw new SettingsException(
                $"HTTPS needs a certificate that can be read ({exception.Message.Split('\n')[0].Trim()}). "
                    + "Set --tls-ca, --tls-cert and --tls-key, or Kestrel__Certificates__Default__Path and "
                    + "Kestrel__Certificates__Default__Password, or serve http:// addresses only."
            );
        }
        catch (FormatException exception)
        {
            throw new SettingsException($"The section Kestrel:Endpoints is wrong: {exception.Message}");
        }
    }

    private static async Task StopHttpAsync(WebApplication application)
    {
        try
        {
            await application.StopAsync();
        }
        catch (Exception exception) when (exception is OperationCanceledException or AggregateException)
        {
            // Requests under way did not end in time.
        }
    }
}
