using System.Linq.Expressions;
using System.Reflection;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Configuration;

namespace Actors.ClusterClient.Orleans10;

/// <summary>Finds the activations of a silo. Orleans' public ways activate the grain, or fail for generic grains and stateless
/// workers.</summary>
internal sealed class LocalActivations(IServiceProvider services)
{
    private static readonly MethodInfo? Method = typeof(GrainDirectoryOptions)
        .Assembly.GetType("Orleans.Runtime.ActivationDirectory")
        ?.GetMethod("FindTarget", [typeof(GrainId)]);

    private static readonly Predicate<IGrainContext?>? Deactivates = CompileDeactivates();

    /// <summary>Whether this version of Orleans shows them.</summary>
    public static bool AreShown => Method is not null;

    private Func<GrainId, IGrainContext?> FindTarget =>
        field ??= Method?.CreateDelegate<Func<GrainId, IGrainContext?>>(services.GetRequiredService(Method.ReflectedType!))
            ?? throw new NotSupportedException("This version of Orleans does not show the activations of a silo.");

    /// <summary>Null if the grain is not active here. One context stands for all copies of a stateless worker.</summary>
    /// <exception cref="NotSupportedException">Orleans has changed.</exception>
    public IGrainContext? Find(GrainId grain) => FindTarget(grain);

    /// <summary>Whether a grain's deactivation has begun here. False if this version of Orleans does not show that.</summary>
    public bool IsDeactivating(GrainId grain) => AreShown && Deactivates?.Invoke(Find(grain)) == true;

    private static Predicate<IGrainContext?>? CompileDeactivates()
    {
        var type = typeof(GrainDirectoryOptions).Assembly.GetType("Orleans.Runtime.ActivationData");
        if (
            type?.GetProperty("State") is not { PropertyType.IsEnum: true } state
            || !Enum.TryParse(state.PropertyType, "Deactivating", out var value)
        )
            return null;
        var context = Expression.Parameter(typeof(IGrainContext));
        var hasValue = Expression.Equal(Expression.Property(Expression.Convert(context, type), state), Expression.Constant(value));
        return Expression
            .Lambda<Predicate<IGrainContext?>>(Expression.AndAlso(Expression.TypeIs(context, type), hasValue), context)
            .Compile();
    }
}
