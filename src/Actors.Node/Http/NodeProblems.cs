namespace Actors.Node.Http;

/// <summary>The <c>type</c> of each problem that the server's own code answers with: part of its API, and never changed.</summary>
internal static class NodeProblems
{
    public const string MalformedRequest = "malformed-request",
        NoCertificate = "no-certificate",
        Forbidden = "forbidden",
        ForeignHost = "foreign-host",
        Starting = "starting",
        NotReady = "not-ready",
        NoQuorum = "no-quorum";
}
