using System.Reflection;
using Actors.Log.GrainStorage;
using Actors.Log.Moves;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Orleans.Core.Internal;
using Orleans.Storage;

namespace Actors.Server.Data;

/// <summary>Makes a <see cref="StateChange"/> with the classes and storages of this silo.</summary>
internal sealed partial class StateEditor(
    IServiceProvider services,
    StateClasses classes,
    IGrainFactory grains,
    TimeProvider time,
    ILogger<StateEditor> logger
)
{
    /// <summary>The grain may be busy, or be the caller itself.</summary>
    private static readonly TimeSpan DeactivationMax = TimeSpan.FromSeconds(2);

    private static readonly MethodInfo ChangeAs = typeof(StateEditor).GetMethod(
        nameof(ChangeAsAsync),
        BindingFlags.Instance | BindingFlags.NonPublic
    )!;

    /// <inheritdoc cref="Operations.ILiveData.ChangeStateAsync"/>
    public async Task<StateChangeResult> ChangeAsync(StateChange change)
    {
        var id = change.Id;
        var given = services.GetKeyedService<IGrainStorage>(id.Storage);
        var move = given as MovingGrainStorage;
        if ((move?.Here ?? given) is not WriteOnceGrainStorage storage)
            return Refuse(
                change,
                $"The silo has no grain storage '{id.Storage}' in the registers. Check the name, and that the application runs."
            );
        if (change.Bytes?.Length > storage.BytesMax)
            return Refuse(
                change,
                $"It has {change.Bytes.Length} bytes, and the storage takes at most {storage.BytesMax}: see StateBytesMax."
            );
        var type = classes.Of(id) ?? storage.ClassOf(id);
        if (type is null && move is not null)
            return Refuse(
                change,
                "Its storage has MoveFrom, and no silo knows the class that the other storage needs. Call the grain first."
            );
        var result = await (
            type is null
                ? storage.ChangeAsync(change)
                : (Task<StateChangeResult>)ChangeAs.MakeGenericMethod(type).Invoke(this, [change, storage, move])!
        );
        // A change that is repeated after an unknown outcome finds its own version.
        return change.IsDryRun || result.Refusal is not null || result.ETag == change.ETag
            ? result
            : result with
            {
                WasActive = await DeactivateAsync(id.Grain),
            };
    }

    private async Task<StateChangeResult> ChangeAsAsync<T>(StateChange change, WriteOnceGrainStorage storage, MovingGrainStorage? move)
    {
        if (change.Bytes is { } bytes && storage.ProblemOf<T>(bytes, change.MayHaveMore) is { } problem)
            return Refuse(change, $"The class {typeof(T)} cannot read it. {problem}");
        var result = await (move is null ? storage.ChangeAsync(change) : move.ChangeAsync<T>(change));
        return result with { CheckedAs = typeof(T).ToString() };
    }

    private static StateChangeResult Refuse(StateChange change, string reason) =>
        new(StateChangeOutcome.Refused, null, $"The {change.Id} was not changed. {reason}");

    /// <summary>Asks a grain to deactivate if it is active. Returns whether it may have been.</summary>
    private async Task<bool> DeactivateAsync(GrainId id)
    {
        if (!classes.Has(id.Type))
            return false;
        try
        {
            return await AskAsync().WaitAsync(DeactivationMax, time);
        }
        catch (Exception exception)
        {
            // The change is made, and the grain's next write is refused all the same.
            LogNotDeactivated(id, exception.Message);
            return true;
        }

        async Task<bool> AskAsync()
        {
            var (grain, cluster) = (grains.GetGrain(id), grains.GetGrain<IManagementGrain>(0));
            // The address may come from a cache, and the call below would activate a grain that has long been idle.
            if (await cluster.GetActivationAddress(grain) is null || await cluster.GetGrainActivationCount((GrainReference)grain) == 0)
                return false;
            await grain.AsReference<IGrainManagementExtension>().DeactivateOnIdle();
            return true;
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The state of grain {Grain} was changed. It has not deactivated, and may answer with the old state: {Reason}"
    )]
    private partial void LogNotDeactivated(GrainId grain, string reason);
}
