using System.Text.Json;
using Actors.GrainState.Json;
using Actors.GrainState.Storage;
using Microsoft.Extensions.DependencyInjection;
using Newtonsoft.Json.Serialization;
using Orleans.Serialization;
using Orleans.Storage;

namespace Actors.GrainState.Tests;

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

    /// <summary>The JSON of Orleans' providers, as if each class had <c>[GenerateSerializer]</c>.</summary>
    internal IGrainStorageSerializer OfOrleans =>
        field ??= Silos.SerializerOf(silos =>
            silos.Release03(services =>
                services.PostConfigure<OrleansJsonSerializerOptions>(o =>
                    o.JsonSerializerSettings.SerializationBinder = new DefaultSerializationBinder()
                )
            )
        );

    internal WriteOnceGrainStorage Storage => field ??= (WriteOnceGrainStorage)Silos.Present();

    internal StateSilos Silos { get; } = new();

    public void Dispose() => Silos.Dispose();
}

/// <summary>What must hold for one state.</summary>
internal abstract record StateCase
{
    public abstract void ReadsBackEqual(StateReleases releases);

    /// <summary>What an earlier release opens of its own JSON, the present one opens; and equal, if that release does.</summary>
    public abstract void OpensFromEarlier(StateReleases releases);

    /// <summary>Both moves end for a state that Orleans' JSON keeps, and the way out refuses a state whose values it changes.</summary>
    public abstract Task MovesAsync(StateReleases releases);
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
        JsonDocument.Parse(PlainJson.Of(json), new() { MaxDepth = 1000 }).Dispose();
        Assert.Null(EditedJson.ProblemOf(json));
        RequireAll(before, Facts.Of(releases.Reader.Deserialize<T>(json)), json);
        Assert.Equal(before, Facts.Of(State));
    }

    public override void OpensFromEarlier(StateReleases releases)
    {
        if (IsWholeIn04 && releases.Of04.Serialize(State) is var whole)
            RequireAll(Facts.Of(State), Facts.Of(releases.Reader.Deserialize<T>(whole)), whole);
        foreach (var release in new[] { releases.Of03, releases.Of04 })
            if (Write(release) is { } json && RightIn(release, json) is { } right)
                RequireAll(right.Count == Facts.Of(State).Count ? right : [], Facts.Of(releases.Reader.Deserialize<T>(json)), json);
    }

    public override async Task MovesAsync(StateReleases releases)
    {
        if (Ends04)
            return;
        var (here, other, name) = (releases.Storage, new OtherStorage(releases.OfOrleans), $"{Guid.NewGuid():N}");
        await StateSilos.WriteAsync(here, State, name);
        var refusal = await Record.ExceptionAsync(() => LevelAsync(movesIn: false));
        var (kept, copied) = (ValuesOf(await StateSilos.ReadAsync<T>(here, name)), new List<string>());
        await Record.ExceptionAsync(async () => copied = ValuesOf(await StateSilos.ReadAsync<T>(other, name)));
        var lost = kept.Except(copied).ToList();
        Assert.True(lost is [] == refusal is null, $"{refusal?.Message}\n{string.Join('\n', lost.Concat(copied.Except(kept)))}");
        if (refusal is not null)
            return;
        Assert.Equal(Leveled.None, await LevelAsync(movesIn: true));
        await StateSilos.WriteAsync(other, await StateSilos.ReadAsync<T>(here, name), name += "-old");
        Assert.Equal((Leveled.MovedIn, Leveled.None), (await LevelAsync(movesIn: true), await LevelAsync(movesIn: true)));

        Task<Leveled> LevelAsync(bool movesIn) => new StateCopies(here, other, movesIn).LevelAsync<T>(name, CartStorage.Grain, false);

        static List<string> ValuesOf(T state) =>
            Facts
                .Of(state)
                .ConvertAll(fact =>
                    fact.Split(" = Decimal ") is [_, var number] && number.Contains('.') ? fact.TrimEnd('0').TrimEnd('.')
                    : fact.EndsWith(" -0", StringComparison.Ordinal) ? $"{fact[..^2]}0"
                    : fact
                );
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
