using Actors.ClusterClient.Tls;
using Actors.Infrastructure;

namespace Actors.Server.Problems;

/// <summary>Reports the certificates of this silo that end soon, and new files that it cannot use.</summary>
internal sealed class CertificateProblems(OwnTls tls) : IProblemSource
{
    public Task<IReadOnlyList<Finding>> FindProblemsAsync(CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<Finding>>(tls.Certificates is { } certificates ? [.. Find(certificates)] : []);

    private static IEnumerable<Finding> Find(ClusterCertificates certificates)
    {
        foreach (var end in certificates.Ends)
            yield return new(ProblemNames.CertificateExpiring, end.Subject, end.Detail, end.Remedy, end.Since);
        if (certificates.FilesProblem is { } problem)
            yield return new(
                ProblemNames.SettingRejected,
                $"certificate files of {certificates.Self}",
                $"The previous TLS certificates stay in use, because the new files cannot be used: {problem}",
                "Correct the files. Until then, this silo would not start again."
            );
    }
}
