using System.Text.Json;
using Actors.Operations;
using Actors.Protocol.Declarations;
using Actors.Server.Calls;
using Actors.Server.Declarations;
using Microsoft.Extensions.Options;
using Orleans.Configuration;
using Orleans.Metadata;
using Orleans.Providers;

namespace Actors.Server.Data;

/// <summary>Tells operators the grain classes of the running silos. A list shows no state that only an activation has.</summary>
internal sealed class RunningClasses(
    DeclaredSilos silos,
    DataServices others,
    StateEditor editor,
    IOptions<GrainTypeOptions> grains,
    GrainTypeResolver types,
    [OwnClock] TimeProvider time
)
{
    private static readonly TimeSpan AnswerTimeout = TimeSpan.FromSeconds(2);

    /// <summary>The application's classes on this silo.</summary>
    public GrainClass[] Own =>
        field ??= [
            .. from grain in grains.Value.Classes
            let type = $"{types.GetGrainType(grain)}"
            where silos.Own.Classes.ContainsKey(type)
            let states = StateClasses.Declared(grain).Select(each => new ClassState(each.State, each.Storage, editor.Has(each.Storage)))
            select new GrainClass(type, KeyOf(grain), [.. states]),
        ];

    /// <inheritdoc cref="ILiveData.ListClassesAsync"/>
    public async Task<GrainClass[]> ListAsync(CancellationToken cancellationToken)
    {
        var found = Own.ToDictionary(each => each.Type);
        foreach (var silo in await silos.AllAsync(AnswerTimeout, cancellationToken))
        {
            if (others.Of(silo) is not { } service || silo.Declaration!.Classes.Keys.All(found.ContainsKey))
                continue;
            var reply = await NodeCalls.AskAsync(silo.Name, _ => service.ListClassesAsync(), AnswerTimeout, time, cancellationToken);
            foreach (var each in reply.Value is { } json ? JsonSerializer.Deserialize(json, OperatorJson.Default.GrainClassArray)! : [])
                found.TryAdd(each.Type, each);
        }
        return [.. found.Values];
    }

    /// <inheritdoc cref="ErasureOperations.ListOthers"/>
    public async Task<string[]> ListOtherDataAsync(CancellationToken cancellationToken) =>
        [
            .. (await silos.AllAsync(AnswerTimeout, cancellationToken))
                .SelectMany(silo => silo.Declaration?.Features ?? [])
                .Select(OtherDataOf)
                .OfType<string>()
                .Distinct(),
        ];

    private static string? OtherDataOf(Feature feature) =>
        feature switch
        {
            { Kind: FeatureKinds.Reminders } when !feature.IsOurs() => "The reminders are in another provider. Remove them there.",
            { Kind: FeatureKinds.Storage, Name: ProviderConstants.DEFAULT_PUBSUB_PROVIDER_NAME } when !feature.IsOurs() =>
                $"The subscriptions in '{feature.Name}' are in another provider. Unsubscribe in the grain.",
            { Kind: FeatureKinds.Journals } => "The journal of a durable grain stays. Delete its state in the grain.",
            { Kind: FeatureKinds.DurableJobs } => "Durable jobs stay. Cancel them in the application.",
            _ => null,
        };

    private static GrainKeyKind KeyOf(Type grain) =>
        grain.IsAssignableTo(typeof(IGrainWithIntegerKey)) || grain.IsAssignableTo(typeof(IGrainWithIntegerCompoundKey))
            ? GrainKeyKind.Number
        : grain.IsAssignableTo(typeof(IGrainWithGuidKey)) || grain.IsAssignableTo(typeof(IGrainWithGuidCompoundKey)) ? GrainKeyKind.Guid
        : GrainKeyKind.Text;
}
