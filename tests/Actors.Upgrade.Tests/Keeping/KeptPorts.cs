namespace Actors.Upgrade.Tests.Keeping;

/// <summary>The ports of the kept clusters of four nodes. Their stores name the addresses, in the membership and in a change of nodes, so
/// they start where they were written. The ports lie above those of <see cref="FreePorts"/>.</summary>
internal static class KeptPorts
{
    public const string Nodes = "n1=127.0.0.1:32100,n2=127.0.0.1:32103,n3=127.0.0.1:32106,n4=127.0.0.1:32109";

    /// <summary>Waits until no other test of this machine uses the ports.</summary>
    public static Task<FileStream> ClaimAsync() =>
        Eventually.SucceedsAsync("the claim of the ports", () => Task.FromResult(Claim()), failure => failure is IOException);

    private static FileStream Claim() =>
        new(Path.Combine(Path.GetTempPath(), "actors-tests-ports-32100"), FileMode.OpenOrCreate, FileAccess.Read, FileShare.None);
}
