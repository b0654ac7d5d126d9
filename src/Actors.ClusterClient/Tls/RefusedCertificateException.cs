using System.Security.Authentication;

namespace Actors.ClusterClient.Tls;

/// <summary>This process has refused the certificate of a node that it calls.</summary>
internal sealed class RefusedCertificateException()
    : AuthenticationException("The node's certificate is refused: it is revoked, or belongs to another node, cluster or authority.");
