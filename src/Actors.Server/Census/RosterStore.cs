using System.Text.Json;
using Actors.GrainState.Versions;
using Actors.Infrastructure;
using Actors.Protocol.Declarations;
using Actors.Protocol.Register;
using Actors.Server.Background;
using Actors.Server.Hosting;
using Actors.Server.Node;
using Microsoft.Extensions.Options;
using Orleans.Storage;

namespace Actors.Server.Census;

/// <summary>Keeps the <see cref="Roster"/> as a grain's state is kept: each version is a slot of a log, and replaces only the one that its
/// writer has read. No process follows the log.</summary>
/// <remarks>All calls throw <see cref="RegisterException"/> if there is no answer.</remarks>
internal sealed class RosterStore(SiloRegisters silo, IOptions<WriteOnceOptions> options, [OwnClock] TimeProvider time) : IProblemSource
{
    private readonly Failures _failures = new(time);

    /// <summary>Past any wrapper of the application.</summary>
    private readonly GrainLogs _logs = new(() => silo.Host ?? silo.Registers, options.Value.OperationTimeout, time);

    /// <summary>Linearizable.</summary>
    /// <param name="change">Returns its argument if there is nothing to write. It is called again if another writer was first.</param>
    public Task<Roster> ChangeAsync(Func<Roster, Task<Roster>> change, CancellationToken cancellationToken) =>
        _failures.WatchAsync("roster", () => RepeatAsync(change, cancellationToken), failureOf: null, cancellationToken);

    public Task<IReadOnlyList<Finding>> FindProblemsAsync(CancellationToken cancellationToken) =>
        Task.FromResult(_failures.Lasting(Failures.GracePeriod, Describe));

    private static Finding Describe(Failure failure) =>
        new(
            ProblemNames.SweepBehind,
            failure.Subject,
            $"The roster of silos cannot be read or changed, so no state expires or is migrated. {failure.Reason}",
            "Remove that cause; 'actors status' shows the nodes. The silo tries again by itself."
        );

    private async Task<Roster> RepeatAsync(Func<Roster, Task<Roster>> change, CancellationToken cancellationToken)
    {
        while (true)
        {
            cancellationToken.ThrowIfCancellationRequested();
            var log = _logs.StateOf(await FindNameAsync());
            var (version, bytes) = await log.LoadAsync(await log.FindAsync(0));
            var before = bytes is { } json ? JsonSerializer.Deserialize(json.Span, DeclarationJson.Default.Roster)! : Roster.Empty;
            var after = await change(before);
            if (ReferenceEquals(after, before))
                return before;
            try
            {
                await log.WriteAsync(
                    log.PositionAt(version, version.ETag),
                    JsonSerializer.SerializeToUtf8Bytes(after, DeclarationJson.Default.Roster)
                );
                return after;
            }
            catch (InconsistentStateException)
            {
                // Silos start together.
            }
        }
    }

    private async Task<string> FindNameAsync()
    {
        var name = await _logs.Of(RosterLogs.Restored).ReadAsync(0) ?? await _logs.Of(RosterLogs.Drawn).DecideAsync(0, Draw());
        return RosterLogs.LogOf(name.Value);

        static Proposal Draw() => new(ProposalId.New(), RosterLogs.NameOf($"{Guid.NewGuid():N}"));
    }
}
