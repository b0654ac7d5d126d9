using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Actors.Log.Locks;
using Medallion.Threading;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.DistributedLock.Tests;

/// <summary>The locks, semaphores and reader-writer locks of <c>Actors.DistributedLock</c>, as its users see them.</summary>
public sealed class DistributedLockTests : IAsyncLifetime
{
    private readonly MemoryRegisters _registers = new();
    private readonly List<ServiceProvider> _processes = [];

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public ValueTask InitializeAsync() => default;

    public async ValueTask DisposeAsync()
    {
        foreach (var process in _processes)
            await process.DisposeAsync();
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_lock_has_one_holder_and_is_the_lock_of_the_lock_service()
    {
        var (one, other) = (Process(), Process());
        var handle = await one.GetRequiredService<IDistributedLockProvider>().AcquireLockAsync("lock", cancellationToken: Token);
        var same = other.GetRequiredService<IDistributedLockProvider>().CreateLock("lock");
        Assert.Null(await same.TryAcquireAsync(cancellationToken: Token));
        await Assert.ThrowsAsync<TimeoutException>(async () => await same.AcquireAsync(TimeSpan.FromMilliseconds(20), Token));
        Assert.Null(await other.GetRequiredService<LockService>().TryAcquireAsync("lock", cancellationToken: Token));
        var next = same.AcquireAsync(cancellationToken: Token);
        handle.Dispose();
        Assert.False(handle.HandleLostToken.IsCancellationRequested, "A release is no loss.");
        await using var after = await next;
        Assert.True(TokenOf(after) > TokenOf(handle));
        // Other providers take names of any length too.
        await using var longer = await one.GetRequiredService<IDistributedLockProvider>()
            .AcquireLockAsync(new string('n', 3000), cancellationToken: Token);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_holder_that_cannot_renew_is_told()
    {
        var cut = _registers.Connect();
        var provider = Process(cut, LockOptions.LeaseMin).GetRequiredService<IDistributedLockProvider>();
        await using var handle = await provider.AcquireLockAsync("lock", cancellationToken: Token);
        cut.Fault = RegisterFaults.NoQuorum;
        var told = new TaskCompletionSource();
        await using var _ = handle.HandleLostToken.Register(told.SetResult);
        await told.Task;
        cut.Fault = null;
    }

    public static TheoryData<string> Kinds => ["lock", "semaphore", "reader", "writer"];

    /// <summary>The lease is a day: the lock is free because its handle is gone, and not because its lease is over. A caller may have kept
    /// the token alone, and must be told first.</summary>
    [Theory(Timeout = Hang.AfterMs)]
    [MemberData(nameof(Kinds))]
    public async Task A_handle_that_is_lost_without_a_release_gives_its_lock_back(string kind)
    {
        var services = Process(lease: LockOptions.LeaseMax);
        var lost = Lose(Entrance.Of(services, kind, "lock"));
        var (told, locks) = (new ConcurrentQueue<bool>(), services.GetRequiredService<LockService>().Leases);
        _registers.Fault = RegisterFaults.NoQuorum.When(call =>
        {
            if (call.Kind == RegisterCallKind.Propose)
                told.Enqueue(lost.IsCancellationRequested);
            return false;
        });
        Assert.False(lost.IsCancellationRequested);
        await Eventually.IsAsync("nothing is held", async () =>
        {
            GC.Collect();
            GC.WaitForPendingFinalizers();
            return (await locks.FindEarlierAsync(_ => true, long.MaxValue, Token)).Count == 0;
        });
        Assert.True(lost.IsCancellationRequested);
        Assert.DoesNotContain(false, told);

        [MethodImpl(MethodImplOptions.NoInlining)]
        static CancellationToken Lose(Entrance entrance) => entrance.Acquire(null, Token).HandleLostToken;
    }

    /// <summary>As with the other providers of DistributedLock: wrong arguments are refused by the call, and not by its task.</summary>
    [Theory(Timeout = Hang.AfterMs)]
    [MemberData(nameof(Kinds))]
    public async Task Arguments_mean_what_they_mean_elsewhere(string kind)
    {
        var services = Process();
        var some = Entrance.Of(services, kind, "some");
        foreach (var wrong in new[] { TimeSpan.FromSeconds(-2), TimeSpan.FromSeconds(int.MaxValue) })
        {
            Assert.Throws<ArgumentOutOfRangeException>(() => some.Acquire(wrong, Token));
            Assert.Throws<ArgumentOutOfRangeException>(() => some.TryAcquire(wrong, Token));
            Assert.Throws<ArgumentOutOfRangeException>(() =>
            {
                _ = some.AcquireAsync(wrong, Token);
            });
            Assert.Throws<ArgumentOutOfRangeException>(() =>
            {
                _ = some.TryAcquireAsync(wrong, Token);
            });
        }
        Assert.Throws<ArgumentNullException>(() => Entrance.Of(services, kind, null!));
        foreach (var name in new[] { "", @"\", new string('/', 1000) })
            await using (await Entrance.Of(services, kind, name).AcquireAsync(TimeSpan.FromSeconds(50), Token))
                Assert.Null(await Entrance.Of(services, kind == "reader" ? "writer" : kind, name).TryAcquireAsync(default, Token));
        var cancelled = new CancellationToken(canceled: true);
        Assert.ThrowsAny<OperationCanceledException>(() => some.Acquire(null, cancelled));
        var call = some.TryAcquireAsync(default, cancelled).AsTask();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => call);
        Assert.True(call.IsCanceled);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Readers_and_writers_come_in_turn()
    {
        var (one, other) = (LockOf(Process()), LockOf(Process()));
        var first = await one.AcquireReadLockAsync(cancellationToken: Token);
        var second = await other.AcquireReadLockAsync(cancellationToken: Token);
        Assert.Null(await other.TryAcquireWriteLockAsync(cancellationToken: Token));
        var writer = other.AcquireWriteLockAsync(cancellationToken: Token).AsTask();
        // A reader that comes later waits for the writer, which would otherwise wait without end.
        await Eventually.IsAsync("the writer waits", async () =>
        {
            if (await one.TryAcquireReadLockAsync(cancellationToken: Token) is not { } early)
                return true;
            await early.DisposeAsync();
            return false;
        });
        await first.DisposeAsync();
        Assert.False(writer.IsCompleted);
        await second.DisposeAsync();
        var handle = await writer;
        Assert.Null(await one.TryAcquireReadLockAsync(TimeSpan.FromMilliseconds(20), Token));
        var later = one.AcquireReadLockAsync(cancellationToken: Token);
        await handle.DisposeAsync();
        await using var last = await later;
        Assert.True(TokenOf(last) > TokenOf(handle) && TokenOf(handle) > TokenOf(second));

        static IDistributedReaderWriterLock LockOf(IServiceProvider process) =>
            process.GetRequiredService<IDistributedReaderWriterLockProvider>().CreateReaderWriterLock("book");
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_writer_outwaits_a_reader_that_died()
    {
        var cut = _registers.Connect();
        var dying = Process(cut, LockOptions.LeaseMin).GetRequiredService<IDistributedReaderWriterLockProvider>();
        await using var reader = await dying.AcquireReadLockAsync("book", cancellationToken: Token);
        var living = Process();
        cut.Fault = RegisterFaults.NoQuorum;
        await using var writer = await living
            .GetRequiredService<IDistributedReaderWriterLockProvider>()
            .AcquireWriteLockAsync("book", cancellationToken: Token);
        // The reader's grant has ended for all. Otherwise a late renewal would extend it.
        Assert.Single(await living.GetRequiredService<LockService>().Leases.FindEarlierAsync(_ => true, long.MaxValue, Token));
        await Eventually.IsAsync("the reader is told", () => Task.FromResult(reader.HandleLostToken.IsCancellationRequested));
        cut.Fault = null;
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Never_do_more_hold_a_lock_than_may()
    {
        var processes = Enumerable.Range(0, 3).Select(_ => Process()).ToList();
        var (readers, writers, holders) = (0, 0, 0);
        await Task.WhenAll(Enumerable.Range(0, 12).Select(UseAsync));
        Assert.Equal((0, 0, 0), (readers, writers, holders));

        async Task UseAsync(int caller)
        {
            var (process, random) = (processes[caller % processes.Count], new Random(caller));
            for (var round = 0; round < 15; round++)
            {
                if (random.Next(3) == 0)
                    await using (await Books(process).AcquireWriteLockAsync("book", cancellationToken: Token))
                    {
                        Assert.Equal((1, 0), (Interlocked.Increment(ref writers), Volatile.Read(ref readers)));
                        await Task.Yield();
                        Interlocked.Decrement(ref writers);
                    }
                else
                    await using (await Books(process).AcquireReadLockAsync("book", cancellationToken: Token))
                    {
                        Interlocked.Increment(ref readers);
                        Assert.Equal(0, Volatile.Read(ref writers));
                        await Task.Yield();
                        Interlocked.Decrement(ref readers);
                    }
                var printers = process.GetRequiredService<IDistributedSemaphoreProvider>();
                await using (await printers.AcquireSemaphoreAsync("printers", 3, cancellationToken: Token))
                {
                    Assert.InRange(Interlocked.Increment(ref holders), 1, 3);
                    await Task.Yield();
                    Interlocked.Decrement(ref holders);
                }
            }
        }

        static IDistributedReaderWriterLockProvider Books(IServiceProvider process) =>
            process.GetRequiredService<IDistributedReaderWriterLockProvider>();
    }

    /// <summary>The ways to get a lock, which all kinds have.</summary>
    private sealed record Entrance(
        Func<TimeSpan?, CancellationToken, IDistributedSynchronizationHandle> Acquire,
        Func<TimeSpan, CancellationToken, IDistributedSynchronizationHandle?> TryAcquire,
        Func<TimeSpan?, CancellationToken, ValueTask<IDistributedSynchronizationHandle>> AcquireAsync,
        Func<TimeSpan, CancellationToken, ValueTask<IDistributedSynchronizationHandle?>> TryAcquireAsync
    )
    {
        public static Entrance Of(IServiceProvider services, string kind, string name)
        {
            switch (kind)
            {
                case "lock":
                    var one = services.GetRequiredService<IDistributedLockProvider>().CreateLock(name);
                    return new(one.Acquire, one.TryAcquire, one.AcquireAsync, one.TryAcquireAsync);
                case "semaphore":
                    var some = services.GetRequiredService<IDistributedSemaphoreProvider>().CreateSemaphore(name, 1);
                    return new(some.Acquire, some.TryAcquire, some.AcquireAsync, some.TryAcquireAsync);
            }
            var book = services.GetRequiredService<IDistributedReaderWriterLockProvider>().CreateReaderWriterLock(name);
            return kind == "reader"
                ? new(book.AcquireReadLock, book.TryAcquireReadLock, book.AcquireReadLockAsync, book.TryAcquireReadLockAsync)
                : new(book.AcquireWriteLock, book.TryAcquireWriteLock, book.AcquireWriteLockAsync, book.TryAcquireWriteLockAsync);
        }
    }

    private static long TokenOf(IDistributedSynchronizationHandle handle) => Assert.IsType<WriteOnceLockHandle>(handle).FencingToken;

    private IServiceProvider Process(MemoryRegisters? registers = null, TimeSpan? lease = null)
    {
        var services = new ServiceCollection().AddSingleton<IRegisters>(registers ?? _registers).AddWriteOnceDistributedLocks();
        if (lease is { } other)
            services.AddSingleton(services => new LockService(
                services.GetRequiredService<IRegisters>(),
                options: new LockOptions { Lease = other }
            ));
        _processes.Add(services.BuildServiceProvider());
        return _processes[^1];
    }
}
