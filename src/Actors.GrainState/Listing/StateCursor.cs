using Actors.GrainState.Versions;
using Actors.Infrastructure;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Listing;
using Actors.Protocol.Register;

namespace Actors.GrainState.Listing;

/// <summary>
/// Where a list of states stands, and what it reads next. The keys of one state name in one storage are a <i>section</i>, and all hashed
/// names are one more. The cursor reads the query's grains in each section that the query selects. Between two sections it asks for one row
/// to find the next, unless the query names it.
/// </summary>
/// <param name="query">Which states.</param>
/// <param name="token">See <see cref="Token"/>; null for the beginning.</param>
/// <exception cref="ArgumentException">No list has given the token.</exception>
internal sealed class StateCursor(StateQuery query, string? token)
{
    private const string First = KeySpace.Log + GrainLogNames.States,
        Hashed = KeySpace.Log + GrainLogNames.HashedStates;

    /// <summary>Sorts after all characters of a percent-encoded name.</summary>
    private const char Last = '\x7f';

    private readonly string _grains = GrainLogNames.Escape(query.Prefix) + (query.IsExact ? "/" : "");
    private readonly string? _storage = query.Storage is { } storage ? GrainLogNames.Escape(storage) : null,
        _state = query.State is { } state ? GrainLogNames.Escape(state) : null;

    // All states up to this key are listed. Null at the end.
    private RegisterKey? _after = new(Paging.PositionOf(token, First));

    /// <summary>Lets another cursor go on from here; null at the end.</summary>
    public string? Token => _after is { } after ? Paging.TokenOf(after.Value) : null;

    /// <summary>Whether the cursor stands at a grain with the query's prefix. A list with another prefix never stops there.</summary>
    public bool IsAtPrefix =>
        _after?.Value is { } key
        && SectionOf(key) is { } section and not Hashed
        && key.StartsWith(section + _grains, StringComparison.Ordinal);

    /// <summary>Whether the list has come past a key.</summary>
    public bool HasPassed(RegisterKey key) => !(_after?.CompareTo(key) < 0);

    /// <summary>Moves past a log.</summary>
    public void Pass(string log) => _after = new SlotKey(log, SlotKey.SlotMax).Key;

    /// <summary>What to read next; null at the end.</summary>
    public RangeRequest? Next(int rowsMax)
    {
        while (_after is { } after)
        {
            if (SectionOf(after.Value) is { } section && !HasPassed(new(section + Last)))
            {
                if (RangeIn(section) is { } range)
                    return new(RangeKind.Heads, range, after, rowsMax);
                _after = new(section + Last);
            }
            else if (_storage is null || _state is null)
                return new(RangeKind.Heads, First, after, RowsMax: 1);
            else
                _after = NamedSections().Where(named => !HasPassed(named)).Cast<RegisterKey?>().Min();
        }
        return null;
    }

    /// <summary>Whether the answer to a request has states of the list. Otherwise it only shows where the next section is.</summary>
    public static bool HasStates(RangeRequest request) => request.Prefix != First;

    /// <summary>Moves on after all of an answer.</summary>
    public void Pass(RangeRequest request, StorePage page)
    {
        if (HasStates(request))
            _after = page.Upto ?? new(SectionOf(request.Prefix) + Last);
        else if (page.Registers is not [var (key, _), ..])
            _after = page.Upto;
        else if (SectionOf(key.Value) is { } section && !HasPassed(new(section)))
            _after = new(section);
        else
            // An application's own log, whose name begins like that of a state.
            Pass(SlotKey.TryParse(key, out var slot) ? slot.Log : throw new InvalidDataException($"A node has listed '{key}' as a slot."));
    }

    private IEnumerable<RegisterKey> NamedSections() =>
        new[] { Hashed, $"{First}{_storage}/{_state}/" }.Where(IsShort).Select(section => new RegisterKey(section));

    /// <summary>What the query's keys in a section begin with; null if it has none there.</summary>
    private string? RangeIn(string section) =>
        section == Hashed ? section
        : section.StartsWith(KeySpace.Log + GrainLogKinds.Reminders, StringComparison.Ordinal) ? null
        : section[First.Length..].Split('/') is [var storage, var state, _]
        && (_storage ?? storage) == storage
        && (_state ?? state) == state
        && IsShort(section + _grains)
            ? section + _grains
        : null;

    private static bool IsShort(string prefix) => prefix.Length <= KeySpace.Log.Length + GrainLogNames.LengthMax + 1;

    private static string? SectionOf(string key) =>
        key.StartsWith(Hashed, StringComparison.Ordinal) ? Hashed
        : key.IndexOf('/', First.Length) is >= 0 and var storage && key.IndexOf('/', storage + 1) is >= 0 and var state ? key[..(state + 1)]
        : null;
}
