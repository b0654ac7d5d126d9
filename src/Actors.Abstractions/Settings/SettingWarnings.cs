using System.Collections.Concurrent;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Logging;

namespace Actors.Settings;

/// <summary>Logs each setting once that does not do what it seems to. None of them stops a start.</summary>
internal sealed partial class SettingWarnings(IServiceProvider services, IEnumerable<SettingWarnings.Provider> providers)
    : IConfigurationValidator
{
    /// <summary>What Aspire, and the conventions of Orleans, put into the section of any provider.</summary>
    private static readonly string[] OfAnyProvider = ["ServiceKey", "ConnectionName", "ConnectionString"];

    private readonly ConcurrentDictionary<string, bool> _logged = [];

    /// <summary>Has the start warn of the unknown keys in the section of a provider.</summary>
    /// <param name="keys">What the provider reads there, in a silo or in a client: both may have one file.</param>
    public static void Add(IServiceCollection services, IConfigurationSection section, params string[] keys)
    {
        Add(services);
        services.AddSingleton(new Provider(section, [.. keys.Prepend("ProviderType").Select(key => $"{section.Path}:{key}")]));
    }

    /// <summary>Has the start warn of times that .NET reads in another unit than people do.</summary>
    /// <param name="section">The section of a provider.</param>
    /// <param name="options">Its options. Each of their times is a key of the section.</param>
    public static void AddTimes(IServiceCollection services, IConfigurationSection section, Type options)
    {
        foreach (var option in options.GetProperties())
            if (option.PropertyType == typeof(TimeSpan) || option.PropertyType == typeof(TimeSpan?))
                services.AddSingleton(new Time(section.GetSection(option.Name)));
    }

    /// <summary>Makes it a service.</summary>
    public static void Add(IServiceCollection services)
    {
        services.TryAddSingleton<SettingWarnings>();
        services.TryAddEnumerable(
            ServiceDescriptor.Singleton<IConfigurationValidator, SettingWarnings>(found => found.GetRequiredService<SettingWarnings>())
        );
    }

    public void ValidateConfiguration()
    {
        foreach (var problem in providers.SelectMany(provider => UnknownKeys.In(provider.Section, provider.Keys, OfAnyProvider)))
            Warn(problem);
        foreach (var time in services.GetServices<Time>())
            if (MisreadTime.Problem(time.Setting.Path, time.Setting.Value) is { } problem)
                Warn(problem);
    }

    /// <inheritdoc cref="LiteralPath.Problem" path="/param"/>
    public void CheckPath(string setting, string? path)
    {
        if (LiteralPath.Problem(setting, path) is { } problem)
            Warn(problem);
    }

    private void Warn(string problem)
    {
        if (_logged.TryAdd(problem, true))
            LogProblem(services.GetRequiredService<ILogger<SettingWarnings>>(), problem);
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Problem}")]
    private static partial void LogProblem(ILogger logger, string problem);

    internal sealed record Provider(IConfigurationSection Section, string[] Keys);

    private sealed record Time(IConfigurationSection Setting);
}
