namespace Actors.GrainState.Json;

/// <summary>A serializer that tells what a read loses.</summary>
internal interface IInspectedSerializer
{
    /// <param name="carried">The members to add, inside a decorator; null for none.</param>
    BinaryData Serialize<T>(T? input, CarriedWrite? carried = null);

    /// <param name="judge">Refuses the read by throwing. It runs inside a decorator, so that Orleans' fallback serializer gets its
    /// turn.</param>
    /// <param name="isSameForm">Whether the version records the form of this serializer, so that no release before 0.8 wrote it.</param>
    T? Deserialize<T>(BinaryData input, Action<ReadReport> judge, bool isSameForm = false);
}

/// <summary>How a state that was read differs from its JSON.</summary>
internal sealed class ReadReport
{
    public HashSet<Loss> Losses { get; } = [];

    /// <summary>The stored members that the class lacks, and that a write can keep.</summary>
    public List<CarriedMember> Carried => field ??= [];

    /// <summary>The links of <see cref="Carried"/>; null if there are no such members.</summary>
    public CarriedLinks? Links { get; set; }

    /// <summary>The members that the class lacks where no write can keep them, as in a collection.</summary>
    public HashSet<Loss> Uncarried => field ??= [];

    /// <summary>The stored members that the class has, and the application's serializer does not read.</summary>
    public IReadOnlyList<MemberChange> Dropped { get; set; } = [];

    /// <summary>Whether the JSON shows that <see cref="StateWriter"/> has written it, and another serializer reads it.</summary>
    public bool WasOwn { get; set; }

    /// <summary>Whether no stored member is read, and the JSON shows another writer: see <see cref="AlienJson"/>.</summary>
    public bool IsAlien { get; set; }

    /// <summary>Whether an object has data under an unknown name, and no value for one of its members.</summary>
    public bool HasOtherNames { get; set; }

    /// <summary>How the dates were read that may begin with the day or with the month.</summary>
    public DateOrder Dates { get; set; }

    /// <summary>Whether another serializer has read the state. Its converters are unknown, and may change values on purpose.</summary>
    public bool IsSecondOpinion { get; set; }

    /// <summary>The losses in which a stored value was read as another value, each with a sentence on its first place.</summary>
    public OrderedDictionary<Loss, string> Misfits => field ??= [];

    /// <summary>The first of the <see cref="Misfits"/> that is still a loss; null if there is none.</summary>
    public string? Misfit => Losses.Count == 0 ? null : Misfits.FirstOrDefault(each => Losses.Contains(each.Key)).Value;

    /// <summary>The path of the first null whose type cannot hold a null; null if there is none.</summary>
    public string? MisplacedNull { get; set; }
}
