using Actors.GrainState.Storage;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Configuration;
using Orleans.Metadata;
using Orleans.Placement;

namespace Actors.GrainState.Tests;

public interface IPurse : IGrainWithStringKey
{
    Task AddAsync();
}

/// <summary>Silos with two versions of one grain class.</summary>
[Collection<WithSilos>]
public sealed class RollingDeploymentTests
{
    private static readonly GrainId Purse = GrainId.Create("purse", "ada");

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Old_code_keeps_an_added_member_until_the_new_code_is_gone()
    {
        await using var cluster = SiloCluster.Prepare(silo: silo => silo.AddWriteOnceGrainStorageAsDefault());
        await Task.WhenAll(
            cluster.StartWithAsync("n1", Has<OldPurseGrain>),
            cluster.StartWithAsync("n2", Has<NewPurseGrain>),
            cluster.StartAsync("n3")
        );
        var (old, id) = (cluster.Services("n1"), new GrainStateId(Purse, "purse"));
        var (states, silos) = (old.GetRequiredService<IGrainStates>(), old.GetRequiredService<IRunningClasses>());
        // Once the manifests have arrived, the silos agree in all other classes.
        await Eventually.IsAsync(() => !silos.MayDiffer(GrainType.Create("sum"), [typeof(Sum)]));
        var etag = await states.WriteAsync(id, new NewPurse(0, "EUR"), etag: null, Token);
        await states.WriteAsync(id, new OldPurse(100), etag, Token);
        var purse = cluster.Grains("n1").GetGrain<IPurse>(Purse);
        await purse.AddAsync();
        Assert.True((await states.FindAsync<NewPurse>(id, Token))!.State is { Total: 101, Currency: "EUR" });

        await cluster.StopAsync("n2");
        await Eventually.IsAsync(() => !silos.MayDiffer(Purse.Type, [typeof(OldPurse)]));
        await purse.AddAsync();
        Assert.True((await states.FindAsync<NewPurse>(id, Token))!.State is { Total: 102, Currency: null });
    }

    [Fact]
    public void Layouts_follow_the_members_and_the_build_stands_for_other_classes()
    {
        var (old, renamed) = (new StateLayout(typeof(Derived<OldPurse>)), new StateLayout(typeof(Derived<RenamedPurse>)));
        Assert.Equal(old.Members, renamed.Members);
        Assert.NotEqual(old.Build, renamed.Build);
        Assert.NotEqual(old.Members, new StateLayout(typeof(Derived<NewPurse>)).Members);
        var nested = new StateLayout(typeof(Derived<OddStates.Holder<List<OddStates.Animal>>>));
        Assert.Equal((true, false), (nested.Covers(typeof(OddStates.Animal)), nested.Covers(typeof(OddStates.Cat))));
        Assert.True(new StateLayout(typeof(OldPurseGrain)).Covers(typeof(OldPurse)));
    }

    private static void Has<TGrain>(ISiloBuilder silo)
    {
        silo.Services.AddSingleton<IGrainTypeProvider>(new PurseType(typeof(TGrain)));
        silo.Services.PostConfigure<GrainTypeOptions>(options =>
            options.Classes.RemoveWhere(type => type.IsAssignableTo(typeof(IPurse)) && type != typeof(TGrain))
        );
    }

    private sealed class PurseType(Type grain) : IGrainTypeProvider
    {
        public bool TryGetGrainType(Type type, out GrainType grainType)
        {
            grainType = Purse.Type;
            return type == grain;
        }
    }

    private sealed class Derived<TState> : List<TState>;

    private sealed record RenamedPurse(int Total);
}

[PreferLocalPlacement]
internal sealed class OldPurseGrain([PersistentState("purse")] IPersistentState<OldPurse> purse) : Grain, IPurse
{
    public Task AddAsync()
    {
        purse.State = new(purse.State.Total + 1);
        return purse.WriteStateAsync();
    }
}

[PreferLocalPlacement]
internal sealed class NewPurseGrain([PersistentState("purse")] IPersistentState<NewPurse> purse) : Grain, IPurse
{
    public Task AddAsync() => purse.WriteStateAsync();
}

internal sealed record OldPurse(int Total);

internal sealed record NewPurse(int Total, string? Currency);
