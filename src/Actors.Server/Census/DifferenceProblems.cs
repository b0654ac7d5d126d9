using Actors.Infrastructure;
using Actors.Protocol.Declarations;
using Actors.Server.Declarations;
using Actors.Server.Hosting;
using Actors.Server.Membership;
using Actors.Server.Problems;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Actors.Server.Census;

/// <summary>Lists how the running silos differ. Only nodes do, and each finds the same.</summary>
internal sealed class DifferenceProblems(
    DeclaredSilos declared,
    ISiloMembership membership,
    IOptions<WriteOnceOptions> options,
    ProblemTimeouts timeouts,
    [OwnClock] TimeProvider time,
    IServiceProvider services
) : IProblemSource
{
    public async Task<IReadOnlyList<Finding>> FindProblemsAsync(CancellationToken cancellationToken)
    {
        if (!membership.Addresses.ContainsKey(membership.Name))
            return [];
        var running = await declared.AllAsync(timeouts.OfSource / 2, cancellationToken);
        var silos = running.Where(silo => silo.Declaration is not null).Select(silo => (silo.Id, Declaration: silo.Declaration!)).ToList();
        var limit = SiloCensus.DeploymentTimeOf(silos.Select(silo => silo.Declaration)) ?? options.Value.DeploymentTime;
        var found = Difference.Among(silos).Select(each => FindingOf(each, limit)).Append(DirectoryUse.FindMixed(silos)).OfType<Finding>();
        return [.. found.UnionBy(OfAbsent([.. running.Select(silo => silo.Id)], limit), finding => finding.Subject)];
    }

    private Finding FindingOf(Difference difference, TimeSpan limit)
    {
        // It began when a silo of the second side started.
        var since = difference.Sides.Select(side => side.Silos.Min(StartOf)).Order().ElementAt(1);
        var lasts = !difference.MayLast && time.GetUtcNow() - since >= limit;
        return new(
            lasts ? ProblemNames.SilosKeepDiffering : ProblemNames.SilosDiffer,
            difference.Subject,
            $"{difference}.{EffectOf(difference)}",
            difference.MayLast ? "No action is needed if the difference is intended."
                : lasts ? "Finish the deployment, or roll it back. If deployments take this long, raise DeploymentTime."
                : $"This is normal during a deployment. After {limit} (DeploymentTime) it is a problem.",
            since
        )
        {
            Silos = OddOnes(difference),
        };
    }

    /// <summary>Tells why states do not expire although all running silos agree that they should.</summary>
    private IEnumerable<Finding> OfAbsent(HashSet<SiloId> running, TimeSpan limit) =>
        from difference in Difference.Among([.. services.GetService<SiloCensus>()?.Latest?.Roster.Silos() ?? []])
        let absent = difference
            .Sides.SelectMany(side => side.Silos)
            .Where(silo => !running.Contains(silo))
            .Select(silo => silo.Name)
            .ToList()
        where EffectOf(difference).Length > 0 && absent.Count > 0
        select new Finding(
            ProblemNames.SilosDiffer,
            difference.Subject,
            $"{difference}.{EffectOf(difference)} Not running: {Names.Of(absent)}.",
            $"No action is needed. A node's settings apply until the node is removed, and a guest's for {limit} (DeploymentTime) after it "
                + "has left. After a restore, the former cluster's nodes count as guests that have left."
        )
        {
            Silos = OddOnes(difference),
        };

    private static string EffectOf(Difference difference) =>
        difference.Subject.Split(": ")[^1] switch
        {
            SettingNames.ExpireAfter => " A state expires by the longest value of the silos with its class, and never if one has none.",
            SettingNames.MoveFrom => " The ids of cleared states stay while any silo has MoveFrom.",
            _ => "",
        };

    /// <summary>All but the largest side.</summary>
    private static List<string> OddOnes(Difference difference) =>
        [.. difference.Sides.OrderByDescending(side => side.Silos.Count).Skip(1).SelectMany(side => side.Silos).Select(silo => silo.Name)];

    private DateTimeOffset StartOf(SiloId silo) =>
        membership.Versions.Known.Find(SiloAddress.FromParsableString(silo.Address)) is { } row
            ? DateTime.SpecifyKind(row.Started, DateTimeKind.Utc)
            : time.GetUtcNow();
}
