using Newtonsoft.Json;

namespace Actors.GrainState.Json;

internal sealed partial class StateJson
{
    /// <summary>The line of setup with which a refused state is stored; null if trials find none. It names as few types as
    /// possible.</summary>
    private JsonSerializationException? Advise<T>(T? state)
    {
        foreach (var isMade in new Func<Type, bool>[] { SystemTextJson.HasAttributes, SystemTextJson.HasConverter })
        {
            if (Try(isMade) is not { Refusal: null, Writer.Handed: var handed })
                continue;
            var needed = handed.Keys.Where(type => !_shapes.IsListed(type)).ToList();
            foreach (var spare in needed.ToList())
                if (Try(type => needed.Exists(each => each != spare && type.IsAssignableTo(each))).Refusal is null)
                    needed.Remove(spare);
            if (needed is [var first, ..])
                return new(
                    $"{handed[first]} is a {first}, which needs System.Text.Json. Add this line to the setup: "
                        + $"{SystemTextJson.SetupLine(_setup.Storage, needed)};"
                );
        }
        return null;

        Draft Try(Func<Type, bool> isAdded) => Quiet().Choose(state, new(type => _shapes.IsListed(type) || isAdded(type)));
    }
}
