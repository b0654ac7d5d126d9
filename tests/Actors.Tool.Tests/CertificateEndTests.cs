using Actors.ClusterClient.Tls;

namespace Actors.Tool.Tests;

/// <summary>What the tool says of certificates that end, or have ended.</summary>
public sealed class CertificateEndTests : IDisposable
{
    private static readonly DateTimeOffset Made = DateTimeOffset.UtcNow.AddDays(-100);

    private readonly ToolLine _tool = new();
    private readonly TempDirectory _files = new();

    public void Dispose() => _files.Dispose();

    /// <summary>The days are those that each has left.</summary>
    [Theory]
    [InlineData(90, 90, 90, 0, "^$")]
    [InlineData(90, 90, 20, 0, "^certificate-expiring: The certificate 'CN=ada' in .* expires on")]
    [InlineData(20, 20, 20, 0, "certificate-expiring: The authority .* expires on")]
    [InlineData(90, 90, -1, 2, "'CN=ada' expired on")]
    [InlineData(90, -1, 90, 3, "'CN=n1' expired on")]
    [InlineData(-1, -1, -1, 2, "The authority 'CN=shop' expired on")]
    public async Task The_tool_names_the_certificate(int ofAuthority, int ofNode, int own, int exitCode, string error)
    {
        var (authority, folder) = Authority(ofAuthority);
        folder.Write("ada", authority.Issue(new(ClusterRole.Operator, "ada"), [], Made, Left(own)));
        await using var node = await FakeNode.StartAsync(
            authority.Issue(new(ClusterRole.Node, "n1"), [], Made, Left(ofNode)),
            FreePorts.Consecutive(3) + 2
        );
        node.Status = ClusterNodesTests.StatusOf(node);
        string[] tls = ["--tls-ca", folder.AuthorityFile, "--tls-cert", folder.CertificateOf("ada"), "--tls-key", folder.KeyOf("ada")];
        Assert.Equal(exitCode, await _tool.RunAsync(["status", "--node", node.Address, "--connect-timeout", "60", .. tls]));
        Assert.Matches(error, _tool.Error);
        Assert.DoesNotContain("another authority", _tool.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(90, 0, "^$")]
    [InlineData(20, 0, "The authority .* expires on .* No certificate lasts longer")]
    [InlineData(-1, 2, "The authority .* expired on .* make a new authority: actors certificates init --directory DIR")]
    public async Task A_new_certificate_tells_of_the_end_of_its_authority(int left, int exitCode, string error)
    {
        Authority(left);
        Assert.Equal(exitCode, await _tool.RunAsync("certificates", "node", "n1", "--directory", _files.Path));
        Assert.Matches(error, _tool.Error);
    }

    [Theory, InlineData(30, 0, false), InlineData(30, 21, false), InlineData(30, 23, true)]
    [InlineData(365, 334, false), InlineData(365, 336, true)]
    public void The_warning_depends_on_the_lifetime(int days, int age, bool warns)
    {
        var authority = CertificateAuthority.Create("shop", Made, Left(1000));
        using var certificate = authority.Issue(new(ClusterRole.Node, "n1"), [], Made, TimeSpan.FromDays(days));
        Assert.Equal(warns, CertificateEnd.OfOwn([certificate], "n1.pem", Made.AddDays(age)).Any());
    }

    private static TimeSpan Left(int days) => TimeSpan.FromDays(100 + days);

    private (CertificateAuthority, CertificateFolder) Authority(int left)
    {
        var (authority, folder) = (CertificateAuthority.Create("shop", Made, Left(left)), new CertificateFolder(_files.Path, ""));
        folder.Write(authority);
        return (authority, folder);
    }
}
