using System.CommandLine;
using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Actors.ClusterClient.Tls;
using Actors.Infrastructure;
using Microsoft.Extensions.Logging.Abstractions;

namespace Actors.Tool;

/// <summary>The options with the certificates of a caller.</summary>
/// <param name="role">The description of the caller's certificate: the role that it needs.</param>
/// <param name="environment">Reads a variable that counts if its option is not given; null if there is none.</param>
internal sealed class TlsFiles(string role, Func<string, string?>? environment = null)
{
    private readonly HashSet<CertificateEnd> _told = [];

    public Option<string?> Ca { get; } =
        FileOption("--tls-ca", "The CA certificate of a cluster with TLS: ca.pem.", environment, "ACTORS_TLS_CA");

    public Option<string?> Certificate { get; } = FileOption("--tls-cert", role, environment, "ACTORS_TLS_CERT");

    public Option<string?> Key { get; } = FileOption("--tls-key", "The certificate's private key.", environment, "ACTORS_TLS_KEY");

    /// <summary>How this caller knows a server by its authority alone, which is enough for HTTPS with a key; null if it has a certificate
    /// of its own, or no authority.</summary>
    /// <exception cref="UsageException">The file cannot be read.</exception>
    public SslClientAuthenticationOptions? Authority(ParseResult parsed, Runner runner)
    {
        if (parsed.GetValue(Ca) is not { } file || parsed.GetValue(Certificate) is not null || parsed.GetValue(Key) is not null)
            return null;
        var policy = new X509ChainPolicy { TrustMode = X509ChainTrustMode.CustomRootTrust, RevocationMode = X509RevocationMode.NoCheck };
        policy.CustomTrustStore.ImportFromPem(Read(file));
        Tell(CertificateEnd.OfAuthorities(policy.CustomTrustStore, file, runner.Time.GetUtcNow()), runner);
        return new SslClientAuthenticationOptions { CertificateChainPolicy = policy };
    }

    /// <summary>What this caller shows to nodes, and demands of them; null without any of the three options.</summary>
    /// <param name="cluster">The id of the cluster; null for that which the caller's certificate names.</param>
    /// <param name="runner">Has the clock, and warns of certificates that end soon.</param>
    /// <exception cref="UsageException">One of them is missing, or its file cannot be used.</exception>
    public ClusterCertificates? Certificates(ParseResult parsed, string? cluster, Runner runner)
    {
        var (ca, certificate, key) = (parsed.GetValue(Ca), parsed.GetValue(Certificate), parsed.GetValue(Key));
        if (ca is null && certificate is null && key is null)
            return null;
        if (ca is null || certificate is null || key is null)
            throw new UsageException("TLS needs all of --tls-ca, --tls-cert and --tls-key.");
        try
        {
            var options = new ClusterTlsOptions
            {
                CaFile = ca,
                CertificateFile = certificate,
                KeyFile = key,
            };
            var read = new ClusterCertificates(
                options,
                cluster ?? ClusterOf(certificate),
                NullLogger<ClusterCertificates>.Instance,
                runner.Time
            );
            Tell(read.Ends, runner);
            return read;
        }
        catch (InvalidDataException exception)
        {
            throw new UsageException(exception.Message);
        }
    }

    /// <exception cref="UsageException">The file cannot be read.</exception>
    public static string Read(string file)
    {
        try
        {
            return File.ReadAllText(file);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw new UsageException(exception.Message);
        }
    }

    private void Tell(IEnumerable<CertificateEnd> ends, Runner runner)
    {
        foreach (var end in ends.Where(_told.Add))
            runner.Terminal.Error.WriteLine($"{ProblemNames.CertificateExpiring}: {end}");
    }

    /// <summary>The id of the cluster that a certificate is for.</summary>
    private static string ClusterOf(string file)
    {
        try
        {
            using var certificate = X509Certificate2.CreateFromPem(Read(file));
            return CertifiedName.ClusterOf(certificate)
                ?? throw new UsageException(
                    $"'{file}' names no cluster. To make a certificate that does: actors certificates operator NAME"
                );
        }
        catch (CryptographicException exception)
        {
            throw new UsageException($"'{file}' is not a certificate in PEM: {exception.Message}");
        }
    }

    private static Option<string?> FileOption(string name, string description, Func<string, string?>? environment, string variable)
    {
        var option = new Option<string?>(name)
        {
            Description = environment is null ? description : $"{description} Also from {variable}.",
            HelpName = "FILE",
            Recursive = true,
        };
        if (environment?.Invoke(variable) is { Length: > 0 } value)
            option.DefaultValueFactory = _ => value;
        return option;
    }
}
