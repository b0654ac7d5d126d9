namespace Actors.Silo.Http.Problems;

/// <summary>The <c>type</c> of each problem that the demo's own code answers with: part of its API, and never changed.</summary>
internal static class DemoProblems
{
    public const string MalformedKey = "malformed-key",
        MalformedDate = "malformed-date",
        InvalidOrder = "invalid-order",
        InvalidUser = "invalid-user",
        NoLogin = "no-login",
        NoDashboard = "no-dashboard",
        NotFound = "not-found",
        OrderNotFound = "order-not-found",
        UserNotFound = "user-not-found",
        NodeNotFound = "node-not-found",
        MethodNotAllowed = "method-not-allowed",
        OrderExists = "order-exists",
        AlreadyDecided = "already-decided",
        NotAnOrder = "not-an-order",
        NotAUser = "not-a-user",
        FutureDate = "future-date",
        PastDate = "past-date",
        UsersFull = "users-full",
        NoUsers = "no-users",
        NotSwitchable = "not-switchable",
        NotReplaceable = "not-replaceable",
        NotChangeable = "not-changeable",
        NoBackup = "no-backup",
        TooLarge = "too-large",
        UnsupportedMediaType = "unsupported-media-type",
        TooManyRequests = "too-many-requests",
        InternalError = "internal-error",
        DiskAlmostFull = "disk-almost-full";
}
