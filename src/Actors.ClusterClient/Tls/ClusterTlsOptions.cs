using System.Security.Cryptography.X509Certificates;

namespace Actors.ClusterClient.Tls;

/// <summary>
/// The certificates of a process. With them, all connections between nodes and clients use TLS, and both sides show a certificate that an
/// authority of <see cref="CaFile"/> has signed. All three files are PEM. The process reads them again within seconds when they change; if
/// it cannot use them, it goes on with the old ones and its log says why. <c>actors certificates</c> makes such files.
/// </summary>
public sealed class ClusterTlsOptions
{
    /// <summary>The certificates of all trusted certificate authorities (CAs). Required.</summary>
    /// <remarks>Connections end when the authority of their certificate is removed.</remarks>
    public string CaFile { get; set; } = "";

    /// <summary>The certificate of this process. Required.</summary>
    public string CertificateFile { get; set; } = "";

    /// <summary>The certificate's private key, without a password. Required.</summary>
    public string KeyFile { get; set; } = "";

    /// <summary>Returns the role of a certificate that a CA in <see cref="CaFile"/> has signed; null refuses the certificate. Default: the
    /// role in the subject alternative name <c>actors://{cluster}/{role}/{name}</c>.</summary>
    /// <remarks>The default reads the name of the node or client there too; otherwise that is the common name of the certificate. The
    /// cluster is <c>ClusterOptions.ClusterId</c>, and the role <c>node</c>, <c>orleans-client</c>, <c>operator</c> or
    /// <c>client</c>.</remarks>
    public Func<X509Certificate2, ClusterRole?>? RoleOf { get; set; }

    /// <summary>What is wrong with the files; null if nothing is.</summary>
    /// <param name="cluster">The id of the cluster.</param>
    /// <param name="least">The role that this process needs.</param>
    /// <param name="name">The name that the certificate must have; null for any.</param>
    internal string? ProblemOf(string cluster, ClusterRole least, string? name = null)
    {
        try
        {
            var self = new CertificateFiles(this, cluster).Self;
            if (self.ProblemAs(least) is { } problem)
                return $"'{CertificateFile}' cannot be used here: {problem}";
            return name is not null && self.Name != name
                ? $"'{CertificateFile}' belongs to {self}, and this is {new CertifiedName(least, name)}."
                : null;
        }
        catch (InvalidDataException exception)
        {
            return exception.Message;
        }
    }
}
