namespace Actors.Client.Tests.EndToEnd;

/// <summary>Users of services may have no home directory, in which .NET looks for certificates that they distrust.</summary>
public sealed class HomelessTests
{
    [Fact]
    public async Task A_node_reads_its_certificate_without_a_home_directory()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "Needs the user namespaces of Linux.");
        using var directory = new TempDirectory();
        var client = new CommandLine { Clock = TimeProvider.System };
        foreach (var made in (string[])["init", "node n1"])
            Assert.Equal(0, await client.RunAsync(["cluster", "certificates", .. made.Split(' '), "--directory", directory.Path]));

        // A user that the machine does not know. The node ends at once, because its certificate is of another one.
        string[] asNobody = ["-u", "HOME", "unshare", "--user", "--map-user=64321"];
        string[] arguments = ["--node", "n2", "--cluster", FreePorts.Cluster(3), "--data", directory.Path];
        string[] tls = ["--tls-ca", PathOf("ca.pem"), "--tls-cert", PathOf("n1.pem"), "--tls-key", PathOf("n1.key")];
        Assert.SkipWhen((await RunAsync([.. asNobody, "true"])).ExitCode != 0, "unshare is missing, or makes no user namespace here");
        var (exitCode, error) = await RunAsync([.. asNobody, "dotnet", SiloProcess.Program, .. arguments, .. tls]);
        Assert.EndsWith("belongs to node 'n1', and this is node 'n2'.\n", error, StringComparison.Ordinal);
        Assert.Equal(2, exitCode);

        string PathOf(string file) => Path.Combine(directory.Path, file);
    }

    private static Task<(int ExitCode, string Errors)> RunAsync(string[] command) => Programs.RunSilentAsync(new("env", command));
}
