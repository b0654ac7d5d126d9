using System.Runtime.CompilerServices;
using System.Security.Cryptography.X509Certificates;
using Actors.ClusterClient.Tls;
using Actors.Server.Http;
using Actors.Server.Operator;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Https;

namespace Microsoft.AspNetCore.Builder;

/// <summary>Serves HTTPS with the certificates of the cluster, and tells who calls.</summary>
public static class WriteOnceHttpExtensions
{
    private const string Port = "HTTPS";

    /// <summary>Each connection has a certificate object of its own, so its chain is checked once.</summary>
    private static readonly ConditionalWeakTable<X509Certificate2, CertifiedName?> s_callers = [];

    /// <summary>
    /// Has all <c>https://</c> addresses show the certificate of this silo or client, also after it was renewed. Without the option
    /// <c>Tls</c>, it does nothing.
    /// <code>
    /// builder.WebHost.ConfigureKestrel(kestrel => kestrel.UseClusterCertificates());
    /// </code>
    /// </summary>
    /// <remarks>It replaces an earlier <c>ConfigureHttpsDefaults</c>.</remarks>
    /// <param name="kestrel">The server of an application with <c>UseWriteOnce</c>.</param>
    /// <param name="asksCallers">Whether to ask callers for a certificate: see <see cref="GetClusterCaller"/>. They may show none. One that
    /// is not of the cluster is refused, and a connection ends when its authority is removed. Default: true.</param>
    /// <returns>The same options.</returns>
    public static KestrelServerOptions UseClusterCertificates(this KestrelServerOptions kestrel, bool asksCallers = true)
    {
        kestrel.ConfigureHttpsDefaults(https =>
        {
            if (kestrel.ApplicationServices.FindCertificates() is not { } certificates)
                return;
            https.ServerCertificateSelector = (_, _) => certificates.Own;
            https.OnAuthenticate = (_, tls) => certificates.ShowTo(tls);
            if (!asksCallers)
                return;
            https.OnAuthenticate += (connection, _) => EndWhenRevoked(connection, certificates);
            https.ClientCertificateMode = ClientCertificateMode.AllowCertificate;
            https.ClientCertificateValidation = (shown, chain, _) =>
                certificates.Identify(shown, [ClusterRole.Client], Port, chain) is not null;
        });
        return kestrel;
    }

    /// <summary>The role and the name in the caller's certificate, for authorization policies.</summary>
    /// <param name="context">A request to a server with <see cref="UseClusterCertificates"/>.</param>
    /// <returns>Null if the caller shows no certificate of the cluster.</returns>
    public static (ClusterRole Role, string Name)? GetClusterCaller(this HttpContext context) =>
        context.Connection.ClientCertificate is { } shown
        && context.RequestServices.FindCertificates() is { } certificates
        && s_callers.GetValue(shown, _ => certificates.Identify(shown, [ClusterRole.Client], Port)) is { } caller
            ? (caller.Role, caller.Name)
            : null;

    /// <summary>Refuses a request that a page of another server makes a browser send. A browser shows its certificate for any page, so call
    /// this before each change. Other programs pass.</summary>
    /// <exception cref="ProblemException">403 <c>foreign-page</c>.</exception>
    public static void RefuseForeignPage(this HttpRequest request)
    {
        if (request.IsOfForeignPage())
            throw new ProblemException(
                StatusCodes.Status403Forbidden,
                ProblemTypes.ForeignPage,
                "Cross-origin request refused",
                $"The browser says Origin '{request.Headers.Origin}', {BrowserRequest.FetchSite} "
                    + $"'{request.Headers[BrowserRequest.FetchSite]}', and the request is for '{request.Host}'. "
                    + "Only pages of this server may do that. A proxy in front of it must pass the header Host on."
            );
    }

    /// <summary>The certificate is shown later in the handshake.</summary>
    private static void EndWhenRevoked(ConnectionContext connection, ClusterCertificates certificates) =>
        connection.ConnectionClosed.Register(
            certificates
                .Watch(
                    connection.Abort,
                    () => connection.Features.Get<ITlsConnectionFeature>()?.ClientCertificate,
                    [ClusterRole.Client],
                    Port
                )
                .Dispose
        );
}
