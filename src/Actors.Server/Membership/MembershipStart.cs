using Actors.Runtime;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Server.Membership;

/// <summary>The steps of <see cref="Hosting.SiloStart"/> that depend on the kind of silo. This class has none, as for a silo with
/// <c>AddWriteOnce</c> alone. The other kinds are <see cref="GuestStart"/> and <see cref="Node.Start.NodeStart"/>.</summary>
internal class MembershipStart : IAsyncDisposable
{
    private readonly Lock _lock = new();

    protected CancellationTokenSource Stopping { get; } = new();

    /// <summary>Null until <see cref="StartAsync"/> is called.</summary>
    protected Task? Started { get; private set; }

    /// <inheritdoc cref="Hosting.SiloStart.StartMembershipAsync"/>
    public Task StartAsync(CancellationToken cancellationToken)
    {
        lock (_lock)
            return Started ??= RunAsync(cancellationToken);
    }

    /// <summary>Waits for <see cref="StartAsync"/>, and then checks the silo's address against the table.</summary>
    public virtual Task AwaitTableAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>Keeps the application's registers in the cluster's configuration, until <see cref="DetachAsync"/>.</summary>
    public virtual Task AttachAsync(PaxosNode registers) => Task.CompletedTask;

    public virtual Task AwaitFormatAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public virtual Task AwaitZonesAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public virtual Task AwaitBackupAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public virtual Task TakeTurnAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public virtual void BeginLeaving() { }

    public virtual Task DetachAsync() => Task.CompletedTask;

    /// <summary>Waits while other silos that stop need this one.</summary>
    public virtual Task AwaitOthersAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>Cancels what runs in the background.</summary>
    public Task CancelAsync() => Stopping.CancelAsync();

    public virtual ValueTask DisposeAsync() => default;

    protected virtual Task RunAsync(CancellationToken cancellationToken) => Task.CompletedTask;
}

/// <summary>A guest has no node: it waits for the nodes, reads the table, and takes its turns.</summary>
internal sealed class GuestStart(MembershipGuest guest, IServiceProvider silo) : MembershipStart
{
    public override async Task AwaitTableAsync(CancellationToken cancellationToken)
    {
        await silo.GetRequiredService<MembershipWait>().WaitAsync(StartAsync(cancellationToken), cancellationToken);
        guest.RequireLatest(silo.GetRequiredService<ILocalSiloDetails>().SiloAddress);
    }

    public override Task TakeTurnAsync(CancellationToken cancellationToken) =>
        silo.GetRequiredService<JoinTurns>().TakeAsync(cancellationToken);

    public override void BeginLeaving() => guest.Versions.BeginLeaving();

    public override ValueTask DisposeAsync() => guest.DisposeAsync();

    protected override Task RunAsync(CancellationToken cancellationToken) => guest.StartAsync(cancellationToken);
}
