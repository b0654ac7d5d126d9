using System.Text.Json.Serialization;

namespace Actors.Streaming.Queues;

/// <summary>A call of an agent to a subscriber. It names no stream, because the progress has little room.</summary>
/// <param name="Position">That of its event's entry; 0 if it has no event.</param>
/// <param name="Event">The place of its one event in the entry. Null for a call that only activates the subscriber.</param>
internal readonly record struct SubscriberCall(Guid Subscription, long Position, int? Event);

/// <summary>A call, and how many silos have died while it ran alone.</summary>
internal readonly record struct Suspect(SubscriberCall Call, int Deaths);

/// <summary>
/// The deaths of silos that the events of a queue may have caused, and what follows from them. After two deaths without progress, the
/// queue is careful: it makes one call at a time, and stores each call first. A death during such a call pauses the queue, and the second
/// death during the same call condemns its event. Stored as JSON in the progress, from which an agent of 0.9 drops it.
/// </summary>
internal sealed record CrashRecord
{
    /// <summary>One death during a call may be a coincidence, such as an operator's kill.</summary>
    public const int DeathsAloneMax = 2;

    private const int CarefulFrom = 2,
        SuspectsMax = 4;

    public static readonly CrashRecord None = new();

    /// <summary>Deaths count no longer if the queue has delivered for this time since.</summary>
    public static readonly TimeSpan ForgottenAfter = TimeSpan.FromMinutes(10);

    private static readonly TimeSpan PauseMin = TimeSpan.FromSeconds(2),
        PauseMax = TimeSpan.FromMinutes(5);

    /// <summary>The silo of the agent; null once the agent has stopped in order.</summary>
    public string? Silo { get; init; }

    /// <summary>The deaths while events before <see cref="Until"/> waited.</summary>
    public int Deaths { get; init; }

    /// <summary>The position of the oldest undelivered event at the last death.</summary>
    public long From { get; init; }

    /// <summary>The position behind the events that may have caused the deaths.</summary>
    public long Until { get; init; }

    /// <summary>The call that runs alone now.</summary>
    public SubscriberCall? Running { get; init; }

    /// <summary>The latest comes last.</summary>
    public IReadOnlyList<Suspect> Suspects { get; init; } = [];

    /// <summary>The deaths during calls that ran alone, less those of calls that have succeeded since.</summary>
    public int Blamed { get; init; }

    public DateTimeOffset PausedUntil { get; init; }

    [JsonIgnore]
    public bool IsCareful => Deaths >= CarefulFrom;

    /// <summary>For how long after a death and its pause all calls run alone. Without a limit, a backlog or a stuck subscriber would keep
    /// the queue slow.</summary>
    [JsonIgnore]
    public TimeSpan CarefulFor => TimeSpan.FromMinutes(Math.Clamp(Deaths - CarefulFrom + 1, 0, 5));

    public int DeathsOf(SubscriberCall call) => Suspects.FirstOrDefault(suspect => suspect.Call == call).Deaths;

    public bool Condemns(SubscriberCall call) => call.Event is not null && DeathsOf(call) >= DeathsAloneMax;

    /// <summary>The rest of the pause. The clock that has set its end may be far ahead.</summary>
    public TimeSpan PauseAt(DateTimeOffset now) => TimeSpan.FromTicks(Math.Clamp((PausedUntil - now).Ticks, 0, PauseOf(Blamed, 1).Ticks));

    /// <summary>A silo has died: that of the agent, or another one during a call.</summary>
    /// <param name="oldest">The position of the oldest undelivered event.</param>
    /// <param name="end">The position behind all events.</param>
    public CrashRecord AfterDeath(long oldest, long end) =>
        oldest >= end ? Forgotten()
        : oldest <= From ? this with { Deaths = Deaths + 1, From = oldest, Until = end }
        // The span does not grow, or ordinary kills would keep a busy queue careful.
        : IsCareful ? this with { From = oldest }
        : this with { Deaths = 1, From = oldest, Until = end };

    /// <summary>The silo has died during the call that is <see cref="Running"/>, if there is one.</summary>
    /// <param name="spread">0 to 1. Queues that one death has paused must not go on together, or they would share the next one.</param>
    public CrashRecord AfterBlame(DateTimeOffset now, double spread) =>
        Running is not { } call
            ? this
            : this with
            {
                Running = null,
                Suspects = [.. Without(call).TakeLast(SuspectsMax - 1), new(call, DeathsOf(call) + 1)],
                Until = Math.Max(Until, call.Position + 1),
                Blamed = Blamed + 1,
                PausedUntil = now + PauseOf(Blamed + 1, spread),
            };

    /// <summary>The subscriber has accepted a call, so the deaths during that call had another cause.</summary>
    public CrashRecord AfterSuccess(SubscriberCall call) =>
        this with
        {
            Running = null,
            Suspects = [.. Without(call)],
            Blamed = Blamed - DeathsOf(call),
        };

    /// <summary>Whether the deaths count no longer.</summary>
    /// <param name="oldest">The position of the oldest undelivered event.</param>
    /// <param name="calm">The time since the last death and its pause.</param>
    public bool IsOver(long oldest, TimeSpan calm) => oldest >= Until || calm >= ForgottenAfter;

    public CrashRecord Forgotten() => None with { Silo = Silo };

    private static TimeSpan PauseOf(int blamed, double spread) =>
        TimeSpan.FromSeconds(Math.Min(PauseMin.TotalSeconds * Math.Pow(2, blamed - 1), PauseMax.TotalSeconds / 2) * (1 + spread));

    private IEnumerable<Suspect> Without(SubscriberCall call) => Suspects.Where(suspect => suspect.Call != call);
}
