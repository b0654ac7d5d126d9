using Microsoft.Extensions.DependencyInjection;

namespace Actors.Server.Tests;

/// <summary>Real nodes that know nothing of the storage, and a guest that has it.</summary>
public sealed class GuestExpiryTests
{
    [Fact(Timeout = Hang.AfterMs)]
    public async Task The_state_of_an_active_grain_expires_in_the_background_and_the_grain_begins_anew()
    {
        await using var nodes = new NodeSet();
        await nodes.StartAsync(
            (silo, node) =>
                silo.UseWriteOnce(o => nodes.Fill(o, node))
                    .Services.PostConfigure<Orleans.Configuration.GrainTypeOptions>(o => o.Classes.Remove(typeof(VisitGrain)))
        );
        await nodes.StartGuestAsync("guest", silo => silo.AddWriteOnceGrainStorage("visits", o => o.ExpireAfter = TimeSpan.FromSeconds(1)));
        await BusyMachine.KnowEachOtherAsync(nodes.Nodes.Keys.Append("guest").Select(nodes.Services));
        var visit = nodes.Services("guest").GetRequiredService<IGrainFactory>().GetGrain<IVisitGrain>("ada");
        await visit.SetAsync("first");

        await Eventually.IsAsync("the grain has no state", async () => await visit.GetAsync() == "");

        await visit.SetAsync("second");
    }
}

public interface IVisitGrain : IGrainWithStringKey
{
    Task SetAsync(string note);

    Task<string> GetAsync();
}

internal sealed class VisitGrain([PersistentState("visit", "visits")] IPersistentState<Wishes> visit) : Grain, IVisitGrain
{
    public Task SetAsync(string note)
    {
        visit.State.Note = note;
        return visit.WriteStateAsync();
    }

    public Task<string> GetAsync() => Task.FromResult(visit.State.Note);
}
