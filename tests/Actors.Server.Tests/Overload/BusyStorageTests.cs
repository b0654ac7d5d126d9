using Actors.ClusterClient.Orleans10;
using Actors.GrainState.Versions;
using Actors.Infrastructure;
using Actors.Protocol.Node.Admitting;
using Actors.Server.Overload;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Server.Tests;

public interface IDraftGrain : IGrainWithIntegerKey
{
    Task TouchAsync();

    /// <summary>Deactivates the grain, which then writes.</summary>
    Task CloseAsync();
}

public sealed class DraftGrain : Grain<bool>, IDraftGrain
{
    public Task TouchAsync() => Task.CompletedTask;

    public Task CloseAsync()
    {
        State = true;
        DeactivateOnIdle();
        return Task.CompletedTask;
    }

    public override Task OnDeactivateAsync(DeactivationReason reason, CancellationToken cancellationToken) =>
        State ? WriteStateAsync() : Task.CompletedTask;
}

/// <summary>A real silo with one active grain, while all calls on the states of its type wait.</summary>
public sealed class BusyStorageTests : IAsyncDisposable
{
    private readonly NodeSet _nodes = new(1);
    private readonly TaskCompletionSource _disk = new();

    private IServiceProvider Silo => _nodes.Services("n1");

    public async ValueTask DisposeAsync()
    {
        _disk.TrySetResult();
        await _nodes.DisposeAsync();
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task The_write_of_a_grain_that_deactivates_goes_first()
    {
        var states = await StartAsync(holds: true);
        await Draft(0).CloseAsync();
        await Eventually.IsAsync("the write is next", () => Task.FromResult(states.Flow.Next?.Priority == CallPriority.Final));
    }

    [Theory(Timeout = Hang.AfterMs)]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_burst_of_activations_is_held_unless_the_setting_is_off_and_an_active_grain_answers(bool holds)
    {
        const int Calls = HeldActivations.Burst + 50;
        await StartAsync(holds);
        var activations = new LocalActivations(Silo);
        var drafts = Enumerable.Range(1, Calls).Select(Draft).ToList();
        var burst = Task.WhenAll(drafts.Select(draft => draft.TouchAsync()));
        var expected = holds ? HeldActivations.Burst : Calls;
        await Eventually.IsAsync("the activations have begun", () => Task.FromResult(Begun() >= expected));
        await Draft(0).TouchAsync();
        Assert.Equal(expected, Begun());

        _disk.SetResult();
        await burst;

        int Begun() => drafts.Count(draft => activations.Find(draft.GetGrainId()) is not null);
    }

    private IDraftGrain Draft(int key) => Silo.GetRequiredService<IGrainFactory>().GetGrain<IDraftGrain>(key);

    private async Task<AdmissionLane> StartAsync(bool holds)
    {
        await _nodes.StartAsync(
            (builder, node) =>
                builder
                    .UseWriteOnce(options =>
                    {
                        _nodes.Fill(options, node);
                        (options.Acceptors, options.HoldActivations) = (1, holds);
                    })
                    .WithLongTimeouts()
        );
        await Draft(0).TouchAsync();
        var states = Silo.GetRequiredService<StateAdmission>().LaneOf(Draft(0).GetGrainId().Type);
        while (states.Flow.ReadBacklog < 2 * ActivationQueue.BacklogMax)
            states.RunAsync(0, _ => _disk.Task, CallPriority.Started).Ignore();
        return states;
    }
}
