using System.CommandLine;

namespace Actors.Tool;

/// <summary>Gives a command the argument and the options that select states.</summary>
internal sealed class StateSelection
{
    private readonly Argument<string> _grains;
    private readonly Func<ParseResult, bool> _isExact;

    private readonly Option<string> _state = new("--state")
    {
        Description = "Only states of this name: that of [PersistentState], or 'state' for a Grain<T>.",
        HelpName = "NAME",
    };

    private readonly Option<string> _storage = new("--storage") { Description = "Only states in this grain storage.", HelpName = "NAME" };

    private StateSelection(ToolCommand command, Argument<string> grains, Func<ParseResult, bool> isExact)
    {
        (_grains, _isExact) = (grains, isExact);
        command.Add(_grains);
        command.Add(_state);
        command.Add(_storage);
    }

    public static StateSelection OfOneGrain(ToolCommand command) => new(command, GrainNames.Grain(), _ => true);

    public static StateSelection OfManyGrains(ToolCommand command)
    {
        var exact = new Option<bool>("--exact") { Description = "GRAINS is the whole id of one grain: cart/4 does not select cart/42." };
        var selection = new StateSelection(command, GrainNames.Grains(), parsed => parsed.GetValue(exact));
        command.Add(exact);
        return selection;
    }

    /// <exception cref="UsageException">One grain is meant, but none is named.</exception>
    public StateQuery QueryOf(ParseResult parsed)
    {
        var grains = parsed.GetRequiredValue(_grains);
        if (_isExact(parsed) && !grains.Contains('/'))
            throw new UsageException("--exact needs the id of a grain: TYPE/KEY, as in cart/ada.");
        return new()
        {
            Prefix = GrainNames.PrefixOf(grains),
            State = parsed.GetValue(_state),
            Storage = parsed.GetValue(_storage),
            IsExact = _isExact(parsed),
        };
    }
}
