using Actors;
using Actors.GrainState.Storage;
using Actors.Server.GrainState;
using Actors.Server.Leaving;
using Orleans.Providers;
using Orleans.Storage;

namespace Microsoft.Extensions.DependencyInjection;

/// <summary>The way from the registers to any other grain storage.</summary>
public static class GrainStorageFeedServiceCollectionExtensions
{
    /// <summary>
    /// Adds a feed that keeps a copy of each selected state in another grain storage, so that the application can switch to that storage.
    /// <code>
    /// silo.AddRedisGrainStorage("new", ...).Services.AddGrainStorageStateFeed("leave", "", to: "new");
    /// </code>
    /// </summary>
    /// <param name="services">The services of a silo that has the classes of the grains.</param>
    /// <param name="name">The name of the feed: 1 to 100 letters, digits, dots, hyphens and underscores.</param>
    /// <param name="states">A grain type, or a <see cref="StateQuery"/>; <c>""</c> for all. They are those of the default storage, unless
    /// <see cref="StateQuery.Storage"/> names another one. The silo does not start if that has <c>MoveFrom</c>.</param>
    /// <param name="to">The name of the other storage. It must have none of these states yet, and only the feed may write them.</param>
    /// <param name="classOf">Returns the class of a state that its grain does not declare, and null for any other state.</param>
    /// <exception cref="ArgumentException">A name is not valid.</exception>
    public static IServiceCollection AddGrainStorageStateFeed(
        this IServiceCollection services,
        string name,
        StateQuery states,
        string to,
        Func<GrainStateId, Type?>? classOf = null
    )
    {
        ArgumentNullException.ThrowIfNull(states);
        ArgumentException.ThrowIfNullOrEmpty(to);
        var from = states.Storage ?? ProviderConstants.DEFAULT_STORAGE_PROVIDER_NAME;
        return services
            .AddSingleton<IConfigurationValidator>(silo => new Storages(silo, name, from, to))
            .AddStateFeed(name, states with { Storage = from }, silo =>
            {
                var (here, other) = new Storages(silo, name, from, to).Find();
                var classes = ActivatorUtilities.CreateInstance<CopiedClasses>(silo, here, classOf ?? (_ => null));
                return ActivatorUtilities.CreateInstance<StorageTarget>(
                    silo,
                    new StateCopies(here, other, movesIn: false),
                    new CopyIndex(name, from, other),
                    classes
                );
            });
    }

    private sealed class Storages(IServiceProvider services, string feed, string from, string to) : IConfigurationValidator
    {
        public void ValidateConfiguration() => Find();

        public (WriteOnceGrainStorage Here, IGrainStorage Other) Find() =>
            (
                services.GetKeyedService<OwnStorage>(from)?.Storage as WriteOnceGrainStorage
                    ?? throw new OrleansConfigurationException(
                        $"The feed '{feed}' copies from the grain storage '{from}', which must be in the registers and have no MoveFrom. "
                            + "If the application has left that storage, remove the feed."
                    ),
                (to == from ? null : services.GetKeyedService<IGrainStorage>(to))
                    ?? throw new OrleansConfigurationException(
                        $"The feed '{feed}' copies to '{to}', which must be a grain storage of this silo other than '{from}'."
                    )
            );
    }
}
