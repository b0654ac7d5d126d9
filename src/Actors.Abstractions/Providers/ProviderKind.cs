using Microsoft.Extensions.DependencyInjection;

namespace Actors.Providers;

/// <summary>A kind of Orleans' providers, such as grain storage.</summary>
/// <param name="Noun">The kind in messages.</param>
/// <param name="Service">The service that Orleans resolves, by the provider's name if the kind has names.</param>
/// <param name="Call">The method that adds our provider.</param>
/// <param name="Move">How an application gets from another provider to ours, in whole sentences.</param>
/// <param name="IsMemory">Whether a class of this kind loses its data with the silo.</param>
internal sealed record ProviderKind(string Noun, Type Service, string Call, string Move, Func<Type, bool> IsMemory)
{
    /// <summary>Whether our provider keeps its guarantees inside a wrapper of the application.</summary>
    public bool MayBeWrapped { get; init; }

    /// <summary>Recognizes a wrapper that resolves our provider only at its first call.</summary>
    public Func<Type, bool>? IsLazyWrapper { get; init; }

    /// <summary>Whether our provider takes over from any earlier one, which stays a service so that its data can be copied.</summary>
    public bool TakesOver { get; init; }

    /// <summary>Whether a registration is that of a memory provider. Orleans registers a closure that has the provider's class or typed
    /// factory. If that changes, the memory provider stays, and <see cref="ProviderProblems"/> reports the instance.</summary>
    public bool RegistersMemory(ServiceDescriptor service)
    {
        var (type, instance, factory) = service.IsKeyedService
            ? (service.KeyedImplementationType, service.KeyedImplementationInstance, (Delegate?)service.KeyedImplementationFactory)
            : (service.ImplementationType, service.ImplementationInstance, service.ImplementationFactory);
        object?[] captured =
            factory?.Target is { } closure && closure.GetType().Assembly.GetName().Name is "Orleans.Core" or "Orleans.Runtime"
                ? [.. closure.GetType().GetFields().Select(field => field.GetValue(closure))]
                : [];
        object?[] clues = [type, instance?.GetType(), factory, .. captured];
        return clues.Select(clue => (clue as Delegate)?.Method.ReturnType ?? clue).OfType<Type>().Any(IsMemory);
    }
}
