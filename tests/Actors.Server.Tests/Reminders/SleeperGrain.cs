using System.Collections.Concurrent;
using Orleans.Serialization.Invocation;

namespace Actors.Server.Tests;

internal interface ISleeperGrain : IGrainWithStringKey
{
    /// <summary>Also deactivates the grain.</summary>
    Task SetAsync(TimeSpan dueTime, TimeSpan period);

    Task UnsetAsync();

    Task WakeAsync();
}

/// <summary>A grain with state whose ticks fail where its <see cref="Sleeper"/> says.</summary>
internal sealed class SleeperGrain : Grain, ISleeperGrain, IRemindable, IIncomingGrainCallFilter
{
    private readonly Sleeper _sleeper;

    public SleeperGrain(IGrainContext context, [PersistentState("sleep")] IPersistentState<int> state)
    {
        _sleeper = Sleeper.Of(context.GrainId)!;
        _sleeper.Pass("constructor");
    }

    public override Task OnActivateAsync(CancellationToken cancellationToken)
    {
        _sleeper.Pass("activation");
        return Task.CompletedTask;
    }

    public async Task SetAsync(TimeSpan dueTime, TimeSpan period)
    {
        await this.RegisterOrUpdateReminder("wake", dueTime, period);
        _sleeper.IsSet = true;
        DeactivateOnIdle();
    }

    public async Task UnsetAsync() => await this.UnregisterReminder((await this.GetReminder("wake"))!);

    public Task WakeAsync() => Task.CompletedTask;

    public Task Invoke(IIncomingGrainCallContext context) => Sleeper.FilterAsync("grain's filter", context, context.Invoke);

    public Task ReceiveReminder(string reminderName, TickStatus status)
    {
        _sleeper.Ticks.Enqueue(status.Period);
        return _sleeper.Handler();
    }
}

/// <summary>The script and the record of one <see cref="SleeperGrain"/>, for all silos of the process.</summary>
/// <param name="obstacle">Where its ticks fail, once the reminder is set.</param>
internal sealed class Sleeper(string obstacle = "none")
{
    private static readonly ConcurrentDictionary<string, Sleeper> All = [];

    private int _refused;

    public string Key { get; } = $"{Guid.NewGuid():N}";

    public string Obstacle => obstacle;

    public bool IsSet { get; set; }

    public int RefusalsMax { get; set; } = 1;

    public int Refused => _refused;

    /// <summary>What a filter awaits before it refuses.</summary>
    public Func<Task> Hesitation { get; init; } = () => Task.CompletedTask;

    public Func<Task> Handler { get; init; } = () => Task.CompletedTask;

    /// <summary>The period of each tick whose handler has begun.</summary>
    public ConcurrentQueue<TimeSpan> Ticks { get; } = [];

    public static Sleeper? Of(GrainId grain) => All.GetValueOrDefault($"{grain.Key}");

    public static async Task FilterAsync(string place, IGrainCallContext call, Func<Task> next)
    {
        var sleeper = call.Request.GetInterfaceType() == typeof(IRemindable) ? Of(call.TargetId) : null;
        if (sleeper?.Refuses(place) == true)
            await sleeper.Hesitation();
        sleeper?.Pass(place);
        if (sleeper?.Refuses($"{place} answers") == true)
        {
            call.Response = Response.FromException(sleeper.Refusal(place));
            return;
        }
        if (sleeper?.Obstacle == $"{place} leaves the scheduler")
            await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        if (sleeper?.Obstacle == $"{place} clears the context")
            RequestContext.Clear();
        try
        {
            await next();
        }
        catch (Exception) when (sleeper?.Obstacle == $"{place} hides exceptions")
        {
            throw new InvalidOperationException("Something has failed.");
        }
        sleeper?.Pass($"{place} afterwards");
    }

    public ISleeperGrain In(IGrainFactory grains)
    {
        All[Key] = this;
        return grains.GetGrain<ISleeperGrain>(Key);
    }

    public void Pass(string place)
    {
        if (Refuses(place))
            throw Refusal(place);
    }

    private UnauthorizedAccessException Refusal(string place) => new($"Refusal {Interlocked.Increment(ref _refused)} of the {place}.");

    private bool Refuses(string place) => IsSet && place == obstacle && _refused < RefusalsMax;
}
