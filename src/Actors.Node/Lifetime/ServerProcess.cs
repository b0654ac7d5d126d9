using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Runtime.InteropServices;
using Actors.Node.Configuration;
using Actors.Protocol.Node;
using Microsoft.Extensions.Hosting.Systemd;

namespace Actors.Node.Lifetime;

/// <summary>A process that runs nodes, from its first line to its exit code.</summary>
internal static class ServerProcess
{
    public static SystemdNotifier Systemd { get; } = new();

    /// <summary>Call it before anything else.</summary>
    public static void Prepare()
    {
        // The runtime reads this when it creates the first socket. Orleans and Kestrel schedule the work after a packet themselves. Without
        // this, the work is scheduled twice, and with many small messages the wake-ups of threads cost most.
        SetUnlessSet("DOTNET_SYSTEM_NET_SOCKETS_INLINE_COMPLETIONS", "1");

        // .NET watches all below the working directory for new settings, and the stores are there by default: each write would wake the
        // watch. Instead it looks at the files of settings every 4 s.
        SetUnlessSet("DOTNET_USE_POLLING_FILE_WATCHER", "1");

        // What the process writes is for its own user alone, above all the stores.
        if (!OperatingSystem.IsWindows())
            _ = SetMask(Convert.ToUInt32("077", 8));
    }

    /// <returns>The exit code: 0 stopped, 1 could not run, 2 bad configuration.</returns>
    public static async Task<int> RunAsync(Func<StopSignal, Task> run)
    {
        using var stop = new StopSignal();
        try
        {
            await run(stop);
            return 0;
        }
        catch (Exception exception) when (exception is SettingsException || IsOfBinder(exception))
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
            await Console.Error.WriteLineAsync("Stopped by a signal before the start was complete.");
            return 0;
        }
    }

    /// <summary>Builds the host. The libraries read their settings meanwhile, and each refuses a wrong one in its own way.</summary>
    /// <exception cref="SettingsException">A setting is invalid.</exception>
    public static WebApplication Build(WebApplicationBuilder builder, Action addServices)
    {
        try
        {
            addServices();
            // The host's own handler of signals would cancel the start before StopSignal knows of the signal.
            builder.Services.AddSingleton<IHostLifetime, NodeLifetime>();
            return builder.Build();
        }
        catch (Exception exception) when (exception is InvalidOperationException or ArgumentException or FormatException)
        {
            var setting = exception.TargetSite?.Name.Split('_') is ["set", var name] ? $"The setting {name}" : "A setting";
            throw new SettingsException($"{setting} is invalid: {exception.Message}");
        }
    }

    /// <summary>Tells the service manager, if one has started the process, and waits for the stop.</summary>
    public static async Task ServeAsync(CancellationToken stopping)
    {
        Systemd.Notify(ServiceState.Ready);
        // This makes .NET load what it needs to find source lines. Otherwise the first connection that fails does so, and keeps the
        // thread that receives everything busy for 20 to 50 ms.
        _ = new StackTrace(fNeedFileInfo: true).ToString();
        await Task.Delay(Timeout.Infinite, stopping).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <summary>Checks a port before a node opens its stores. The listeners' own errors name no option.</summary>
    /// <exception cref="StartException">It is in use.</exception>
    public static void RequireFree(string node, IPEndPoint port)
    {
        try
        {
            using var listener = new TcpListener(port);
            listener.Start();
        }
        catch (SocketException exception)
        {
            throw new StartException(
                $"Node {node} cannot listen on {port}: {exception.Message}. Stop what uses it, or give other ports with --cluster.",
                exception
            );
        }
    }

    /// <summary>Only the message tells that .NET could not read a setting. It names the key.</summary>
    private static bool IsOfBinder(Exception exception) =>
        exception is InvalidOperationException
        && exception.Message.StartsWith("Failed to convert configuration value", StringComparison.Ordinal);

    private static void SetUnlessSet(string variable, string value)
    {
        if (Environment.GetEnvironmentVariable(variable) is null)
            Environment.SetEnvironmentVariable(variable, value);
    }

    [DllImport("libc", EntryPoint = "umask")]
    private static extern uint SetMask(uint mask);
}
