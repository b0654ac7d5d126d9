namespace Actors.Tool.Tests;

/// <summary>Tests in which the tool asks one <see cref="FakeNode"/>.</summary>
public abstract class FakeNodeTests : IAsyncLifetime
{
    private protected ToolLine Tool { get; } = new();

    private protected FakeNode Node { get; private set; } = null!;

    public async ValueTask InitializeAsync()
    {
        Node = await FakeNode.StartAsync();
        Tool.Options = ["--node", Node.Address, "--connect-timeout", "60"];
    }

    public async ValueTask DisposeAsync()
    {
        await Node.DisposeAsync();
        GC.SuppressFinalize(this);
    }
}
