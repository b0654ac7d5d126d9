using System.Text.Json;
using Actors.Infrastructure;
using Actors.Log.Machines;
using Actors.Protocol.Activations;
using Actors.Server.GrainDirectory;
using Actors.Server.Node;
using Microsoft.Extensions.DependencyInjection;
using Orleans.GrainDirectory;

namespace Actors.Server.Tests;

/// <summary>The state machines of grain directories refuse to grow before their snapshots stop.</summary>
public sealed class TableQuotaTests
{
    private const int Keys = 5;

    private static readonly TimeSpan Day = TimeSpan.FromDays(1);
    private static readonly string[] Texts = ["", "account/17", "счёт/😀", new([.. Enumerable.Range(0, 128).Select(code => (char)code)])];

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    /// <summary>The tables may have grown beyond the quota before its rules begin.</summary>
    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task Callers_of_grains_are_told_why_the_list_of_problems_names_the_tables_and_there_is_room_after_removals()
    {
        await using var nodes = new NodeSet();
        await nodes.StartAsync(
            (silo, node) =>
                silo.UseWriteOnce(o => nodes.Fill(o, node))
                    .AddWriteOnceGrainDirectory(BusyGrain.Directory)
                    .Services.AddSingleton(new TableQuota(new MachineQuota(Keys: Keys)))
        );
        var silo = nodes.Services("n1");
        var grains = silo.GetRequiredService<IGrainFactory>();
        var directory = silo.GetRequiredKeyedService<IGrainDirectory>(BusyGrain.Directory);
        var (active, busy, noActivation) = await FillAsync(
            key => grains.GetGrain<IBusyGrain>(key).CallAsync(),
            key => IdOf(key).GetUniformHashCode() % 4 == 0
        );

        Assert.Contains("5 registrations. Nothing was changed. Let idle grains", noActivation, StringComparison.Ordinal);
        await Eventually.IsAsync("it is a problem", async () => (await FindAsync()).Any());
        Assert.Equal(["directory/default/strong/0"], await FindAsync());

        foreach (var key in active)
            await Eventually.IsAsync("it is unregistered", async () =>
            {
                if (await directory.Lookup(IdOf(key)) is not { } address)
                    return true;
                await directory.Unregister(address);
                return false;
            });
        await grains.GetGrain<IBusyGrain>(busy).CallAsync();
        Assert.Empty(await FindAsync());

        GrainId IdOf(string key) => grains.GetGrain<IBusyGrain>(key).GetGrainId();

        async Task<IEnumerable<string>> FindAsync() =>
            (await silo.GetServices<IProblemSource>().OfType<RunningMachines>().Single().FindProblemsAsync(Token))
                .Where(problem => problem.Kind == ProblemNames.QuotaNearlyFull)
                .Select(problem => problem.Subject);
    }

    [Fact]
    public void Registrations_count_for_at_least_what_they_take_in_a_snapshot()
    {
        var silo = SiloAddress.FromParsableString($"fe80:1111:2222:3333:4444:5555:6666:7777:65535@{int.MaxValue}").ToParsableString();
        var entry = new DirectoryEntry(silo, Guid.NewGuid(), int.MaxValue);
        var before = DirectoryState.Empty.Apply(new DirectoryCommand("first", entry, Day)).State;
        foreach (var text in Texts)
        {
            var after = before.Apply(new DirectoryCommand(text, entry, Day)).State;
            Assert.InRange(after.Size.Bytes - before.Size.Bytes - (Json(after).Length - Json(before).Length), 0, 100);
        }
    }

    [Fact]
    public void Grains_of_a_directory_beyond_the_quota_can_move_and_end_and_count_as_in_a_process_that_starts()
    {
        var limit = new MachineLimit<DirectoryState>(new MachineQuota(Bytes: 200), state => state.Size, "", "");
        DirectoryEntry here = new("s", Guid.NewGuid(), 1),
            there = new("a silo with a longer address", Guid.NewGuid(), 1_000);
        var state = DirectoryState.Empty.Apply([.. Texts.Select(text => new DirectoryCommand(text, here, Day))]).State;
        Assert.Equal(
            [DirectoryEntry.Refused, null, there, null, null, DirectoryEntry.Refused],
            Apply(
                new("new", here, Day),
                new(Texts[1], there, Day, here.Activation),
                new(Texts[1], here, Day),
                new(Texts[2], Previous: here.Activation),
                new("absent", Previous: here.Activation),
                new("new", here, Day)
            )
        );
        Assert.Equal([null, null], Apply(new(null, Outwaited: here.Silo), new("new", here, Day, Outwaited: there.Silo)));
        Assert.Equal(["new"], state.Grains.Keys);
        Assert.DoesNotContain("size", Json(state), StringComparison.Ordinal);
        Assert.Equal(DirectoryEntry.Refused, Read(DirectoryEntry.Refused));

        IReadOnlyList<DirectoryEntry?> Apply(params DirectoryCommand[] commands)
        {
            (state, var results) = state.Apply(commands, rules: 2, limit.Allows);
            Assert.Equal(Read(state).Size, state.Size);
            return results;
        }
    }

    private static string Json<T>(T value) =>
        JsonSerializer.Serialize(
            value,
            value is DirectoryState or DirectoryEntry ? DirectoryMachine.Options.Json : JsonSerializerOptions.Web
        );

    private static T Read<T>(T value) => JsonSerializer.Deserialize<T>(Json(value), JsonSerializerOptions.Web)!;

    /// <summary>Calls grains until one is refused.</summary>
    private static async Task<(List<string> Done, string Refused, string Reason)> FillAsync(
        Func<string, Task> call,
        Func<string, bool> isWanted
    )
    {
        for (var done = new List<string>(); ; )
        {
            var key = $"quota-{Guid.NewGuid():N}";
            if (!isWanted(key))
                continue;
            try
            {
                await call(key);
            }
            catch (QuotaExceededException refusal)
            {
                Assert.InRange(done.Count, Keys, int.MaxValue);
                return (done, key, refusal.Message);
            }
            done.Add(key);
            Assert.True(done.Count < 1_000, "Nothing is refused.");
            await Task.Delay(done.Count < Keys ? 0 : 200, Token);
        }
    }
}
