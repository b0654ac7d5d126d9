using System.Text.Json;
using Actors.Log.Locks;
using Actors.Log.Locks.Leases;
using Actors.Protocol.Log;

namespace Actors.Log.Tests;

/// <summary>Under overload, new callers wait and holders keep what they have, by the first rules too.</summary>
public sealed class LockTurnsTests
{
    private const int Callers = 4 * LockTurns.UnderWayMax;

    private static readonly LockOptions Patient = new() { Machine = new() { Log = new() { Timeout = TimeSpan.FromDays(1) } } };

    private readonly TaskCompletionSource _open = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    /// <summary>Without their precedence, they are always last. With it, a thread that has its turn may still be overtaken.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public Task Renewals_and_releases_pass_the_callers_that_wait() =>
        Eventually.IsAsync("all three are in the first half", async () =>
            (await OverloadAsync()).Take(Callers / 2).Count(action => action != LockAction.Acquire) == 3
        );

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_caller_that_gives_up_is_told_why_sends_nothing_and_takes_no_turn_with_it()
    {
        var (turns, sent) = (new LockTurns("locks", TimeSpan.FromMilliseconds(1)), 0);
        var first = Enumerable.Range(0, LockTurns.UnderWayMax).Select(_ => RunAsync(TimeSpan.Zero, Token)).ToList();
        var patient = RunAsync(TimeSpan.FromDays(1), Token);

        var late = await Assert.ThrowsAsync<UnknownOutcomeException>(() => RunAsync(TimeSpan.Zero, Token));
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => RunAsync(TimeSpan.FromDays(1), new CancellationToken(true)));

        Assert.Contains("was not sent. The cluster is overloaded", late.Message, StringComparison.Ordinal);
        Assert.Equal(LockTurns.UnderWayMax, sent);
        _open.SetResult();
        await Task.WhenAll([.. first, patient]);
        var never = new TaskCompletionSource<int>();
        for (var i = 0; i < LockTurns.UnderWayMax; i++)
            _ = turns.RunAsync(
                () =>
                {
                    sent++;
                    return never.Task;
                },
                isHolder: false,
                TimeSpan.Zero,
                Token
            );
        Assert.Equal((2 * LockTurns.UnderWayMax) + 1, sent);

        Task<int> RunAsync(TimeSpan patience, CancellationToken token) => turns.RunAsync(SendAsync, isHolder: false, patience, token);

        async Task<int> SendAsync()
        {
            var number = Interlocked.Increment(ref sent);
            await _open.Task;
            return number;
        }
    }

    /// <summary>Two renewals and a release come while all callers wait.</summary>
    /// <returns>The actions in the order of the log.</returns>
    private static async Task<IEnumerable<LockAction>> OverloadAsync()
    {
        var (silo, time, open) = (new SiloRegisters(), new SteppedTime(), new TaskCompletionSource());
        await using var locks = new LockService(silo, options: Patient, time: time);
        await using var held = await locks.AcquireAsync("held", cancellationToken: Token);
        var served = (await locks.Leases.AcquireAsync("served", "anna", Patient.Lease, Token)).Grant!;
        silo.Registers.Fault = RegisterFaults.DelayUntil(open.Task);
        var callers = Enumerable.Range(0, Callers).Select(i => locks.Leases.AcquireAsync($"{i}", "bert", Patient.Lease, Token)).ToList();

        await Task.Run(() => time.Advance(Patient.Lease / 3), Token);
        Task[] holders =
        [
            locks.Leases.RenewAsync("served", served.Token, Patient.Lease, Token),
            locks.Leases.ReleaseAsync("served", served.Token, Token),
        ];
        open.SetResult();

        await Task.WhenAll(holders);
        Assert.All(await Task.WhenAll(callers), result => Assert.Equal(LockOutcome.Held, result.Outcome));
        return
        [
            .. silo.Entries("locks")
                .Where(entry => VersionStep.Decode(entry.Span) is null)
                .Select(entry => JsonSerializer.Deserialize<LockCommand>(entry.Span, JsonSerializerOptions.Web)!.Action),
        ];
    }
}
