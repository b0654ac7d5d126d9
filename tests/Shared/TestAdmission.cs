using System.Collections.Concurrent;
using System.Net.Sockets;
using Xunit.v3;

[assembly: AssemblyFixture(typeof(Actors.Testing.TestAdmission))]

namespace Actors.Testing;

/// <summary>Under <c>tests/slow</c>, delays each collection of tests until <c>tests/admission.py</c> admits it. The delay counts towards no
/// test's timeout.</summary>
internal sealed class TestAdmission : INotifyTestCollectionLifecycleAsync
{
    private readonly ConcurrentDictionary<string, Socket> _connections = new();

    public async ValueTask OnTestCollectionStartingAsync(IXunitTestCollection testCollection)
    {
        if (Environment.GetEnvironmentVariable("TEST_ADMISSION") is not { } path)
            return;
        var connection = _connections[testCollection.UniqueID] = new(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        await connection.ConnectAsync(new UnixDomainSocketEndPoint(path));
        Assert.True(await connection.ReceiveAsync(new byte[1]) == 1, "tests/slow has ended.");
    }

    public ValueTask OnTestCollectionFinishedAsync(IXunitTestCollection testCollection)
    {
        if (_connections.TryRemove(testCollection.UniqueID, out var connection))
            connection.Dispose();
        return default;
    }
}
