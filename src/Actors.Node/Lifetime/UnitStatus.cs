using System.Net.Sockets;
using Microsoft.Extensions.Hosting.Systemd;

namespace Actors.Node.Lifetime;

/// <summary>Keeps the text of <c>systemctl status</c> up to date, if systemd has started the process.</summary>
internal static class UnitStatus
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(2);

    public static async Task ShowAsync(NodeSilo silo, CancellationToken stopping)
    {
        string? shown = null;
        while (ServerProcess.Systemd.IsEnabled && !stopping.IsCancellationRequested)
        {
            var text = await silo.ProblemAsync(WriteOnceHealthChecksBuilderExtensions.Node) ?? "The node serves.";
            try
            {
                if (text != shown)
                    ServerProcess.Systemd.Notify(new ServiceState($"STATUS={text.ReplaceLineEndings(" ")}"));
                shown = text;
            }
            catch (SocketException)
            {
                // systemd is restarting, and gets the text next time.
            }
            await Task.Delay(Interval, stopping).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }
}
