using System.Security.Cryptography.X509Certificates;

namespace Actors.ClusterClient.Tls;

/// <summary>A certificate that has expired, or ends soon: within a quarter of its lifetime, and within 30 days.</summary>
/// <param name="Subject">Names it, the same in all processes that have it.</param>
/// <param name="Since">Since when that is so.</param>
/// <param name="Detail">When it ends, in a sentence.</param>
/// <param name="Remedy">What to do.</param>
internal sealed record CertificateEnd(string Subject, DateTimeOffset Since, string Detail, string Remedy)
{
    private static readonly TimeSpan SoonMax = TimeSpan.FromDays(30);

    public override string ToString() => $"{Detail} {Remedy}";

    /// <summary>Those of a file of authorities.</summary>
    public static IEnumerable<CertificateEnd> OfAuthorities(IEnumerable<X509Certificate2> authorities, string file, DateTimeOffset now) =>
        Of(authorities, "authority", file, "Replace the CA on all machines, and remove the old CA from the file.", now);

    /// <summary>Those of the file of a process: its own certificate, and then those between it and an authority.</summary>
    public static IEnumerable<CertificateEnd> OfOwn(IReadOnlyList<X509Certificate2> shown, string file, DateTimeOffset now) =>
        Of(shown.Take(1), "certificate", file, "Copy a new certificate and key over the old ones.", now)
            .Concat(
                Of(shown.Skip(1), "intermediate", file, "Get a certificate from a new intermediate CA, and put both into the file.", now)
            );

    /// <summary>Why a chain is not valid at this time; null if that is not what is wrong with it.</summary>
    /// <remarks>A connection that fails for this reason, and for no other, has an <c>InvalidCredentialException</c> as its cause.</remarks>
    public static string? ProblemOf(X509Chain chain) =>
        chain
            .ChainElements.LastOrDefault(element =>
                element.ChainElementStatus.Any(status => status.Status.HasFlag(X509ChainStatusFlags.NotTimeValid))
            )
            ?.Certificate switch
        {
            null => null,
            var early when early.NotBefore > DateTime.Now =>
                $"The certificate '{early.Subject}' is not valid before {TextOf(early.NotBefore)}. Check the clocks.",
            var late when !late.Equals(chain.ChainElements[0].Certificate) =>
                $"The authority '{late.Subject}' expired on {TextOf(late.NotAfter)}. Reissue its certificates from a new CA.",
            var late => $"The certificate '{late.Subject}' expired on {TextOf(late.NotAfter)}. Renew it.",
        };

    private static IEnumerable<CertificateEnd> Of(
        IEnumerable<X509Certificate2> certificates,
        string kind,
        string file,
        string remedy,
        DateTimeOffset now
    ) =>
        from certificate in certificates
        let ends = new DateTimeOffset(certificate.NotAfter.ToUniversalTime())
        // cert-manager and ACME clients renew when a third of the lifetime is left.
        let quarter = (ends - certificate.NotBefore.ToUniversalTime()) / 4
        let since = ends - (quarter < SoonMax ? quarter : SoonMax)
        where since <= now
        select new CertificateEnd(
            $"{kind} {certificate.Subject} ({certificate.Thumbprint[..8]})",
            since,
            $"The {kind} '{certificate.Subject}' in '{file}' {(ends < now ? "expired" : "expires")} on {TextOf(certificate.NotAfter)}.",
            remedy
        );

    private static string TextOf(DateTime time) => FormattableString.Invariant($"{time.ToUniversalTime():yyyy-MM-dd HH:mm} UTC");
}
