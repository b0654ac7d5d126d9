using System.Net.Security;
using System.Security.Cryptography.X509Certificates;

namespace Actors.ClusterClient.Tls;

/// <summary>A certificate and its key as TLS takes them. On Windows the key is then a file in the user's profile, until this is disposed of
/// or the process exits.</summary>
internal sealed class ShownCertificate : IDisposable
{
    private readonly bool _isImported;

    /// <param name="certificate">With its key in memory.</param>
    /// <param name="others">Certificates that may be between it and an authority.</param>
    /// <param name="import">Usually <see cref="Import"/>.</param>
    public ShownCertificate(
        X509Certificate2 certificate,
        X509Certificate2Collection others,
        Func<X509Certificate2, X509Certificate2> import
    )
    {
        Certificate = import(certificate);
        _isImported = !ReferenceEquals(Certificate, certificate);
        if (_isImported)
            AppDomain.CurrentDomain.ProcessExit += OnExit;
        try
        {
            Context = SslStreamCertificateContext.Create(Certificate, others, offline: true);
        }
        catch
        {
            Dispose();
            throw;
        }
    }

    public X509Certificate2 Certificate { get; }

    /// <summary>The same, with the certificates between it and an authority.</summary>
    public SslStreamCertificateContext Context { get; }

    /// <summary>The certificate itself, or a copy on Windows, where TLS does not take a key that is in memory only.</summary>
    public static X509Certificate2 Import(X509Certificate2 certificate) =>
        OperatingSystem.IsWindows() ? X509CertificateLoader.LoadPkcs12(certificate.Export(X509ContentType.Pkcs12), null) : certificate;

    public void Dispose()
    {
        if (!_isImported)
            return;
        AppDomain.CurrentDomain.ProcessExit -= OnExit;
        Certificate.Dispose();
    }

    private void OnExit(object? sender, EventArgs arguments) => Dispose();
}
