using Microsoft.Extensions.DependencyInjection;

namespace Actors.Providers;

/// <summary>What the application's calls ask of one provider, in ascending order.</summary>
internal enum Demand
{
    /// <summary>No memory provider, as <c>UseWriteOnce</c> asks of the default storage, and streams of their subscriptions.</summary>
    Durable,

    /// <summary>Our provider, by an explicit call or by configuration.</summary>
    Ours,
}

/// <summary>Our claim to one provider name, for which Orleans uses the last registration. A claim replaces an earlier memory provider.
/// Any other earlier provider stays, because it may have data. <see cref="ProviderProblems"/> reports unmet claims.</summary>
internal sealed class ProviderClaim(IServiceCollection services, ProviderKind kind, string? name)
{
    private ServiceDescriptor? _ours,
        _kept;
    private volatile bool _isResolved;

    public ProviderKind Kind => kind;

    /// <summary>Null for a kind without names.</summary>
    public string? Name => name;

    public Demand Demand { get; private set; }

    /// <summary>Whether Orleans gets our provider itself.</summary>
    public bool IsMet => _ours is not null && Last == _ours;

    /// <summary>Whether our provider has lost its place to a later registration.</summary>
    public bool IsReplaced => _ours is not null && !IsMet && Last != _kept;

    /// <summary>Whether a memory provider has the place of ours.</summary>
    public bool LosesData => Last is { } last && kind.RegistersMemory(last);

    /// <summary>The provider in messages.</summary>
    public string Subject => name is null ? kind.Noun : $"{kind.Noun} '{name}'";

    /// <summary>Whether something has asked for our provider: Orleans, or a wrapper.</summary>
    public bool IsResolved => _isResolved;

    /// <summary>Whether our provider has taken over from one that may have data.</summary>
    public bool HasTakenOver { get; private set; }

    private ServiceDescriptor? Last =>
        services.LastOrDefault(service => service.ServiceType == kind.Service && Equals(service.ServiceKey, name));

    /// <summary>Registers our provider, unless an earlier provider stays. Calls may repeat.</summary>
    /// <param name="kind">The kind of provider.</param>
    /// <param name="name">The provider's name; null for a kind without names.</param>
    /// <param name="demand">What this call asks for.</param>
    /// <param name="register">Adds our provider by a factory, with all that it needs. Runs at most once.</param>
    public static ProviderClaim Make(
        IServiceCollection services,
        ProviderKind kind,
        string? name,
        Demand demand,
        Action<ProviderClaim> register
    )
    {
        var claim = Watch(services, kind, name, demand);
        claim.Take(demand, register);
        return claim;
    }

    /// <summary>Has the status report a provider that does not meet a demand, and changes no provider.</summary>
    public static ProviderClaim Watch(IServiceCollection services, ProviderKind kind, string? name, Demand demand)
    {
        var claim = services
            .Where(service => service.ServiceType == typeof(ProviderClaim))
            .Select(service => (ProviderClaim)service.ImplementationInstance!)
            .FirstOrDefault(each => each.Kind == kind && each.Name == name);
        if (claim is null)
            ProviderProblems.Add(services.AddSingleton(claim = new(services, kind, name)));
        if (demand > claim.Demand)
            claim.Demand = demand;
        return claim;
    }

    private void Take(Demand demand, Action<ProviderClaim> register)
    {
        if (kind.TakesOver && _ours is null)
        {
            HasTakenOver = Last is { } earlier && !kind.RegistersMemory(earlier);
            Register(register);
            return;
        }
        while (Last is { } last && kind.RegistersMemory(last))
            services.Remove(last);
        if (Last is null)
            Register(register);
        else if (demand == Demand)
            _kept = Last;
    }

    private void Register(Action<ProviderClaim> register)
    {
        if (_ours is null)
        {
            register(this);
            var added = Last!;
            services.Remove(added);
            _ours = name is null
                ? ServiceDescriptor.Singleton(kind.Service, all => OnResolved(added.ImplementationFactory!(all)))
                : ServiceDescriptor.KeyedSingleton(kind.Service, name, (all, _) =>
                    OnResolved(added.KeyedImplementationFactory!(all, name))
                );
        }
        services.Add(_ours);
    }

    private object OnResolved(object provider)
    {
        _isResolved = true;
        return provider;
    }
}
