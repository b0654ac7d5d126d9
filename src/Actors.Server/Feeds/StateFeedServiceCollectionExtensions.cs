using System.Diagnostics.CodeAnalysis;
using Actors;
using Actors.Server.Feeds;

namespace Microsoft.Extensions.DependencyInjection;

/// <summary>Feeds the states of grains to a database, an index or a cache.</summary>
[SuppressMessage("ApiDesign", "RS0026", Justification = "The overloads differ in a required argument.")]
public static class StateFeedServiceCollectionExtensions
{
    /// <summary>
    /// Gives a handler the latest version of each selected state at least once: first all of them, then those that change. One of the silos
    /// that make this call runs the feed at a time.
    /// <code>
    /// builder.Services.AddStateFeed&lt;CartSearch&gt;("search", "cart");
    /// </code>
    /// </summary>
    /// <typeparam name="THandler">The feed makes and disposes one in a scope of its own, and another one after a failure.</typeparam>
    /// <param name="services">The services of a silo with <c>UseWriteOnce</c>.</param>
    /// <param name="name">Names the feed in the cluster: 1 to 100 ASCII letters, digits, dots, hyphens and underscores.</param>
    /// <param name="states">A grain type, a <see cref="StateQuery"/>, or <c>""</c> for all. If it changes, the feed lists again.</param>
    /// <param name="configure">Changes how soon another silo takes over.</param>
    /// <returns>The same services.</returns>
    /// <exception cref="ArgumentException">The name is invalid, or another feed has it.</exception>
    public static IServiceCollection AddStateFeed<THandler>(
        this IServiceCollection services,
        string name,
        StateQuery states,
        Action<ClusterSingletonOptions>? configure = null
    )
        where THandler : class, IStateFeedHandler =>
        services.AddStateFeed(name, states, static scope => ActivatorUtilities.CreateInstance<THandler>(scope), configure);

    /// <summary>Does the same as <see cref="AddStateFeed{THandler}"/>, with a function that makes each handler.</summary>
    /// <inheritdoc cref="AddStateFeed{THandler}" path="/exception"/>
    public static IServiceCollection AddStateFeed(
        this IServiceCollection services,
        string name,
        StateQuery states,
        Func<IServiceProvider, IStateFeedHandler> create,
        Action<ClusterSingletonOptions>? configure = null
    )
    {
        ArgumentNullException.ThrowIfNull(states);
        ArgumentNullException.ThrowIfNull(create);
        FeedDefinition.RequireName(name);
        if (services.Any(each => each.ServiceType == typeof(FeedDefinition) && ((FeedDefinition)each.ImplementationInstance!).Name == name))
            throw new ArgumentException($"There is a feed '{name}' already. Give each feed a name of its own.", nameof(name));
        services.AddSingleton(new FeedDefinition(name, states, create));
        services
            .AddOptions<ClusterSingletonOptions>(FeedDefinition.Prefix + name)
            .Validate<IServiceProviderIsService>(
                static (_, all) => all.IsService(typeof(IStateFeeds)),
                $"Feed '{name}' needs a silo with UseWriteOnce. An Orleans client cannot run it."
            );
        services
            .AddOptions<StateFeedOptions>(name)
            .Validate(
                static options => options.HandlerTimeout is null or { Ticks: > 0, TotalDays: <= 1 },
                $"The HandlerTimeout of feed '{name}' must be above zero and at most a day, or null."
            )
            .ValidateOnStart();
        return services.AddLeadership<FeedLeader>(FeedDefinition.Prefix + name, configure);
    }
}
