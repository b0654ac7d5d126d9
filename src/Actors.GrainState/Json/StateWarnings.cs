using System.Collections.Concurrent;
using Microsoft.Extensions.Logging;

namespace Actors.GrainState.Json;

/// <summary>Says what a class loses in a storage: each member once, and those of a class in one line.</summary>
/// <param name="storage">The name of the storage.</param>
/// <param name="logger">Takes the warnings.</param>
/// <param name="notices">Takes each loss, also a repeated one.</param>
internal sealed class StateWarnings(string storage, ILogger logger, StateLosses? notices = null)
{
    /// <summary>A dictionary that became a class has any number of names.</summary>
    private const int NamedMax = 10_000,
        ShownMax = 50;

    private readonly ConcurrentDictionary<Loss, bool> _named = new();
    private int _count;

    public void Say(IEnumerable<Loss> losses, Exception? cause = null)
    {
        losses = losses.Where(loss => loss.Class != typeof(SerializerForm.Sample));
        foreach (var loss in losses)
            notices?.Note(storage, loss);
        foreach (var group in losses.Where(IsNew).GroupBy(loss => (loss.Kind, loss.Class)))
        {
            var (kind, type) = group.Key;
            var members = string.Join(", ", group.Take(ShownMax).Select(loss => loss.Subject));
            LoggerMessage.Define<string, string, Type>(LogLevel.Warning, new((int)kind, kind.ToString()), TextOf(kind))(
                logger,
                storage,
                members,
                type,
                cause
            );
        }
    }

    private bool IsNew(Loss loss) => _count < NamedMax && _named.TryAdd(loss, true) && Interlocked.Increment(ref _count) > 0;

    private static string TextOf(LossKind kind) =>
        kind switch
        {
            LossKind.NotStored => "Grain storage '{Storage}' does not store {Members} of {Class}, so the next activation does not have "
                + "this data. Mark such a field with [Id(n)] to store it, or with [NonSerialized] if it need not last. If the class is "
                + "not yours, add it to the storage's SystemTextJsonTypes, or give the member that holds it a [JsonConverter] or "
                + "[JsonIgnore].",
            LossKind.NoMember => "A state in grain storage '{Storage}' has {Members}, which {Class} does not have. The grain's next write "
                + "drops this data. To keep it, declare the class and the names with which it was written.",
            LossKind.NotRead => "Grain storage '{Storage}' cannot read {Members} of {Class} from a state of release 0.3 or 0.4. It keeps "
                + "its initializer, as in these releases.",
            LossKind.NoComparer => "Grain storage '{Storage}' does not store comparers. {Members} of {Class} comes back with the comparer "
                + "of its initializer, which is another one. Give the initializer this comparer.",
            LossKind.NotOptedIn => "Grain storage '{Storage}' does not store {Members} of {Class}, so the next activation does not have "
                + "this data. In a class with [DataContract] or MemberSerialization.OptIn, [Id(n)] is not enough: add [DataMember] or "
                + "[JsonProperty] to store it, or [JsonIgnore] if it need not last.",
            LossKind.Required => "A state in grain storage '{Storage}' has no value for {Members}, which {Class} marks as required. It is "
                + "written and read all the same. Give the member a value, or throw in an [OnDeserialized] method to refuse such states.",
            LossKind.BySerializer => "The serializer of grain storage '{Storage}' reads {Members} of {Class} back with another value. If "
                + "that is not intended, correct the serializer, its settings or the member. [JsonIgnore] on the member ends this "
                + "warning.",
            LossKind.Untyped => "In grain storage '{Storage}', each object in {Members} of {Class} comes back as a JsonElement, because "
                + "System.Text.Json does not store its type. Expect a JsonElement there, or declare the type.",
            LossKind.Converted => "A state in grain storage '{Storage}' has a value that does not fit the type of {Members} of {Class}. "
                + "The read has rounded the value, guessed its format or merged its keys, and the grain's next write stores the result. "
                + "Restore the type, format or comparer with which the value was written, or give the member a [JsonConverter].",
            _ => "In grain storage '{Storage}', {Members} of {Class} comes back changed. A converter, a callback such as [OnDeserialized], "
                + "or ISerializable decides its value. Correct that code if the change is not intended.",
        };
}

/// <summary>Data of a member that does not come back, although its state is accepted.</summary>
internal readonly record struct Loss(LossKind Kind, Type Class, string Member)
{
    public string Subject => Member is "" ? "the content" : $"'{Member}'";
}

internal enum LossKind
{
    /// <summary>A field has data that is not stored.</summary>
    NotStored = 1,

    /// <summary>A stored object has a member that its class lacks.</summary>
    NoMember,

    /// <summary>A member of an earlier release's state is skipped.</summary>
    NotRead,

    /// <summary>A collection comes back with another comparer.</summary>
    NoComparer,

    /// <summary>Code that the application has chosen for reading changes a value, perhaps on purpose.</summary>
    Changed,

    /// <summary>A member has Orleans' <c>[Id]</c>, but not the attribute that its class demands.</summary>
    NotOptedIn,

    /// <summary>A member with <c>[JsonRequired]</c> or the like is missing, or null.</summary>
    Required,

    /// <summary>The application's serializer changes or omits a value, perhaps on purpose.</summary>
    BySerializer,

    /// <summary>System.Text.Json keeps the JSON of a value, but not its type.</summary>
    Untyped,

    /// <summary>A stored value was changed to fit the type of its member.</summary>
    Converted,
}
