namespace Actors.Server.Tests;

/// <summary>Three nodes for tests that break nothing.</summary>
public sealed class HealthyNodes : IAsyncLifetime
{
    internal NodeSet Nodes { get; } = new();

    public async ValueTask InitializeAsync() =>
        await Nodes.StartAsync((silo, node) => silo.UseWriteOnce(o => Nodes.Fill(o, node)).WithLongTimeouts());

    public ValueTask DisposeAsync() => Nodes.DisposeAsync();
}
