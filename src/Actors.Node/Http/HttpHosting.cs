using System.Security.Cryptography;
using Actors.Node.Configuration;
using Actors.Protocol.Register;
using Microsoft.AspNetCore.HostFiltering;

namespace Actors.Node.Http;

/// <summary>Sets up, starts and stops the HTTP of a process with nodes. It starts before the nodes and stops before them, so a caller
/// learns that a node still waits for others.</summary>
internal static class HttpHosting
{
    private static readonly TimeSpan StopWithin = TimeSpan.FromSeconds(2);

    public static void AddHttp(this WebApplicationBuilder builder, HttpSettings settings)
    {
        CallerLines.AddTo(builder.Services);
        builder.WebHost.UseUrls([.. settings.Urls.Select(HttpAddress.ToListen)]);
        builder.WebHost.ConfigureKestrel(kestrel =>
            (kestrel.AddServerHeader, kestrel.Limits.MaxRequestBodySize) = (false, RegisterValue.MaxBytes)
        );
        builder.Services.Configure<RouteHandlerOptions>(routes => routes.ThrowOnBadRequest = true);
        // The setting of this name is read by RequestHosts.
        builder.Services.Configure<HostFilteringOptions>(hosts => hosts.AllowedHosts = [HttpSettings.AnyHost]);
        builder.Services.AddMetricsExport();
    }

    public static async Task StartAsync(Func<CancellationToken, Task> start, HttpSettings settings, CancellationToken cancellationToken)
    {
        try
        {
            await start(cancellationToken);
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
        catch (Exception exception)
            when (exception is FormatException or InvalidOperationException { Source: "Microsoft.AspNetCore.Server.Kestrel.Core" })
        {
            throw new SettingsException($"The section Kestrel:Endpoints is wrong: {exception.Message}");
        }
    }

    public static async Task StopAsync(Func<CancellationToken, Task> stop)
    {
        using var late = new CancellationTokenSource(StopWithin);
        try
        {
            await stop(late.Token);
        }
        catch (Exception exception) when (exception is OperationCanceledException or AggregateException)
        {
            // Requests under way did not end in time.
        }
    }
}
