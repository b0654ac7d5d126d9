using System.Collections.Concurrent;
using Actors.Log.Locks;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;

namespace Actors.Upgrade.Tests;

/// <summary>Takes locks, keeps them, and counts what becomes of them.</summary>
internal sealed class HeldLocks(IRegisters registers, TimeSpan lease)
{
    private const string Service = "held";

    private readonly LockService _locks = new(registers, Service, new LockOptions { Lease = lease });
    private readonly ConcurrentQueue<HeldLock> _held = [];
    private int _asked,
        _refused;

    public static void Map(IEndpointRouteBuilder app)
    {
        HeldLocks? locks = null;
        app.MapPost("/locks/{prefix}/{count:int}", (string prefix, int count, int? seconds, IRegisters registers) =>
            (locks ??= new(registers, TimeSpan.FromSeconds(seconds ?? 30))).Ask(prefix, count)
        );
        app.MapGet("/locks", () => locks?.Count());
    }

    /// <summary>Asks for locks, all at once.</summary>
    private void Ask(string prefix, int count)
    {
        Interlocked.Add(ref _asked, count);
        for (var i = 0; i < count; i++)
            _ = HoldAsync($"{prefix}-{i}");
    }

    private LockCounts Count()
    {
        var (held, refused) = (_held.ToArray(), _refused);
        var lost = held.Count(each => each.Lost.IsCancellationRequested);
        return new LockCounts(_asked - held.Length - refused, held.Length - lost, lost, refused);
    }

    private async Task HoldAsync(string name)
    {
        try
        {
            _held.Enqueue(await _locks.AcquireAsync(name));
        }
        catch (Exception)
        {
            Interlocked.Increment(ref _refused);
        }
    }
}

internal sealed record LockCounts(int Waiting, int Held, int Lost, int Refused);
