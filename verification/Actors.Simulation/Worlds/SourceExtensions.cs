using Actors.Protocol.Node.Identity;

namespace Actors.Simulation.Worlds;

internal static class SourceExtensions
{
    /// <summary>The first sources that cover a layout, and some more; all of them if they do not cover it.</summary>
    public static List<T> UntilCovered<T>(this IEnumerable<T> sources, ClusterLayout layout, Func<T, string> nameOf, int more = 0)
    {
        var taken = new List<T>();
        foreach (var source in sources)
        {
            if (layout.Covers(taken.Select(nameOf)) && more-- == 0)
                break;
            taken.Add(source);
        }
        return taken;
    }
}
