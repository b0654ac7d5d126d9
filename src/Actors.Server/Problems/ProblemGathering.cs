using System.Text.Json;
using Actors.Infrastructure;
using Actors.Server.Calls;
using Actors.Server.Membership;
using Actors.Server.Transport;

namespace Actors.Server.Problems;

/// <summary>The answer of one silo, or the problem that stands for it.</summary>
/// <param name="Silo">Its name.</param>
/// <param name="Report">Its problems.</param>
/// <param name="IsSilent">Whether it gave no answer.</param>
internal sealed record SiloAnswer(string Silo, ProblemReport Report, bool IsSilent = false);

/// <summary>Asks all active silos for their problems, at once. It needs no quorum.</summary>
internal sealed class ProblemGathering(
    SiloService<IProblemService> service,
    IClusterMembershipService members,
    LiveNodes nodes,
    ISiloMembership membership,
    ProblemTimeouts timeouts,
    [OwnClock] TimeProvider time
)
{
    // A silo that is too busy to answer still has heartbeats.
    private Dictionary<SiloAddress, DateTimeOffset> _silentSince = [];

    /// <summary>One call at a time.</summary>
    public async Task<SiloAnswer[]> AskAsync()
    {
        // Guests may share a name. Of the silos of a node, only the latest one runs.
        var active = members
            .CurrentSnapshot.Members.Values.Where(silo => silo.Status == SiloStatus.Active)
            .Where(silo => !membership.Addresses.ContainsKey(silo.Name) || silo.SiloAddress.Equals(nodes.Find(silo.Name)))
            .ToList();
        var answers = await Task.WhenAll(active.Select(AskAsync));
        _silentSince = active
            .Zip(answers)
            .Where(asked => asked.Second.IsSilent)
            .ToDictionary(asked => asked.First.SiloAddress, asked => asked.Second.Report.Listed[0].Since);
        return answers;
    }

    private async Task<SiloAnswer> AskAsync(ClusterMember member)
    {
        var (name, silo) = (member.Name, member.SiloAddress);
        var reply = await NodeCalls.AskAsync(name, _ => service.At(silo).FindAsync(), timeouts.OfSilo, time, default);
        if (reply.Value is { } json)
            return new(name, JsonSerializer.Deserialize<ProblemReport>(json, ReflectedJson.Web)!);
        var finding = FilterCheck.RefusalOf(reply.Failure)
            ?? new Finding(
                ProblemNames.ProblemsUnknown,
                name,
                $"This silo is a member of the cluster, but does not answer ({NodeCalls.CauseOf(reply.Failure!)}), so the list lacks "
                    + "its problems.",
                "Check whether the silo runs, is overloaded or is cut off, and read its log."
            );
        var since = _silentSince.GetValueOrDefault(silo, membership.Heartbeats.LastAliveOf(name) ?? time.GetUtcNow());
        return new(name, ProblemReport.Of(ProblemReport.ProblemOf(finding, since, name)), IsSilent: true);
    }
}
