using System.Security.Cryptography.X509Certificates;
using Actors.ClusterClient.Tls;
using Actors.Infrastructure;
using Actors.Server.Problems;
using Actors.Tool;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Time.Testing;

namespace Actors.Server.Tests;

/// <summary>Certificates that end, on the list and in the log.</summary>
public sealed class CertificateProblemsTests : IDisposable
{
    private static readonly TimeSpan Age = TimeSpan.FromDays(300);

    private readonly FakeTimeProvider _time = new(DateTimeOffset.UtcNow);
    private readonly TestCertificates _files = new();
    private readonly LogLines _log = new();

    public CertificateProblemsTests() =>
        _files.Authority = CertificateAuthority.Create("default", _time.GetUtcNow() - Age, Age + TimeSpan.FromDays(40));

    public void Dispose() => _files.Dispose();

    [Fact]
    public async Task A_certificate_is_listed_in_its_last_30_days_until_it_is_renewed_and_so_is_its_authority()
    {
        var options = _files.Write(Issue(days: 31));
        using var loggers = LoggerFactory.Create(logging => logging.AddProvider(_log));
        using var certificates = new ClusterCertificates(options, "default", loggers.CreateLogger<ClusterCertificates>(), _time);
        Assert.Empty(await FindAsync());

        _time.Advance(TimeSpan.FromDays(1.5));
        var ending = Assert.Single(await FindAsync());
        Assert.Equal(
            (ProblemNames.CertificateExpiring, certificates.Own.NotAfter.ToUniversalTime().AddDays(-30)),
            (ending.Kind, ending.Since?.UtcDateTime)
        );
        Assert.Contains($"'CN=n1' in '{options.CertificateFile}' expires on", ending.Detail, StringComparison.Ordinal);
        Assert.Equal(1, Warnings());
        _time.Advance(TimeSpan.FromHours(1));
        Assert.Equal(1, Warnings());
        _time.Advance(TimeSpan.FromDays(1));
        Assert.Equal(2, Warnings());

        File.WriteAllText(options.KeyFile, "half a file");
        _time.Advance(ClusterCertificates.Interval);
        Assert.Equal([ProblemNames.CertificateExpiring, ProblemNames.SettingRejected], (await FindAsync()).Select(finding => finding.Kind));
        TestCertificates.Replace(options, Issue(days: 365));
        _time.Advance(ClusterCertificates.Interval);
        Assert.Empty(await FindAsync());

        _time.Advance(TimeSpan.FromDays(40));
        var ended = await FindAsync();
        Assert.Equal(["certificate", "authority"], ended.Select(finding => finding.Subject.Split(' ')[0]));
        Assert.All(ended, finding => Assert.Contains("expired on", finding.Detail, StringComparison.Ordinal));

        Task<IReadOnlyList<Finding>> FindAsync() =>
            new CertificateProblems(new(certificates)).FindProblemsAsync(TestContext.Current.CancellationToken);

        int Warnings() => _log.All.Count(line => line.Level == LogLevel.Warning);
    }

    /// <summary>As under cert-manager, where a ConfigMap has the trusted CAs.</summary>
    [Fact]
    public async Task A_certificate_of_a_CA_with_a_new_key_is_listed_and_waits_until_that_CA_is_trusted()
    {
        var (former, peer) = (_files.Authority, _files.Of(ClusterRole.Node, "n2"));
        var options = _files.Write(Issue(days: 35));
        using var loggers = LoggerFactory.Create(logging => logging.AddProvider(_log));
        using var certificates = new ClusterCertificates(options, "default", loggers.CreateLogger<ClusterCertificates>(), _time);
        var shown = certificates.Own.Thumbprint;

        _files.Authority = TestCertificates.NewAuthority();
        var renewed = _files.Of(ClusterRole.Node, "n1");
        TestCertificates.Replace(options, renewed);
        _time.Advance(ClusterCertificates.Interval);
        var findings = await new CertificateProblems(new(certificates)).FindProblemsAsync(TestContext.Current.CancellationToken);
        Assert.Equal((shown, ProblemNames.SettingRejected), (certificates.Own.Thumbprint, Assert.Single(findings).Kind));

        TestCertificates.Trust(options, former, _files.Authority);
        _time.Advance(ClusterCertificates.Interval);
        Assert.Equal((renewed.Thumbprint, null), (certificates.Own.Thumbprint, certificates.FilesProblem));
        Assert.NotNull(certificates.Identify(peer, [ClusterRole.Node], "A test"));
    }

    private X509Certificate2 Issue(int days) =>
        _files.Authority.Issue(new CertifiedName(ClusterRole.Node, "n1"), [], DateTimeOffset.UtcNow - Age, Age + TimeSpan.FromDays(days));
}
