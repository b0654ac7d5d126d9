using System.Collections.Concurrent;
using Actors.GrainState.Json;
using Actors.GrainState.Transactions;
using Actors.GrainState.Versions;
using Microsoft.Extensions.Logging;
using Orleans.Serialization.Serializers;
using Orleans.Storage;

namespace Actors.GrainState.Storage;

/// <summary>
/// Turns the states of one storage into bytes and back, with any serializer. It logs what it refuses, because a <c>JournaledGrain</c>
/// swallows the exception and tries again. Its exceptions are those of .NET, which Orleans can send to a grain's caller.
/// </summary>
/// <param name="storage">The name of the storage.</param>
/// <param name="serializer">Serializes the states.</param>
/// <param name="bytesMax">The greatest size of a serialized state.</param>
/// <param name="activators">Makes the state of a grain that has none.</param>
/// <param name="problems">Keeps what is wrong with states, for the list of problems.</param>
/// <param name="time">The clock.</param>
/// <param name="loggers">Hear of states that are refused, unreadable or large.</param>
internal sealed class StateCodec(
    string storage,
    IGrainStorageSerializer serializer,
    int bytesMax,
    IActivatorProvider activators,
    StateProblems problems,
    TimeProvider time,
    ILoggerFactory loggers
)
{
    private const string LargeRemedy = "Each write stores the whole state. If the state keeps growing, split it over several grains.",
        TransactionRemedy =
            "Orleans stores the committed state together with a copy for each transaction that is being prepared, so "
            + "a transactional state needs at least twice its size.";
    private const int LargeAbove = 1024 * 1024,
        SaidMax = 10_000;

    private static readonly TimeSpan RepeatAfter = TimeSpan.FromMinutes(10);

    private readonly ILogger _logger = loggers.CreateLogger(LogCategories.Codec);
    private readonly SubscriptionLists _lists = new(bytesMax);
    private readonly ConcurrentDictionary<Type, bool> _readable = new();
    private readonly ConcurrentDictionary<Type, Lock> _firstWrites = new();
    private readonly ConcurrentDictionary<(StateProblem, string State, GrainId Grain), long> _said = new();

    /// <summary>What is wrong with states.</summary>
    public StateProblems Problems => problems;

    /// <inheritdoc cref="StateCodec" path="/param[@name='bytesMax']"/>
    public int BytesMax => bytesMax;

    /// <summary>The <see cref="SerializerForm"/> that a version from <see cref="Encode"/> records; null if it is unknown.</summary>
    public int? Form => Guarded?.Form?.Bits;

    private GuardedSerializer? Guarded => (serializer as ReloadedJson)?.Present;

    private StateJson? OwnJson => Guarded?.Inner is LenientJson lenient ? lenient.Own : Guarded?.Inner as StateJson;

    /// <summary>Why a class cannot read the bytes of a change; null if it can.</summary>
    public string? ProblemOf<T>(StateChange change)
    {
        try
        {
            var bytes = new BinaryData(change.Bytes!);
            var (state, report) = Guarded?.Inspect<T>(bytes) ?? (serializer.Deserialize<T>(bytes), new ReadReport());
            foreach (var loss in report.Losses)
                if (loss.Kind is LossKind.NoMember && !change.MayHaveMore && OwnJson is not null)
                    return $"{loss.Class} has no member '{loss.Member}', so the grain would lose its value. Correct the name, or remove "
                        + "the member. The option --raw of 'actors state set' keeps it.";
            var isTyped = change is { IsRevert: false, IsCopy: false };
            if (report.Misfit is { } misfit && (isTyped || !report.IsSecondOpinion))
                return $"{misfit} Give a value that the member can hold. Write a number as 1234.56, and a date as 2026-12-31.";
            if (isTyped && report is { IsSecondOpinion: false, MisplacedNull: { } path })
                return $"{path} is null, which its type cannot hold. Give a value, or make the member nullable.";
            return state is null ? "The grain would get null. Clear the state instead." : null;
        }
        catch (Exception cause) when (!MemoryShortage.Is(cause))
        {
            return $"Correct the value. The grain would fail with: {cause.Message}";
        }
    }

    /// <summary>The state of a grain that has none.</summary>
    public T Empty<T>() => activators.GetActivator<T>().Create();

    /// <summary>Whether both states have the same values. Their bytes may still differ: in <c>60</c> and <c>60.0</c>, in the order of a
    /// set, or in the class behind an interface. Another serializer may store any field, so then all fields count.</summary>
    public bool AreEqual<T>(T one, T other) =>
        (OwnJson?.AreEqual(one, other, Comparison.Stored) ?? StateSerializers.Comparer.AreEqual(one, other, Comparison.Everything))
        || IsSame(serializer.Serialize(one), serializer.Serialize(other));

    /// <exception cref="ArgumentException">The state is too large, or would not read back.</exception>
    /// <exception cref="UnknownOutcomeException">The silo is short of memory.</exception>
    public ReadOnlyMemory<byte> Encode<T>(GrainStateId id, T? state, CarriedWrite? carried = null)
    {
        var (grainId, stateName, _) = id;
        BinaryData bytes;
        try
        {
            bytes = (_readable.ContainsKey(typeof(T)) ? null : TryWriteFirst(state, carried))
                ?? ReloadedJson.Write(serializer, state, carried);
        }
        catch (Exception cause) when (MemoryShortage.Is(cause))
        {
            throw MemoryShortage.Of(id, cause);
        }
        catch (Exception cause)
        {
            problems.Note(id, StateProblem.Refused, $"{typeof(T)}");
            var refusal = $"was not written to storage '{storage}', because it would not read back. {cause.Message}";
            throw new ArgumentException(Say(StateProblem.Refused, stateName, grainId, refusal, cause), Sendable(cause));
        }
        var isList = stateName == SubscriptionLists.StateName;
        if (IsNearLimit(bytes.Length) || bytes.Length > LargeAbove)
            CheckSize(id, bytes.Length, isList ? _lists.LimitOf(state) : (bytesMax, RemedyOf(typeof(T))));
        else
            problems.OnWritten(id);
        if (isList)
            _lists.OnStored(state);
        return bytes;
    }

    /// <summary>The bytes of a state that <see cref="Encode"/> has accepted; empty if the state is refused by now.</summary>
    /// <exception cref="UnknownOutcomeException">The silo is short of memory.</exception>
    public ReadOnlyMemory<byte> EncodeAgain<T>(GrainStateId id, T? state, CarriedWrite? carried)
    {
        try
        {
            return ReloadedJson.Write(serializer, state, carried) is var bytes && bytes.Length <= bytesMax ? bytes.ToMemory() : default;
        }
        catch (Exception cause)
        {
            return MemoryShortage.Is(cause) ? throw MemoryShortage.Of(id, cause) : default;
        }
    }

    /// <inheritdoc cref="ReloadedJson.FindCarried"/>
    public CarriedMembers? FindCarried<T>(StoredBytes version) => ReloadedJson.FindCarried<T>(serializer, version.Bytes, version.Form);

    /// <param name="form">The <see cref="Form"/> that the version records.</param>
    /// <exception cref="InvalidDataException">The bytes do not fit the class.</exception>
    /// <exception cref="UnknownOutcomeException">The silo is short of memory.</exception>
    public (T State, CarriedMembers? Carried) Decode<T>(GrainStateId id, ReadOnlyMemory<byte> bytes, int? form)
    {
        var (grainId, stateName, _) = id;
        try
        {
            var (state, carried) = ReloadedJson.ReadCarrying<T>(serializer, bytes, form);
            if (stateName == SubscriptionLists.StateName)
                _lists.OnStored(state);
            problems.OnRead(id);
            return (state!, carried);
        }
        catch (Exception cause) when (MemoryShortage.Is(cause))
        {
            throw MemoryShortage.Of(id, cause);
        }
        catch (Exception cause)
        {
            problems.Note(id, StateProblem.Unreadable, $"{typeof(T)}");
            var failure =
                $"in storage '{storage}' cannot be read as {typeof(T)}. {cause.Message} The stored state is unchanged: deploy a class "
                + "and a serializer that read it, such as those that have written it. To change the serializer, see docs/state.md.";
            throw new InvalidDataException(Say(StateProblem.Unreadable, stateName, grainId, failure, cause), Sendable(cause));
        }
    }

    private bool IsNearLimit(int state) => state >= bytesMax * 0.8;

    private string RemedyOf(Type state)
    {
        var remedy = bytesMax < StateLog.StateBytesMax ? "Raise StateBytesMax in its options, or split the state." : "Split the state.";
        return TransactionRecords.Is(state) ? $"{TransactionRemedy} {remedy}" : remedy;
    }

    private void CheckSize(GrainStateId id, int state, (int BytesMax, string Remedy) limit)
    {
        var (problem, what, remedy) =
            state > limit.BytesMax ? (StateProblem.TooLarge, "was not written", limit.Remedy)
            : IsNearLimit(state) ? (StateProblem.NearlyTooLarge, "is nearly too large", limit.Remedy)
            : (StateProblem.Large, "is large", LargeRemedy);
        problems.Note(id, problem, $"{state} bytes, and the storage takes at most {bytesMax}", remedy);
        var text = Say(
            problem,
            id.State,
            id.Grain,
            $"{what}: it has {state} bytes; storage '{storage}' takes at most {bytesMax}. {remedy}"
        );
        if (problem is StateProblem.TooLarge)
            throw new ArgumentException(text, nameof(state));
    }

    /// <summary>Writes and checks one state of a class at a time: in a first burst, each thread would hold a state and its copy.</summary>
    /// <returns>Null if another state has passed the check meanwhile.</returns>
    private BinaryData? TryWriteFirst<T>(T? state, CarriedWrite? carried)
    {
        lock (_firstWrites.GetOrAdd(typeof(T), static _ => new()))
        {
            if (_readable.ContainsKey(typeof(T)))
                return null;
            var bytes = ReloadedJson.Write(serializer, state, carried);
            if (bytes.Length <= bytesMax)
                RequireReadable<T>(carried is null ? bytes : serializer.Serialize(state));
            return bytes;
        }
    }

    /// <summary>Refuses a class of which the serializer reads nothing back. It asks once for each class, with the first state that
    /// is not empty.</summary>
    private void RequireReadable<T>(BinaryData written)
    {
        var empty = SerializeEmpty<T>();
        if (empty is not null && IsSame(written, empty))
            return;
        var read = ReloadedJson.ReadCarrying<T>(serializer, written, Form).State;
        if (empty is not null && IsSame(serializer.Serialize(read), empty))
            throw new InvalidDataException(
                $"The serializer writes {typeof(T)}, but reads an empty one back. Give each property a setter or a constructor "
                    + "parameter of its name."
            );
        _readable[typeof(T)] = true;
    }

    /// <summary>The empty state; null if the serializer does not take it. Without a public parameterless constructor, its members are not
    /// initialized.</summary>
    private BinaryData? SerializeEmpty<T>()
    {
        try
        {
            return OwnJson?.Quiet().Serialize(Empty<T>()) ?? serializer.Serialize(Empty<T>());
        }
        catch (Exception exception) when (!MemoryShortage.Is(exception))
        {
            return null;
        }
    }

    /// <summary>Logs the problem of a state, unless it has just done so, and returns the text.</summary>
    private string Say(StateProblem problem, string stateName, GrainId grainId, string what, Exception? cause = null)
    {
        if (_said.Count >= SaidMax)
            _said.Clear();
        if (!_said.TryGetValue((problem, stateName, grainId), out var at) || time.GetElapsedTime(at) >= RepeatAfter)
        {
            _said[(problem, stateName, grainId)] = time.GetTimestamp();
            var level = problem is StateProblem.NearlyTooLarge or StateProblem.Large ? LogLevel.Warning : LogLevel.Error;
            _logger.Log(
                level,
                new((int)problem, problem.ToString()),
                cause,
                "State '{State}' of grain {Grain} {Problem}",
                stateName,
                grainId,
                what
            );
        }
        return $"State '{stateName}' of grain {grainId} {what}";
    }

    /// <summary>The exception if Orleans can send it; else null. It would send its own failure to serialize instead.</summary>
    private static Exception? Sendable(Exception exception) =>
        exception.GetType().Namespace?.Split('.')[0] is "System"
        && (exception.InnerException is not { } inner || Sendable(inner) is not null)
            ? exception
            : null;

    private static bool IsSame(BinaryData one, BinaryData other) => one.ToMemory().Span.SequenceEqual(other.ToMemory().Span);
}
