using Actors.Infrastructure;
using Actors.Server.Declarations;
using Actors.Server.Problems;

namespace Actors.Server.Census;

/// <summary>Lists this silo if the cluster has refused it, or would refuse its settings now.</summary>
internal sealed class AdmissionProblems(Admission admission, OwnDeclaration own, RosterStore store, [OwnClock] TimeProvider time)
    : IProblemSource
{
    /// <summary>A status must answer without a quorum too. After this time, the last verdict stands.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromMilliseconds(500);

    private volatile Finding? _outdated;

    private SharedAnswer<Finding?> Check => field ??= new(CheckAsync, interval: TimeSpan.Zero, time);

    public async Task<IReadOnlyList<Finding>> FindProblemsAsync(CancellationToken cancellationToken)
    {
        // A silo that has started without a quorum learns of its refusal too late to fail its start.
        if (own.Refusal is { } refusal)
            return [new(ProblemNames.SiloRefused, admission.Applicant.Id.Name, refusal, "Correct the silo, and restart it.")];
        // The store reports a roster that stays unreadable.
        if (own.Decided.IsCompleted)
            await ((Task)Check.GetAsync())
                .WaitAsync(Timeout, time, cancellationToken)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return _outdated is { } finding ? [finding] : [];
    }

    private async Task<Finding?> CheckAsync()
    {
        var (silo, roster) = (admission.Applicant, await store.ChangeAsync(Task.FromResult, CancellationToken.None));
        // As a guest first: only a node is admitted with settings that a new silo must not have.
        if (await admission.JudgeAsync(silo with { IsNode = false }, roster, CancellationToken.None) is not ({ } ofNewSilo, _))
            return _outdated = null;
        var (ofRestart, _) = await admission.JudgeAsync(silo, roster, CancellationToken.None);
        return _outdated = new(
            ProblemNames.SiloOutdated,
            silo.Id.Name,
            ofRestart is null
                ? $"This node can restart, but no new silo could start with the same settings. {ofNewSilo}"
                : $"This silo runs, but could not start again. {ofRestart}",
            "If a deployment is replacing this silo, finish the deployment. Otherwise resolve the conflict as described."
        );
    }
}
