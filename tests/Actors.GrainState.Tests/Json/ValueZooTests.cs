using System.Reflection;
using Actors.Log;
using Actors.Log.Locks;
using Actors.Log.Machines;

namespace Actors.GrainState.Tests;

/// <summary>The generated classes of <see cref="StateZoo"/> in each typed API: a value comes back equal, or is refused.</summary>
public sealed class ValueZooTests
{
    private const int Distance = 16;

    private static readonly int Classes = int.Parse(
        Environment.GetEnvironmentVariable("STATE_ZOO_CLASSES") ?? "120",
        System.Globalization.CultureInfo.InvariantCulture
    );

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_value_comes_back_equal_or_is_refused_also_after_a_snapshot_and_a_restart()
    {
        var (kept, check) = (0, typeof(ValueZooTests).GetMethod(nameof(CheckAsync), BindingFlags.Static | BindingFlags.NonPublic)!);
        for (var seed = 0; seed < Classes; seed++)
        {
            var zoo = new StateZoo(new(seed));
            var type = seed % 4 == 0 ? typeof(ValueTuple<,>).MakeGenericType(zoo.NextClass(1), typeof(int)) : zoo.NextClass(1 + (seed % 3));
            try
            {
                kept += await (Task<bool>)check.MakeGenericMethod(type).Invoke(null, [zoo.Next(type, mayBeNull: false)])! ? 1 : 0;
            }
            catch (Exception exception)
            {
                Assert.Fail($"Seed {seed}, {type}: {exception}");
            }
        }
        Assert.InRange(kept, Classes / 3, Classes * 9 / 10);
    }

    /// <returns>Whether the value was stored.</returns>
    private static async Task<bool> CheckAsync<T>(T value)
    {
        var (facts, silo) = (Facts.Of(value), new SiloRegisters());
        var isKept = await KeepsAsync(async () =>
        {
            await silo.WriteOnce<T>("register").TryInitializeAsync(value, Token);
            return await silo.WriteOnce<T>("register").WaitForValueAsync(Token);
        });
        Assert.Equal(isKept, silo.Registers.Decided.Count > 0);

        await using var log = silo.Log<T>("log");
        Assert.Equal(
            isKept,
            await KeepsAsync(async () =>
                (await log.ReadAsync(await log.AppendAsync(value, Token), cancellationToken: Token).FirstAsync(Token)).Entries[0]
            )
        );
        Assert.Equal(isKept ? 1 : 0, await log.LengthAsync(Token));

        await using var echo = new ReplicatedStateMachine<int, T, T>(silo, "echo", 0, (state, command) => (state, command));
        Assert.Equal(isKept, await KeepsAsync(() => echo.ExecuteAsync(value, Token)));

        var runs = 0;
        await using var locks = new LockService(silo);
        var hasResult = await KeepsAsync(RunAsync);
        Assert.Equal(hasResult, await KeepsAsync(RunAsync));
        Assert.InRange(runs, hasResult ? 1 : 0, 1);

        await using (var machine = Machine())
        {
            for (var i = 0; i < Distance; i++)
                await machine.ExecuteAsync(0, Token);
            await Eventually.IsAsync("a snapshot was tried", async () =>
                HasSnapshot() || await silo.Machines.FindProblemsAsync(Token) is not []
            );
            Assert.Equal(isKept, HasSnapshot());
        }
        await using var restarted = Machine();
        Assert.Equal(facts, Facts.Of((await restarted.QueryAsync(Token)).State.Single()));
        return isKept;

        Task<T> RunAsync() => locks.RunOnceAsync("run", (_, _) => Task.FromResult((runs++, value).value), Token);

        // Only the first command stores the value, so a restart gets it from the snapshot if there is one.
        ReplicatedStateMachine<T[], int, int> Machine() =>
            new(silo, "state", [], (state, _) => (state is [] ? [value] : state, 0), new() { SnapshotDistance = Distance });

        bool HasSnapshot() => silo.Registers.Decided.Values.Any(each => each.Value.ContentType == SnapshotStore.ManifestType);

        async Task<bool> KeepsAsync(Func<Task<T>> roundTrip)
        {
            T read;
            try
            {
                read = await roundTrip();
            }
            // The serializer itself refuses infinite numbers, unset arrays and keys without a text.
            catch (Exception exception) when (exception is ArgumentException or NotSupportedException or InvalidOperationException)
            {
                return false;
            }
            Assert.Equal(facts, Facts.Of(read));
            return true;
        }
    }
}
