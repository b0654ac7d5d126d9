using Actors.Node.Http;
using Actors.Server.Http;
using Actors.Silo.Http.Callers;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.Time.Testing;

namespace Actors.Silo.Tests;

/// <summary>Callers do not fill the disk of a node.</summary>
public sealed class DiskReserveTests
{
    private readonly FakeTimeProvider _time = new();
    private long _free = 1L << 30;

    [Fact]
    public void Writers_leave_the_last_of_the_disk_to_the_node()
    {
        var reserve = new DiskReserve(() => _free, _time);
        Assert.True(LetsIn(CallerRole.Writer));
        _free--;
        _time.Advance(TimeSpan.FromSeconds(1));
        Assert.False(LetsIn(CallerRole.Writer));
        Assert.True(LetsIn(CallerRole.Reader));
        Assert.True(LetsIn(CallerRole.Operator));
        _free++;
        _time.Advance(TimeSpan.FromSeconds(1));
        Assert.True(LetsIn(CallerRole.Writer));

        bool LetsIn(CallerRole role) =>
            DiskReserveTests.LetsIn(
                reserve,
                new Endpoint(null, new EndpointMetadataCollection(new AuthorizeAttribute(role.ToString())), null)
            );
    }

    [Fact]
    public async Task Holders_of_locks_keep_their_leases_on_a_full_disk()
    {
        await using var server = await StubServer.StartAsync(new MemoryRegisters());
        var reserve = new DiskReserve(() => 0, _time);
        Assert.Equal(
            ["/locks/{name}/release", "/locks/{name}/renew"],
            server
                .Endpoints.OfType<RouteEndpoint>()
                .Where(endpoint => endpoint.Metadata.GetOrderedMetadata<IAuthorizeData>().Any(data => data.Policy == "Writer"))
                .Where(endpoint => LetsIn(reserve, endpoint))
                .Select(endpoint => endpoint.RoutePattern.RawText)
                .Order()
        );
    }

    [Fact]
    public void Every_directory_is_on_a_disk()
    {
        Assert.InRange(DiskReserve.FreeAt(Path.GetTempPath()), 1, long.MaxValue - 1);
        // Windows answers for the drive, whatever the path.
        if (!OperatingSystem.IsWindows())
            Assert.Equal(long.MaxValue, DiskReserve.FreeAt("/nowhere/at/all"));
    }

    private static bool LetsIn(DiskReserve reserve, Endpoint endpoint)
    {
        var context = new DefaultHttpContext();
        context.SetEndpoint(endpoint);
        try
        {
            return reserve.CheckAsync(context, _ => Task.CompletedTask).IsCompleted;
        }
        catch (ProblemException problem)
        {
            Assert.Equal((507, "disk-almost-full"), (problem.Status, problem.Type));
            return false;
        }
    }
}
