namespace Actors.Bench.Places;

/// <summary>How far three places are from one another, as round trips in milliseconds.</summary>
/// <param name="Name">What measurements call it.</param>
/// <param name="FirstToSecond">From the first place to the second.</param>
/// <param name="FirstToThird">From the first place to the third.</param>
/// <param name="SecondToThird">From the second place to the third.</param>
internal sealed record Distances(string Name, int FirstToSecond, int FirstToThird, int SecondToThird)
{
    /// <summary>The number of places.</summary>
    public const int Places = 3;

    /// <summary>The round trip between two places, from 0.</summary>
    public int Between(int one, int other) =>
        (Math.Min(one, other), Math.Max(one, other)) switch
        {
            (0, 1) => FirstToSecond,
            (0, 2) => FirstToThird,
            (1, 2) => SecondToThird,
            _ => 0,
        };

    /// <summary>The least that a decision takes from a place: one round trip to the farthest place, or two to the nearest one, with which
    /// there is a majority.</summary>
    public int Least(int place) => Math.Min(ToOthers(place).Max(), 2 * Nearest(place));

    /// <summary>The round trip to the nearest other place.</summary>
    public int Nearest(int place) => ToOthers(place).Min();

    private IEnumerable<int> ToOthers(int place) =>
        Enumerable.Range(0, Places).Where(other => other != place).Select(other => Between(place, other));
}
