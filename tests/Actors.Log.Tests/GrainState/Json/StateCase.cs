using System.Text.Json;
using Orleans.Storage;

namespace Actors.Log.Tests;

/// <summary>The serializers of silos of each release.</summary>
public sealed class StateReleases : IDisposable
{
    public StateReleases() =>
        (Writer, Reader, Of03, Of04) = (
            Silos.SerializerOf(silos => silos.Present()),
            Silos.SerializerOf(silos => silos.Present()),
            Silos.SerializerOf(silos => silos.Release03()),
            Silos.SerializerOf(silos => silos.Release04())
        );

    public IGrainStorageSerializer Writer { get; }

    public IGrainStorageSerializer Reader { get; }

    public IGrainStorageSerializer Of03 { get; }

    public IGrainStorageSerializer Of04 { get; }

    public IGrainStorageSerializer Of06 => field ??= Silos.SerializerOf(silos => silos.Release06());

    internal StateSilos Silos { get; } = new();

    public void Dispose() => Silos.Dispose();
}

/// <summary>What must hold for one state.</summary>
internal abstract record StateCase
{
    public abstract void ReadsBackEqual(StateReleases releases);

    /// <summary>Each fact that release 0.4 gets right from its own JSON, it gets right from the present one.</summary>
    public abstract void IsNoWorseFor04(StateReleases releases);

    /// <summary>What an earlier release opens of its own JSON, the present one opens; and equal, if that release does.</summary>
    public abstract void OpensFromEarlier(StateReleases releases);
}

/// <param name="State">The state.</param>
/// <param name="IsWholeIn04">Whether the JSON of release 0.4 tells all of it.</param>
/// <param name="Ends04">Whether it ends the process of an earlier release.</param>
internal sealed record StateCase<T>(T State, bool IsWholeIn04, bool Ends04 = false) : StateCase
{
    public override void ReadsBackEqual(StateReleases releases)
    {
        var (before, json) = (Facts.Of(State), releases.Writer.Serialize(State));
        JsonDocument.Parse(json, new() { MaxDepth = 1000 }).Dispose();
        RequireAll(before, Facts.Of(releases.Reader.Deserialize<T>(json)), json);
        Assert.Equal(before, Facts.Of(State));
    }

    public override void IsNoWorseFor04(StateReleases releases)
    {
        if (Write(releases.Of04) is not { } own || RightIn(releases.Of04, own) is not { } right)
            return;
        // It makes null of an item that it loses, which may be right by chance.
        right.RemoveAll(fact => fact.EndsWith("] = null", StringComparison.Ordinal));
        var json = releases.Writer.Serialize(State);
        var failure = Record.Exception(() => releases.Of04.Deserialize<T>(json));
        Assert.True(failure is null, $"{typeof(T)}\n{failure?.Message}\n{json}\nIts own:\n{own}");
        RequireAll(right, Facts.Of(releases.Of04.Deserialize<T>(json)), json);
    }

    public override void OpensFromEarlier(StateReleases releases)
    {
        if (IsWholeIn04 && releases.Of04.Serialize(State) is var whole)
            RequireAll(Facts.Of(State), Facts.Of(releases.Reader.Deserialize<T>(whole)), whole);
        foreach (var release in new[] { releases.Of03, releases.Of04 })
            if (Write(release) is { } json && RightIn(release, json) is { } right)
                RequireAll(right.Count == Facts.Of(State).Count ? right : [], Facts.Of(releases.Reader.Deserialize<T>(json)), json);
    }

    private static void RequireAll(List<string> expected, List<string> actual, BinaryData json)
    {
        if (expected.Except(actual).Any())
            Assert.Fail(
                $"{typeof(T)}\nMissing:\n{string.Join('\n', expected.Except(actual))}\n"
                    + $"Instead:\n{string.Join('\n', actual.Except(expected))}\n{json}"
            );
    }

    private BinaryData? Write(IGrainStorageSerializer release) => Ends04 ? null : Try(() => release.Serialize(State));

    private List<string>? RightIn(IGrainStorageSerializer release, BinaryData json) =>
        Try(() => Facts.Of(release.Deserialize<T>(json)).Intersect(Facts.Of(State)).ToList());

    private static TResult? Try<TResult>(Func<TResult> earlier)
        where TResult : class
    {
        try
        {
            return earlier();
        }
        catch (Exception)
        {
            return null;
        }
    }
}
