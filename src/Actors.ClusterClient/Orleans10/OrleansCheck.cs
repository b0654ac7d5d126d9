using System.Reflection;
using Actors.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Logging;

namespace Actors.ClusterClient.Orleans10;

/// <summary>Checks at the start that Orleans has all that a silo or a client finds there by name. Otherwise a later version could end a
/// protection in silence. If that guards data, the start is refused; the others become problems. No check finds a change of
/// behaviour, so any untested version is a notice.</summary>
internal sealed partial class OrleansCheck(IEnumerable<Reliance> reliances, ILogger<OrleansCheck> logger)
    : IConfigurationValidator,
        IProblemSource
{
    /// <summary>The version that has all of <see cref="Reliances"/>.</summary>
    public const string Tested = "10.4.2";

    private const string Remedy = $"Use Orleans {Tested}, or upgrade the packages of Actors.";

    private readonly Lazy<List<(Reliance Reliance, string Detail)>> _broken = new(() => FindBroken(reliances));
    private readonly Lazy<List<Finding>> _untested = new(() => FindUntested(reliances));

    private IReadOnlyList<Finding> Findings =>
        [
            .. _broken.Value.Select(each => new Finding(ProblemNames.OrleansChanged, each.Reliance.Part, each.Detail, Remedy)),
            .. _untested.Value,
        ];

    /// <summary>Adds the check once, and what it looks for.</summary>
    public static void Add(IServiceCollection services, IEnumerable<Reliance> reliances)
    {
        services.TryAddSingleton<OrleansCheck>();
        services.TryAddEnumerable(ServiceDescriptor.Singleton<IConfigurationValidator, OrleansCheck>(Get));
        services.TryAddEnumerable(ServiceDescriptor.Singleton<IProblemSource, OrleansCheck>(Get));
        foreach (var reliance in reliances)
            services.AddSingleton(reliance);

        static OrleansCheck Get(IServiceProvider services) => services.GetRequiredService<OrleansCheck>();
    }

    /// <exception cref="OrleansConfigurationException">A protection of data would not work.</exception>
    public void ValidateConfiguration()
    {
        if (_broken.Value.Exists(each => each.Reliance.GuardsData))
            throw new OrleansConfigurationException($"{string.Join(' ', _broken.Value.Select(each => each.Detail))} {Remedy}");
        foreach (var finding in Findings)
            LogFinding(finding.Detail, finding.Remedy);
    }

    public Task<IReadOnlyList<Finding>> FindProblemsAsync(CancellationToken cancellationToken) => Task.FromResult(Findings);

    private static List<(Reliance, string)> FindBroken(IEnumerable<Reliance> reliances) =>
        [
            .. from each in Loaded(reliances)
            let reliance = each.Reliance
            let missing = reliance.MissingIn(each.Assembly).ToList()
            where missing.Count > 0
            select (reliance, $"{reliance.Assembly} {VersionOf(each.Assembly)} lacks {string.Join(", ", missing)}, so {reliance.Harm}."),
        ];

    /// <summary>The previews of a release have its version, and a suffix.</summary>
    private static List<Finding> FindUntested(IEnumerable<Reliance> reliances) =>
        [
            .. from version in Loaded(reliances).Select(each => VersionOf(each.Assembly)?.Split('-')[0]).Distinct()
            where version is not (null or Tested)
            select new Finding(
                ProblemNames.OrleansUntested,
                $"Orleans {version}",
                $"This release of Actors is not tested with Orleans {version}. Even a patch of Orleans can change what Actors relies on.",
                $"{Remedy} Otherwise, test the application and a rolling update with this version."
            ),
        ];

    /// <summary>Orleans has loaded all its packages that the application has. The others need no protection.</summary>
    private static IEnumerable<(Reliance Reliance, Assembly Assembly)> Loaded(IEnumerable<Reliance> reliances)
    {
        var loaded = AppDomain.CurrentDomain.GetAssemblies().ToLookup(assembly => assembly.GetName().Name);
        return from reliance in reliances.Distinct() from assembly in loaded[reliance.Assembly].Take(1) select (reliance, assembly);
    }

    private static string? VersionOf(Assembly assembly) =>
        assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()?.InformationalVersion.Split('+', ' ')[0].TrimEnd('.');

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Problem} {Remedy}")]
    private partial void LogFinding(string problem, string remedy);
}

/// <summary>What a part of Actors finds in Orleans by name.</summary>
/// <param name="Part">The class that does.</param>
/// <param name="GuardsData">Whether data could be lost or wrong without it.</param>
/// <param name="Harm">What happens without it.</param>
/// <param name="Assembly">The assembly of Orleans.</param>
/// <param name="Needs">Each is a type and its members, separated by spaces. A member may go on with the types of its first parameters, as
/// in <c>Lookup(GrainId)</c>, or with the text of its static value, as in <c>Name=text</c>.</param>
internal sealed record Reliance(string Part, bool GuardsData, string Harm, string Assembly, params string[] Needs)
{
    private const BindingFlags All = BindingFlags.Instance | BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic;

    public IEnumerable<string> MissingIn(Assembly assembly) =>
        Needs
            .Select(need => need.Split(' '))
            .SelectMany(names =>
                assembly.GetType(names[0]) is { } type
                    ? names.Skip(1).Where(member => !Has(type, member)).Select(member => $"{names[0]}.{member}")
                    : [names[0]]
            );

    private static bool Has(Type type, string member) =>
        type.GetMember(member.Split('(', '=')[0], All)
            .Any(info =>
                info.Name == member
                || (info is MethodBase ? Describe(info).StartsWith(member, StringComparison.Ordinal) : Describe(info) == member)
            );

    private static string Describe(MemberInfo member) =>
        member switch
        {
            MethodBase method => $"{method.Name}({string.Join(',', method.GetParameters().Select(each => each.ParameterType.Name))})",
            FieldInfo { IsStatic: true } field => $"{field.Name}={field.GetValue(null)}",
            _ => member.Name,
        };
}
