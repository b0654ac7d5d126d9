using System.Collections.Concurrent;
using System.Diagnostics;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Testing;

/// <summary>Injects an <see cref="OutOfMemoryException"/> into loops of the product, wherever their classes use the clock.</summary>
internal sealed class FailingClock : TimeProvider
{
    private readonly ConcurrentDictionary<string, bool> _hasReturned = new();
    private volatile string[] _classes = [];
    private volatile bool _fails;

    public void AddTo(IServiceCollection services) => services.AddKeyedSingleton<TimeProvider>("Actors", this);

    public void Fail(params string[] classes)
    {
        _hasReturned.Clear();
        (_fails, _classes) = (true, classes);
    }

    /// <summary>Ends the failures once each class has met one.</summary>
    public async Task HealAsync()
    {
        foreach (var name in _classes)
            await Eventually.IsAsync($"{name} fails", () => Task.FromResult(_hasReturned.ContainsKey(name)));
        _fails = false;
    }

    /// <summary>Does the same, and demands that each class then runs again by itself.</summary>
    public async Task RecoverAsync()
    {
        await HealAsync();
        foreach (var name in _classes)
            await Eventually.IsAsync($"{name} runs again", () => Task.FromResult(_hasReturned[name]));
        _classes = [];
    }

    public override long GetTimestamp()
    {
        OnCall();
        return base.GetTimestamp();
    }

    public override DateTimeOffset GetUtcNow()
    {
        OnCall();
        return base.GetUtcNow();
    }

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        OnCall();
        return base.CreateTimer(callback, state, dueTime, period);
    }

    private void OnCall()
    {
        if (_classes is [] || Caller() is not { } name || !_classes.Contains(name))
            return;
        if (!(_hasReturned[name] = !_fails))
            throw new InsufficientMemoryException($"Injected into {name}.");
    }

    private static string? Caller() =>
        new StackTrace()
            .GetFrames()
            .Select(frame => frame.GetMethod()?.DeclaringType)
            .FirstOrDefault(type =>
                type?.Namespace?.StartsWith("Actors", StringComparison.Ordinal) == true && !type.IsSubclassOf(typeof(TimeProvider))
            )
            ?.FullName?.Split('+', '`')[0]
            .Split('.')[^1];
}
