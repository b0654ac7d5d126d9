using Actors.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Actors.Providers;

/// <summary>Reports each provider that has the place of ours: in the log at the start, and in the status. Outside
/// development, a memory provider in the place of a durable one fails the start.</summary>
internal sealed partial class ProviderProblems(
    IServiceProvider services,
    IEnumerable<ProviderClaim> claims,
    ILogger<ProviderProblems> logger,
    IHostEnvironment? environment = null
) : IHostedLifecycleService, IProblemSource
{
    public static void Add(IServiceCollection services) =>
        services.AddHostedService<ProviderProblems>().TryAddEnumerable(ServiceDescriptor.Singleton<IProblemSource, ProviderProblems>());

    /// <summary>Before the silo joins, and so before the provider has confirmed a write.</summary>
    public Task StartingAsync(CancellationToken cancellationToken) =>
        environment?.IsDevelopment() != true && claims.FirstOrDefault(claim => claim.LosesData) is { } lossy
            ? throw new OrleansConfigurationException(
                $"The {lossy.Subject} is in memory instead of WriteOnce, and would lose its data when a silo stops. {MemoryRemedy(lossy)} "
                    + "Only the environment Development allows this."
            )
            : Task.CompletedTask;

    public async Task StartAsync(CancellationToken cancellationToken)
    {
        foreach (var finding in await FindProblemsAsync(cancellationToken).ConfigureAwait(false))
            LogFinding(finding.Detail, finding.Remedy);
    }

    public Task StartedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task<IReadOnlyList<Finding>> FindProblemsAsync(CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<Finding>>([.. claims.Select(Find).OfType<Finding>()]);

    private static string MemoryRemedy(ProviderClaim claim) =>
        $"Remove the memory provider, or call {claim.Kind.Call}({(claim.Name is null ? "" : $"\"{claim.Name}\"")}) "
        + "after the line or library that adds the memory provider.";

    private Finding? Find(ProviderClaim claim)
    {
        var kind = claim.Kind;
        if (claim.IsMet)
            return claim.HasTakenOver
                ? Of(isProblem: false, "is WriteOnce, so the data of the provider that was added earlier is not used.", kind.Move)
                : null;
        var other = ClassOf(claim);
        var (shown, isAsked) = (other?.Name.Split('`')[0] ?? "another provider", claim.Demand == Demand.Ours);
        if (other is not null && kind.IsMemory(other))
            return Of(isProblem: true, $"is {shown} instead of WriteOnce, and loses its data when a silo stops.", MemoryRemedy(claim));
        if ((kind.MayBeWrapped && claim.IsResolved) || (isAsked && other is not null && kind.IsLazyWrapper?.Invoke(other) == true))
            return null;
        if (claim.IsReplaced)
            return Of(
                isProblem: isAsked,
                $"is {shown}, which was added later and has replaced WriteOnce. The silo does not use the data that WriteOnce has stored.",
                $"Remove the call or setting of the provider that you do not want. {kind.Move}"
            );
        return isAsked
            ? Of(isProblem: false, $"stays {shown}, which was added earlier and may have data. {kind.Call} has no effect.", kind.Move)
            : null;

        Finding Of(bool isProblem, string predicate, string remedy) =>
            new(
                isProblem ? ProblemNames.ProviderReplaced : ProblemNames.ProviderUnused,
                claim.Subject,
                $"The {claim.Subject} {predicate}",
                remedy
            );
    }

    private Type? ClassOf(ProviderClaim claim)
    {
        try
        {
            return ((IKeyedServiceProvider)services).GetKeyedService(claim.Kind.Service, claim.Name)?.GetType();
        }
        catch (Exception)
        {
            // A provider that cannot be made fails its own callers. A silo that never uses the provider still starts.
            return null;
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Detail} {Remedy}")]
    private partial void LogFinding(string detail, string remedy);
}
