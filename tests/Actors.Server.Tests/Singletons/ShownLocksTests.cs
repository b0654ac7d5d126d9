using Actors.Log.Locks;
using Actors.Protocol.Log;
using Actors.Protocol.Register;
using Actors.Server.Singletons;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;

namespace Actors.Server.Tests;

public sealed class ShownLocksTests : IAsyncDisposable
{
    private static readonly TimeSpan Lease = TimeSpan.FromSeconds(30),
        Long = TimeSpan.FromMinutes(10);

    private readonly FakeTimeProvider _time = new();
    private readonly MemoryRegisters _registers = new();
    private readonly LockService _holder;
    private readonly ShownLocks _shown;

    public ShownLocksTests()
    {
        _holder = new(_registers, time: new FakeTimeProvider());
        _shown = new(new ServiceCollection().AddSingleton<IRegisters>(_registers).BuildServiceProvider(), _time);
    }

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public ValueTask DisposeAsync()
    {
        _shown.Dispose();
        return _holder.DisposeAsync();
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_pause_between_two_questions_does_not_restart_a_lease()
    {
        await _holder.Leases.AcquireAsync("dead", "ada", Lease, Token);
        var living = (await _holder.Leases.AcquireAsync("living", "bob", Lease, Token)).Grant!;
        Assert.Equal(["dead", "living"], await HeldAsync());

        _time.Advance(Long);
        await _holder.Leases.RenewAsync("living", living.Token, Lease, Token);

        Assert.Equal(["living"], await HeldAsync());
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task The_first_question_does_not_show_a_holder_that_has_died_before_a_sample()
    {
        await _holder.Leases.AcquireAsync("dead", "ada", Lease, Token);
        await _holder.Leases.AcquireAsync("lasting", "bob", 2 * Long, Token);
        await _shown.SampleAsync(Token);

        _time.Advance(Long);
        await _holder.Leases.AcquireAsync("new", "bob", Lease, Token);

        Assert.Equal(["lasting", "new"], await HeldAsync());
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_sample_writes_nothing_to_a_restored_cluster_without_locks()
    {
        _registers.TryDecide(RestoreMark.Key, new(ProposalId.New(), new RegisterValue("1"u8.ToArray(), "")));

        await _shown.SampleAsync(Token);

        Assert.Single(_registers.Decided);
    }

    private async Task<IEnumerable<string>> HeldAsync() => (await _shown.Of("locks").Leases.FindAllAsync(Token)).Select(held => held.Lock);
}
