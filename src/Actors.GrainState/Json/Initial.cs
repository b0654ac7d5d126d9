using System.Collections.Concurrent;

namespace Actors.GrainState.Json;

/// <summary>What the initializers give a place, as two samples of its class show it. Nothing changes the samples.</summary>
/// <param name="one">The value in one sample; null if it has none, or if no sample can be made.</param>
/// <param name="other">The value in the other sample.</param>
/// <param name="isCopy">Whether the getter returns another object each time.</param>
internal sealed class Initial(object? one, object? other, bool isCopy = false)
{
    public static readonly Initial None = new(null, null);

    private ConcurrentDictionary<Member, Initial>? _members;

    public object? Value => one;

    public object? Other => other;

    /// <summary>Whether each owner gets an object of its own. A reader must not fill any other: all grains may share it.</summary>
    public bool IsOwn => one is not (null or ValueType) && other is not null && one != other;

    public bool IsCopy => isCopy;

    public Initial Of(Member member) =>
        one is null ? None : LazyInitializer.EnsureInitialized(ref _members).GetOrAdd(member, static (key, owner) => owner.Ask(key), this);

    private Initial Ask(Member member)
    {
        // A getter may change its object.
        lock (_members!)
        {
            var value = member.Peek(one);
            return new(value, member.Peek(other), value != member.Peek(one));
        }
    }
}
