using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Actors.ClusterClient.Tls;

/// <summary>What the files of <see cref="ClusterTlsOptions"/> held when they were read.</summary>
internal sealed class CertificateFiles
{
    /// <summary>TLS client authentication: every process calls others.</summary>
    private static readonly Oid s_clientAuthentication = new("1.3.6.1.5.5.7.3.2");

    private readonly X509Certificate2Collection _authorities = [],
        _own = [];
    private readonly ClusterTlsOptions _options;
    private readonly string _cluster;
    private readonly (string, string, string) _texts;

    /// <summary>.NET looks in the home directory for certificates that the user distrusts, and throws if the user of a service has none.
    /// This tells it the directory that it takes elsewhere: "/".</summary>
    static CertificateFiles()
    {
        const string Home = "HOME";
        if (!OperatingSystem.IsWindows() && string.IsNullOrEmpty(Environment.GetEnvironmentVariable(Home)))
            Environment.SetEnvironmentVariable(Home, HomeDirectory());
    }

    /// <param name="options">Where the files are.</param>
    /// <param name="cluster">The id of the cluster.</param>
    /// <exception cref="InvalidDataException">A file is missing or wrong, or others would refuse the certificate; the message says
    /// which.</exception>
    public CertificateFiles(ClusterTlsOptions options, string cluster)
    {
        (_options, _cluster) = (options, cluster);
        var (authorities, certificate, key) = _texts = Read(options);
        try
        {
            _authorities.ImportFromPem(authorities);
        }
        catch (CryptographicException exception)
        {
            throw new InvalidDataException($"'{options.CaFile}' is not a PEM file of certificates: {exception.Message}", exception);
        }
        if (_authorities.Count == 0)
            throw new InvalidDataException($"'{options.CaFile}' holds no certificate in PEM.");
        try
        {
            Own = X509Certificate2.CreateFromPem(certificate, key);
            _own.ImportFromPem(certificate);
        }
        catch (Exception exception) when (exception is CryptographicException or ArgumentException)
        {
            throw new InvalidDataException(
                $"'{options.CertificateFile}' and '{options.KeyFile}' are not a certificate and its private key in PEM, without a "
                    + $"password: {exception.Message}",
                exception
            );
        }
        Self = Identify(Own, _own, out var problem, out _)
            ?? throw new InvalidDataException($"'{options.CertificateFile}' would be refused by the other processes: {problem}");
    }

    /// <summary>The certificate of this process, with its key in memory.</summary>
    public X509Certificate2 Own { get; }

    /// <summary>Whom it names.</summary>
    public CertifiedName Self { get; }

    /// <summary>Prepares the certificate for TLS. Call it only for files that will be used.</summary>
    /// <exception cref="InvalidDataException">The system does not take the key.</exception>
    public ShownCertificate Show(Func<X509Certificate2, X509Certificate2> import)
    {
        try
        {
            return new ShownCertificate(Own, _own, import);
        }
        catch (CryptographicException exception)
        {
            throw new InvalidDataException(
                $"The system does not take the key in '{_options.KeyFile}' for TLS: {exception.Message}"
                    + (OperatingSystem.IsWindows() ? " Run the process as a user whose profile is loaded." : ""),
                exception
            );
        }
    }

    /// <summary>Whether a file has another content by now.</summary>
    /// <exception cref="InvalidDataException">A file cannot be read.</exception>
    public bool HaveChanged() => Read(_options) != _texts;

    /// <summary>The certificates in the files that end soon, or have expired.</summary>
    public IReadOnlyList<CertificateEnd> EndsAt(DateTimeOffset now) =>
        [
            .. CertificateEnd.OfOwn([.. _own.Where((one, i) => i == 0 || !_authorities.Contains(one))], _options.CertificateFile, now),
            .. CertificateEnd.OfAuthorities(_authorities, _options.CaFile, now),
        ];

    /// <summary>Why a certificate is not valid at this time; null if that is not what is wrong with it.</summary>
    /// <param name="certificate">Of this process or of another one.</param>
    /// <param name="others">Certificates that may be between it and an authority, beside those of this process.</param>
    public string? TimeProblemOf(X509Certificate2 certificate, X509Certificate2Collection? others = null)
    {
        using var chain = NewChain([.. _own, .. others ?? []]);
        return chain.Build(certificate) ? null : CertificateEnd.ProblemOf(chain);
    }

    /// <summary>Whom a certificate names; null if it is refused.</summary>
    /// <param name="certificate">Of this process or of another one.</param>
    /// <param name="others">Certificates that may be between it and an authority.</param>
    /// <param name="problem">Why it is refused.</param>
    /// <param name="between">Those of them that are.</param>
    public CertifiedName? Identify(
        X509Certificate2 certificate,
        X509Certificate2Collection others,
        out string problem,
        out IReadOnlyList<X509Certificate2> between
    )
    {
        (problem, between) = ("", []);
        using var chain = NewChain(others);
        if (!chain.Build(certificate))
            problem = CertificateEnd.ProblemOf(chain)
                ?? string.Join(" ", chain.ChainStatus.Select(status => $"{status.StatusInformation.Trim().TrimEnd('.')}."));
        else if (NameOf(certificate) is { } name)
        {
            between = [.. chain.ChainElements.Skip(1).SkipLast(1).Select(element => element.Certificate)];
            return name;
        }
        else
            problem = _options.RoleOf is null
                ? $"the certificate names no node or client of cluster '{_cluster}', which is the ClusterId here. "
                    + (
                        CertifiedName.ClusterOf(certificate) is { } other && !other.Equals(_cluster, StringComparison.OrdinalIgnoreCase)
                            ? $"The certificate is for cluster '{other}': set that ClusterId (--cluster-id of actors-node), or create "
                            : "Create "
                    )
                    + "a CA, and then new certificates in its directory: actors certificates init --id CLUSTER_ID --directory DIR"
                : $"{nameof(ClusterTlsOptions)}.{nameof(ClusterTlsOptions.RoleOf)} gives it no role.";
        return null;
    }

    private X509Chain NewChain(X509Certificate2Collection others)
    {
        var chain = new X509Chain();
        chain.ChainPolicy.TrustMode = X509ChainTrustMode.CustomRootTrust;
        chain.ChainPolicy.CustomTrustStore.AddRange(_authorities);
        chain.ChainPolicy.RevocationMode = X509RevocationMode.NoCheck;
        chain.ChainPolicy.DisableCertificateDownloads = true;
        chain.ChainPolicy.ApplicationPolicy.Add(s_clientAuthentication);
        chain.ChainPolicy.ExtraStore.AddRange(others);
        return chain;
    }

    private CertifiedName? NameOf(X509Certificate2 certificate)
    {
        if (_options.RoleOf is { } roleOf)
            return roleOf(certificate) is { } role
                ? new CertifiedName(role, certificate.GetNameInfo(X509NameType.SimpleName, forIssuer: false))
                : null;
        return CertifiedName.Of(certificate, _cluster);
    }

    private static (string Authorities, string Certificate, string Key) Read(ClusterTlsOptions options) =>
        (
            Read(options.CaFile, nameof(options.CaFile)),
            Read(options.CertificateFile, nameof(options.CertificateFile)),
            Read(options.KeyFile, nameof(options.KeyFile))
        );

    private static string Read(string file, string option)
    {
        if (file.Length == 0)
            throw new InvalidDataException($"{nameof(ClusterTlsOptions)}.{option} must be given.");
        try
        {
            return File.ReadAllText(file);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw new InvalidDataException(
                $"The file of {nameof(ClusterTlsOptions)}.{option} cannot be read: {exception.Message}",
                exception
            );
        }
    }

    private static string HomeDirectory()
    {
        try
        {
            return Environment.GetFolderPath(Environment.SpecialFolder.UserProfile, Environment.SpecialFolderOption.DoNotVerify);
        }
        catch (IOException)
        {
            // An image may have no /etc/passwd.
            return "/";
        }
    }
}
