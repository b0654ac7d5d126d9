using System.Security.Cryptography.X509Certificates;
using Actors.ClusterClient.Tls;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace Actors.Server.Tests;

/// <summary>On Windows each key that is imported for TLS is a file in the user's profile, until its certificate is disposed of.</summary>
public sealed class ImportedKeysTests : IDisposable
{
    private readonly FakeTimeProvider _time = new(DateTimeOffset.UtcNow);
    private readonly TestCertificates _files = new();
    private readonly List<X509Certificate2> _imported = [];
    private readonly ClusterTlsOptions _options;
    private readonly ClusterCertificates _certificates;

    public ImportedKeysTests()
    {
        _options = _files.Write(_files.Of(ClusterRole.Node, "n1"));
        _certificates = new(_options, "default", NullLogger<ClusterCertificates>.Instance, _time, Import);
    }

    private IEnumerable<X509Certificate2> Kept => _imported.Where(certificate => certificate.Handle != 0);

    public void Dispose()
    {
        _certificates.Dispose();
        _files.Dispose();
    }

    [Fact]
    public void Files_that_are_unchanged_or_refused_import_no_key()
    {
        _time.Advance(3 * ClusterCertificates.Interval);
        foreach (var refused in new[] { _files.Of(ClusterRole.Node, "n2"), _files.Expired("n1") })
        {
            TestCertificates.Replace(_options, refused);
            _time.Advance(3 * ClusterCertificates.Interval);
            Assert.NotNull(_certificates.FilesProblem);
        }
        Assert.Same(_certificates.Own, Assert.Single(_imported));
    }

    [Fact]
    public void Only_the_last_two_keys_are_kept_and_none_at_the_end()
    {
        for (var renewal = 0; renewal < 3; renewal++)
        {
            TestCertificates.Replace(_options, _files.Of(ClusterRole.Node, "n1"));
            _time.Advance(ClusterCertificates.Interval);
        }
        Assert.Equal(4, _imported.Count);
        Assert.Equal(_imported[2..], Kept);
        _certificates.Dispose();
        Assert.Empty(Kept);
    }

    private X509Certificate2 Import(X509Certificate2 certificate)
    {
        _imported.Add(X509CertificateLoader.LoadPkcs12(certificate.Export(X509ContentType.Pkcs12), null));
        return _imported[^1];
    }
}
