using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Actors.Server.Settings;

/// <summary>Options of the application that throw.</summary>
/// <param name="Options">Their class, and their name if they have one.</param>
/// <param name="Exception">The class of the exception. Its message may have the value.</param>
/// <param name="Settings">The names of the settings that they have read from the map.</param>
internal sealed record RejectingOptions(string Options, string Exception, IReadOnlyList<string> Settings);

/// <summary>Makes the options that the application binds to its configuration, to see which reject a setting of the map. With
/// <c>IOptions</c> or <c>IOptionsSnapshot</c> alone, nothing else would notice before a caller fails.</summary>
/// <param name="registered">All services of the application.</param>
/// <param name="services">Their provider.</param>
internal sealed class OptionsCheck(IServiceCollection registered, IServiceProvider services)
{
    /// <summary>Options that read nothing from the map are left out: they may be wrong and never used.</summary>
    public IReadOnlyList<RejectingOptions> Run(MapSettingsProvider provider)
    {
        using var scope = services.CreateScope();
        return
        [
            .. registered
                .Select(service => service.ServiceType)
                .Where(type => type.IsConstructedGenericType && type.GetGenericTypeDefinition() == typeof(IOptionsChangeTokenSource<>))
                .Select(type => type.GenericTypeArguments[0])
                .Where(options => !options.IsValueType)
                .Distinct()
                .Select(options => (Bound)Activator.CreateInstance(typeof(Bound<>).MakeGenericType(options))!)
                .SelectMany(options => options.Check(scope.ServiceProvider, provider))
                .Where(rejecting => rejecting.Settings.Count > 0),
        ];
    }

    private abstract class Bound
    {
        public abstract IEnumerable<RejectingOptions> Check(IServiceProvider services, MapSettingsProvider provider);
    }

    private sealed class Bound<T> : Bound
        where T : class
    {
        public override IEnumerable<RejectingOptions> Check(IServiceProvider services, MapSettingsProvider provider)
        {
            foreach (var name in services.GetServices<IOptionsChangeTokenSource<T>>().Select(source => source.Name ?? "").Distinct())
            {
                var read = new SortedSet<string>(StringComparer.OrdinalIgnoreCase);
                if (provider.Trace(read, () => services.GetRequiredService<IOptionsFactory<T>>().Create(name)) is { } thrown)
                    yield return new(name.Length == 0 ? typeof(T).Name : $"{typeof(T).Name} '{name}'", thrown.GetType().Name, [.. read]);
            }
        }
    }
}
