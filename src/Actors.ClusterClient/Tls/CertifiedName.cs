using System.Formats.Asn1;
using System.Security.Cryptography.X509Certificates;

namespace Actors.ClusterClient.Tls;

/// <summary>Whom a certificate names.</summary>
/// <param name="Role">What it may do.</param>
/// <param name="Name">The name of the node, client or operator.</param>
internal sealed record CertifiedName(ClusterRole Role, string Name)
{
    private const string AlternativeNames = "2.5.29.17",
        Scheme = "actors://";
    private static readonly Asn1Tag s_uri = new(TagClass.ContextSpecific, 6);

    /// <summary>The node, client or operator of the cluster that a certificate names; null if it names none.</summary>
    public static CertifiedName? Of(X509Certificate2 certificate, string cluster)
    {
        // A host in a URI ignores case, and .NET writes it in lower case.
        var prefix = UriOf(cluster);
        foreach (var uri in UrisOf(certificate))
            if (uri.StartsWith(prefix, StringComparison.OrdinalIgnoreCase))
                return uri[prefix.Length..].Split('/') switch
                {
                    ["node", { Length: > 0 } name] => new CertifiedName(ClusterRole.Node, name),
                    ["client", { Length: > 0 } name] => new CertifiedName(ClusterRole.Client, name),
                    ["orleans-client", { Length: > 0 } name] => new CertifiedName(ClusterRole.OrleansClient, name),
                    ["operator", { Length: > 0 } name] => new CertifiedName(ClusterRole.Operator, name),
                    _ => null,
                };
        return null;
    }

    /// <summary>The id of the cluster for which a certificate names a node, client or operator; null if it names none.</summary>
    public static string? ClusterOf(X509Certificate2 certificate) =>
        UrisOf(certificate)
            .Where(uri => uri.StartsWith(Scheme, StringComparison.OrdinalIgnoreCase))
            .Select(uri => Uri.UnescapeDataString(uri[Scheme.Length..].Split('/')[0]))
            .FirstOrDefault();

    /// <summary>The subject alternative name that says the same in a certificate.</summary>
    public Uri In(string cluster) => new($"{UriOf(cluster)}{NameOf(Role)}/{Name}");

    /// <summary>Why it may not do what a role may; null if it may. A node may do everything, and all may do what a client may.</summary>
    public string? ProblemAs(ClusterRole least) =>
        Role == least || Role == ClusterRole.Node || least == ClusterRole.Client ? null
        : least == ClusterRole.Node ? $"a node's certificate is required, and this certificate belongs to {this}."
        : $"the certificate belongs to {this}, and {(least == ClusterRole.Operator ? "operators" : "Orleans clients")} need the role "
            + $"{NameOf(least)}. To make such a certificate: actors certificates {NameOf(least)} NAME";

    /// <summary>Why it may do what none of some roles may; null if it may do what one of them may.</summary>
    public string? ProblemAs(IReadOnlyList<ClusterRole> any) => any.Any(role => ProblemAs(role) is null) ? null : ProblemAs(any[0]);

    public override string ToString() => $"{NameOf(Role)} '{Name}'";

    private static string NameOf(ClusterRole role) =>
        role switch
        {
            ClusterRole.Node => "node",
            ClusterRole.OrleansClient => "orleans-client",
            ClusterRole.Operator => "operator",
            _ => "client",
        };

    private static string UriOf(string cluster) => $"{Scheme}{Uri.EscapeDataString(cluster)}/";

    /// <summary>Empty if the extension is missing or malformed.</summary>
    private static List<string> UrisOf(X509Certificate2 certificate)
    {
        var uris = new List<string>();
        if (certificate.Extensions[AlternativeNames] is not { } extension)
            return uris;
        try
        {
            var names = new AsnReader(extension.RawData, AsnEncodingRules.DER).ReadSequence();
            while (names.HasData)
                if (names.PeekTag() == s_uri)
                    uris.Add(names.ReadCharacterString(UniversalTagNumber.IA5String, s_uri));
                else
                    names.ReadEncodedValue();
            return uris;
        }
        catch (AsnContentException)
        {
            return [];
        }
    }
}
