using System.Text.Json;
using System.Text.RegularExpressions;
using Actors.ClusterClient.Tls;
using Actors.Server.Clustering;
using Actors.Server.Membership;
using Actors.Server.Node;
using Actors.Tool.Tests;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Actors.Server.Tests;

/// <summary>A cluster with some carts, and an operator who knows only what <c>actors status</c> says.</summary>
internal sealed partial class AdvisedCluster : IAsyncDisposable
{
    public const string Guest = "web";

    private const int Carts = 12;

    private readonly TempDirectory _files = new();

    /// <summary>A silo without a quorum, or without its backup, does not finish its start.</summary>
    private readonly Dictionary<string, (IHost Host, Task Start, CancellationTokenSource Killed)> _silos = [];
    private bool _restores;

    public AdvisedCluster(AilingNodes ailing)
    {
        Ailing = ailing;
        Tool.Environment["ACTORS_NODE"] = string.Join(',', Nodes.Nodes.Values);
        if (ailing.TlsOf(ClusterRole.Operator, "ada") is { } tls)
            Tool.Options = ["--tls-ca", tls.CaFile!, "--tls-cert", tls.CertificateFile!, "--tls-key", tls.KeyFile!];
    }

    public AilingNodes Ailing { get; }

    public NodeSet Nodes => Ailing.Nodes;

    public ToolLine Tool { get; } = new();

    public string Backup => Path.Combine(_files.Path, "backup");

    /// <summary>Configures each node.</summary>
    public Action<ISiloBuilder, string>? Configure { get; init; }

    /// <summary>Whether the application runs in a guest.</summary>
    public bool HasGuest { get; init; }

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public T Get<T>(string silo)
        where T : notnull => _silos[silo].Host.Services.GetRequiredService<T>();

    public ICartGrain Cart(int number) => Get<IGrainFactory>(HasGuest ? Guest : "n1").GetGrain<ICartGrain>($"c{number}");

    public async Task StartAsync()
    {
        foreach (var silo in HasGuest ? Nodes.Nodes.Keys.Append(Guest) : Nodes.Nodes.Keys)
            Start(silo);
        await WaitUntilHealthyAsync();
        for (var cart = 0; cart < Carts; cart++)
        {
            await Cart(cart).AddAsync(cart + 1);
            await Cart(cart).DeactivateAsync();
        }
    }

    public void Start(string silo)
    {
        var killed = CancellationTokenSource.CreateLinkedTokenSource(Token);
        var host = silo == Guest ? Nodes.BuildGuest(Guest) : Ailing.Build(silo, ConfigureNode);
        _silos.Add(silo, (host, host.StartAsync(killed.Token), killed));

        void ConfigureNode(ISiloBuilder builder)
        {
            // The disk of this machine may be nearly full.
            builder.UseWriteOnce(options => options.Restore = _restores).Services.AddSingleton<DiskSpace>(_ => (1L << 30, 99L << 30));
            Configure?.Invoke(builder, silo);
        }
    }

    public async Task KillAsync(params string[] silos)
    {
        foreach (var silo in silos)
        {
            Get<ISiloMembership>(silo).Abandon();
            Assert.True(_silos.Remove(silo, out var running));
            await running.Killed.CancelAsync();
            await running.Start.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
            await Record.ExceptionAsync(() => running.Host.StopAsync(running.Killed.Token));
            await ((IAsyncDisposable)running.Host).DisposeAsync();
            running.Killed.Dispose();
        }
    }

    public async Task RestartAsync(string node)
    {
        await KillAsync(node);
        Start(node);
    }

    /// <summary>Kills nodes, and starts them with empty data directories.</summary>
    public async Task LoseDisksAsync(params string[] nodes)
    {
        await WipeAsync(nodes);
        Array.ForEach(nodes, Start);
    }

    /// <summary>A new store takes its generation from the clock, in seconds. That generation must exceed the last one.</summary>
    public async Task WipeAsync(params string[] nodes)
    {
        var running = Array.FindAll(nodes, _silos.ContainsKey);
        var last = running.Select(node => Get<ILocalSiloDetails>(node).SiloAddress.Generation).DefaultIfEmpty().Max();
        await KillAsync(running);
        foreach (var directory in nodes.Select(Nodes.DataOf).Where(Directory.Exists))
            Directory.Delete(directory, recursive: true);
        await Eventually.IsAsync(() => SiloAddress.AllocateNewGeneration() > last + 1);
    }

    /// <summary>As an operator does, this repeats a command after an unknown outcome, and after a refusal that advises to wait.</summary>
    public Task RunAsync(params string[] command) =>
        Eventually.IsAsync(
            () => $"'{string.Join(' ', command)}' succeeds: {Tool.Error}",
            async () =>
            {
                var code = await Tool.RunAsync(command);
                if (code is not (0 or 3))
                    Assert.Matches(@"(?i)\b(retry|again|not vote)\b", Tool.Error);
                return code == 0;
            }
        );

    /// <summary>Waits for a first line, and for a part of the first remedy. Returns that part.</summary>
    public async Task<string> WaitForAsync(string firstLine, string advice)
    {
        var (text, remedy) = ("", "");
        await Eventually.IsAsync(
            () => $"the status begins with '{firstLine}', and advises '{advice}':\n{text}",
            async () =>
            {
                foreach (var failed in _silos.Values.Where(silo => silo.Start.IsFaulted))
                    await failed.Start;
                (text, remedy) = await ReadStatusAsync();
                return text.StartsWith(firstLine, StringComparison.Ordinal) && Regex.IsMatch(remedy, advice);
            }
        );
        TestContext.Current.TestOutputHelper!.WriteLine(text);
        Assert.DoesNotMatch(@"(?m)^(?!identity|unreachable).*([0-9a-f]{8}-[0-9a-f]{4}|https?://|Exception)", text);
        return Regex.Match(remedy, advice).Value;
    }

    /// <summary>Starts and stops nodes, and runs commands, as a remedy says.</summary>
    public async Task FollowAsync(string advice)
    {
        foreach (var step in Steps().Matches(advice).Select(match => match.Groups))
            if (step["start"].Success)
                Array.ForEach([.. step["start"].Captures.Select(node => node.Value)], Start);
            else if (step["aside"].Success)
                await LoseDisksAsync(step["aside"].Value);
            else if (step["stop"].Success)
                await KillAsync([.. _silos.Keys]);
            else if (step["restore"].Success)
                await StartNewClusterAsync();
            else
                await RunAsync([.. step["command"].Value.Split(' ').Select(Fill)]);
        if (advice.Contains(": actors recover ", StringComparison.Ordinal))
            await FollowAsync(Tool.Output);

        string Fill(string word) =>
            word is "FILE" or "BACKUP" ? Backup
            : word.Split("DATA_OF_") is ["", var node] ? Nodes.DataOf(node)
            : word;
    }

    public async Task WaitUntilHealthyAsync()
    {
        await Task.WhenAll(_silos.Values.Select(silo => silo.Start));
        await WaitForAsync("All works.\n", "^$");
    }

    public async Task CheckDataAsync()
    {
        for (var cart = 0; cart < Carts; cart++)
            // A grain may have been on a silo that has died.
            Assert.Equal(cart + 1, await Eventually.SucceedsAsync("a write", () => Cart(cart).AddAsync(0), e => e is OrleansException));
    }

    public async ValueTask DisposeAsync()
    {
        Ailing.Heal();
        await KillAsync([.. _silos.Keys]);
        await Ailing.DisposeAsync();
        _files.Dispose();
    }

    [GeneratedRegex(
        @"Start ((?<start>n\d)(, | and )?)+or repair|stop (?<aside>n\d), move its data directory aside|(?<stop>stop all nodes)"
            + "|(?<restore>with the option Restore)|'actors (?<command>[^']+)'|: actors (?<command>.+)$",
        RegexOptions.Multiline
    )]
    private static partial Regex Steps();

    private async Task StartNewClusterAsync()
    {
        _restores = true;
        await LoseDisksAsync([.. Nodes.Nodes.Keys]);
        await WaitForAsync("Storage calls fail: n1, n2 and n3 do not vote", "^Run: actors restore BACKUP$");
    }

    /// <summary>What the tool prints, and the remedy of the first problem that is no notice.</summary>
    private async Task<(string Text, string Remedy)> ReadStatusAsync()
    {
        // The tool would look the made-up host names up in the DNS of this machine.
        if (Ailing.HasNames)
        {
            var status = await Get<IClusterOperator>("n2").GetStatusAsync(Token);
            return ($"{status.Headline}\n", status.Problems.FirstOrDefault(problem => !problem.IsNotice)?.Remedy ?? "");
        }
        await Tool.RunAsync("status", "--connect-timeout", "1", "--json");
        var json = JsonSerializer.Deserialize<JsonElement>(Tool.Output);
        await Tool.RunAsync("status", "--connect-timeout", "1");
        var text = Tool.Output + Tool.Error;
        if (!json.TryGetProperty("problems", out var problems))
            return (text, json.GetProperty("message").GetString()!);
        var remedies =
            from problem in problems.EnumerateArray()
            where !problem.GetProperty("isNotice").GetBoolean()
            select problem.GetProperty("remedy").GetString();
        return (text, remedies.FirstOrDefault() ?? "");
    }
}
