using System.Globalization;
using Newtonsoft.Json.Serialization;

namespace Actors.GrainState.Json;

/// <summary>
/// The ids of the objects in a state that is being written, from 0 on. An object that occurs again is a reference to its id. But Json.NET
/// may skip the first occurrence, and release 0.4 would then read the reference as null. Such an object is written once more, under the id
/// <c>new=first</c>: Json.NET makes a copy of it, and <see cref="StoredObjects"/> the same object.
/// </summary>
internal sealed class WrittenObjects : IReferenceResolver
{
    private readonly Dictionary<object, (string Id, bool MayBeSkipped)> _written = new(ReferenceEqualityComparer.Instance);
    private int _next;

    /// <summary>Whether the writer is inside a member that Json.NET skips with all its content.</summary>
    public bool IsInSkipped { get; set; }

    /// <summary>Whether an object has occurred twice.</summary>
    public bool HasRepeats { get; private set; }

    /// <summary>Whether an id has been written, which shows a reader that Json.NET is not the writer.</summary>
    public bool HasIds => _next > 0;

    /// <summary>The id under which an object was written; null if it was not.</summary>
    public string? IdOf(object value) => _written.GetValueOrDefault(value).Id;

    /// <summary>The id to refer to; null if the object must be written.</summary>
    public string? Find(object value, bool mayBeSkipped)
    {
        if (!_written.TryGetValue(value, out var known))
            return null;
        HasRepeats = true;
        return known.MayBeSkipped && !mayBeSkipped && !IsInSkipped ? null : known.Id;
    }

    /// <summary>The id of an object that is written now.</summary>
    public string Add(object value, bool mayBeSkipped)
    {
        var id = (_next++).ToString(CultureInfo.InvariantCulture);
        if (_written.TryGetValue(value, out var first))
            id = $"{id}={first.Id}";
        _written[value] = (id, mayBeSkipped || IsInSkipped);
        return id;
    }

    bool IReferenceResolver.IsReferenced(object context, object value) => Find(value, mayBeSkipped: false) is not null;

    string IReferenceResolver.GetReference(object context, object value) =>
        Find(value, mayBeSkipped: false) ?? Add(value, mayBeSkipped: false);

    void IReferenceResolver.AddReference(object context, string reference, object value) => throw new NotSupportedException();

    object IReferenceResolver.ResolveReference(object context, string reference) => throw new NotSupportedException();
}
