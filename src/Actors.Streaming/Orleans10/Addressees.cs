using Actors.Server.Sharing;
using Actors.Streaming.Queues;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Configuration;
using Orleans.Streams;

namespace Actors.Streaming.Orleans10;

/// <summary>Finds the subscriptions that lack the events of a dead letter. Any other one would count them twice, because they get new
/// tokens.</summary>
internal sealed class Addressees(string provider, IServiceProvider services)
{
    /// <returns>See <see cref="EventBatch.Addressee"/>.</returns>
    /// <exception cref="InvalidOperationException">The events would reach no subscription, or the wrong ones.</exception>
    public async Task<Guid?> FindAsync(StreamFailure failure)
    {
        var all = await ListAsync(new(provider, failure.Stream)).ConfigureAwait(false);
        var addressee = failure.Subscription != Guid.Empty ? failure.Subscription : failure.Events.Addressee ?? UnfoundOf(failure);
        if (addressee is { } one && one != Guid.Empty && !all.Exists(each => each.Id == one))
            addressee = SuccessorOf(failure, all);
        var events = failure.Events.For(addressee);
        var silos = services.GetRequiredService<KnownSilos>().Current.Silos;
        return
            all.Exists(each => !events.IsFor(each.Id))
            && silos.FirstOrDefault(silo => ProviderProperties.IgnoresAddressees(silo, provider)) is { } earlier
            ? throw new InvalidOperationException(
                $"The dead letter of stream {failure.Stream} stays: silo '{earlier.Name}' runs a release before 0.10, which would deliver "
                    + "its events to the other subscribers again. Resend it after the upgrade."
            )
            : addressee;
    }

    /// <summary>The subscriptions that a failed lookup has not found. Implicit ones do not wait for the storage of the others, so they have
    /// the events, unless <see cref="ImplicitSubscribers.Of"/> has failed.</summary>
    private static Guid? UnfoundOf(StreamFailure failure) =>
        failure.Exception?.StartsWith(typeof(TypeLoadException).FullName!, StringComparison.Ordinal) == false ? Guid.Empty : null;

    /// <summary>A grain may have subscribed anew. A client has one id for all its subscribers.</summary>
    private static Guid SuccessorOf(StreamFailure failure, List<FoundSubscription> all) =>
        all.FindAll(each => each.Subscriber == failure.Subscriber && !each.Subscriber.IsClient()) is [var only]
            ? only.Id
            : throw new InvalidOperationException(
                $"The dead letter of stream {failure.Stream} stays: its subscription {failure.Subscription} has ended, so no subscriber "
                    + $"would get its events. Bring the subscriber back, or remove the dead letter; {nameof(IStreamFailures)} reads it."
            );

    private async Task<List<FoundSubscription>> ListAsync(QualifiedStreamId stream)
    {
        var type = services.GetOptionsByName<StreamPubSubOptions>(provider).PubSubType;
        var all = type == StreamPubSubType.ExplicitGrainBasedOnly ? [] : new ImplicitSubscribers(services).Of(stream);
        if (type != StreamPubSubType.ImplicitOnly)
            all.AddRange(
                from each in await Internals.ExplicitPubSubOf(services).GetAllSubscriptions(stream).ConfigureAwait(false)
                select new FoundSubscription(each.SubscriptionId, each.GrainId)
            );
        return all;
    }
}
