using System.Diagnostics;
using Actors.Client.Cluster;
using Actors.Client.Torture;
using Actors.Protocol.Register;
using Actors.Torture.Registers;

namespace Actors.Client.Tests;

public sealed class KillerTests
{
    /// <summary>A command that does nothing for ten minutes.</summary>
    private static readonly string Sleeps = OperatingSystem.IsWindows() ? "ping -n 600 127.0.0.1" : "sleep 600";

    [Fact]
    public async Task Nodes_are_killed_in_turn_each_after_the_last_one_is_back()
    {
        using var one = Sleep();
        using var two = Sleep();
        using var victims = Of(Spec("n1", one, Sleeps), Spec("n2", two, Sleeps));
        var run = Run(out var routes, kills: 3);
        var killer = new Killer(victims.All, victims.Every, run);
        try
        {
            await killer.RunAsync(routes.Done.Token);
            await one.WaitForExitAsync();
            await two.WaitForExitAsync();
            Assert.Equal(["n1", "n2", "n1"], killer.Kills.Take(3).Select(kill => kill.Node));
            Assert.All(killer.Kills.Take(3), kill => Assert.True(kill.WasAlive));
            Assert.Equal(["n1", "n1", "n2", "n2", "n1", "n1"], routes.Probed);
            Assert.All(routes.Names, name => Assert.True(routes.DownWhenProbed(name)));
        }
        finally
        {
            foreach (var victim in victims.All)
                await victim.KillAsync();
        }
    }

    [Fact]
    public async Task Without_a_command_each_is_killed_once()
    {
        using var process = Sleep();
        using var victims = Of(Spec("n1", process, null));
        var run = Run(out var routes, kills: int.MaxValue);
        var killer = new Killer(victims.All, victims.Every, run);
        await killer.RunAsync(routes.Done.Token);
        await process.WaitForExitAsync();
        var kill = Assert.Single(killer.Kills);
        Assert.Null(kill.StartedProcessId);
        Assert.NotNull(kill.BackAfter);
        Assert.False(await victims.All[0].KillAsync());
    }

    [Fact]
    public async Task The_command_reports_its_kills_beside_its_verdict()
    {
        using var process = Sleep();
        var client = new CommandLine();
        var run = client.RunJsonAsync($"torture --duration 1d --pause 1s --kill-every 1s --nodes n1={process.Id}".Split(' '));
        await AdvanceUntilAsync(TimeSpan.FromSeconds(1), () => process.HasExited || run.IsCompleted);
        await AdvanceUntilAsync(TimeSpan.FromHours(1), () => run.IsCompleted);

        var (exitCode, json) = await run;
        Assert.Equal((0, true), (exitCode, json.GetProperty("linearizable").GetBoolean()));
        Assert.True(Assert.Single(json.GetProperty("kills").EnumerateArray()).GetProperty("wasAlive").GetBoolean());

        Task AdvanceUntilAsync(TimeSpan step, Func<bool> condition) =>
            Eventually.IsAsync(() =>
            {
                client.Time.Advance(step);
                return condition();
            });
    }

    [Fact]
    public void A_process_that_is_not_there_is_bad_usage() =>
        Assert.Throws<UsageException>(() => new Victim(new VictimSpec("n1", int.MaxValue, null)));

    [Theory]
    [InlineData("n1=12", "n1 12")]
    [InlineData("n1=12, n2=13", "n1 12; n2 13")]
    [InlineData("n1=12:dotnet Silo.dll --node n1, or so: yes", "n1 12 dotnet Silo.dll --node n1, or so: yes")]
    [InlineData("n1", null)]
    [InlineData("n1=", null)]
    [InlineData("=12", null)]
    [InlineData("n1=1", null)]
    [InlineData("n1=-5", null)]
    [InlineData("n1=12:", null)]
    [InlineData("n1=12,n2=13:start", null)]
    [InlineData("", null)]
    public void Processes_of_nodes_are_read(string text, string? expected) =>
        Assert.Equal(
            expected,
            VictimSpec.TryParse(text) is { } specs
                ? string.Join("; ", specs.Select(spec => $"{spec.Node} {spec.ProcessId} {spec.Command}".TrimEnd()))
                : null
        );

    [Theory]
    [InlineData("Silo.exe", "Silo.exe", "")]
    [InlineData("dotnet \"my nodes\\Silo.dll\" --node n1", "dotnet", "\"my nodes\\Silo.dll\" --node n1")]
    [InlineData("\"C:\\Program Files\\dotnet.exe\" Silo.dll", "C:\\Program Files\\dotnet.exe", "Silo.dll")]
    public void On_Windows_a_command_is_a_program_and_its_arguments(string command, string program, string arguments)
    {
        var start = Victim.OnWindows(command);
        Assert.Equal((program, arguments), (start.FileName, start.Arguments));
    }

    private static Process Sleep() => Programs.Start(new ProcessStartInfo(Sleeps.Split(' ')[0], Sleeps.Split(' ')[1..]));

    private static VictimSpec Spec(string node, Process process, string? command) => new(node, process.Id, command);

    private static Victims Of(params VictimSpec[] specs) =>
        Victims.Of(specs, TimeSpan.FromMilliseconds(1), ClusterAddress.TryParse(ClusterAddress.Default, out _)!.Nodes);

    private static TortureRun Run(out ProbedRoutes routes, int kills)
    {
        routes = new ProbedRoutes(kills);
        return new TortureRun(
            routes.All,
            new TortureSettings(TimeSpan.FromHours(1), 10, 2, 1, 1, TimeSpan.FromSeconds(1)),
            TimeProvider.System
        );
    }

    /// <summary>Nodes that answer the second time they are asked after a kill.</summary>
    private sealed class ProbedRoutes
    {
        private readonly Dictionary<string, bool> _down = [];

        public ProbedRoutes(int kills)
        {
            foreach (var name in Names)
                All.Add(new Route(name, new MemoryRegisters().Bent(read: _ => Probe(name, kills)), tellsRounds: true));
        }

        public string[] Names { get; } = ["n1", "n2"];

        public List<Route> All { get; } = [];

        public List<string> Probed { get; } = [];

        public CancellationTokenSource Done { get; } = new();

        public bool DownWhenProbed(string name) => _down[name];

        private Outcome Probe(string name, int kills)
        {
            Probed.Add(name);
            _down[name] = All.Single(route => route.Name == name).Down && All.Count(route => route.Down) == 1;
            if (Probed.Count == 2L * kills)
                Done.Cancel();
            return new Outcome(Probed.Count % 2 == 0 ? OutcomeKind.Undecided : OutcomeKind.Unknown, null, 3, 0);
        }
    }
}
