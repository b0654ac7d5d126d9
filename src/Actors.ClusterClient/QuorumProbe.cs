using System.Diagnostics.CodeAnalysis;
using Actors.Protocol.Register;
using Actors.Runtime;
using Microsoft.Extensions.Logging;

namespace Actors.ClusterClient;

/// <summary>Finds out for many callers at once whether a quorum answers. Without one, each caller's own grain calls would fail again and
/// again, and Orleans logs many of these failures.</summary>
/// <param name="read">Reads a register.</param>
internal sealed partial class QuorumProbe(Func<RegisterKey, Task<Outcome>> read, TimeProvider time, ILogger logger)
{
    /// <summary>A register that no node writes, so a read of it always asks the nodes, and stores nothing.</summary>
    public static readonly RegisterKey Key = new($"{KeySpace.Future}probe");

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(250),
        ValidFor = TimeSpan.FromSeconds(1),
        LoggedAfter = TimeSpan.FromSeconds(5);

    private readonly Lock _lock = new();
    private Task<long>? _answeredAt;

    /// <summary>Another such register. Each has its own route and acceptors, so a few missing nodes fail only some of the probes.</summary>
    public static RegisterKey AnyKey() => new($"{Key}/{Random.Shared.Next(FirstRoutes.Count)}");

    /// <summary>Completes as soon as a quorum answers; at once if one has just done so.</summary>
    public Task WaitAsync(CancellationToken cancellationToken)
    {
        lock (_lock)
        {
            if (_answeredAt is not { IsCompleted: false } && !IsValid(_answeredAt))
                (_answeredAt = Task.Run(ProbeAsync)).Ignore();
            return _answeredAt.WaitAsync(cancellationToken);
        }
    }

    private bool IsValid([NotNullWhen(true)] Task<long>? answeredAt) =>
        answeredAt is { IsCompletedSuccessfully: true } && time.GetElapsedTime(answeredAt.Result) <= ValidFor;

    private async Task<long> ProbeAsync()
    {
        await Detached.FromCaller();
        var (began, isLogged) = (time.GetTimestamp(), false);
        while ((await read(AnyKey()).ConfigureAwait(false)).Kind is OutcomeKind.NoQuorum or OutcomeKind.Unknown)
        {
            if (!isLogged && time.GetElapsedTime(began) >= LoggedAfter)
            {
                LogNoQuorum(logger);
                isLogged = true;
            }
            await Task.Delay(Pause, time).ConfigureAwait(false);
        }
        if (isLogged)
            LogQuorum(logger);
        return time.GetTimestamp();
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "This process cannot reach a quorum of the nodes. Reads and writes fail, and waits resume when a quorum is back. "
            + "'actors status' shows which nodes are missing."
    )]
    private static partial void LogNoQuorum(ILogger logger);

    [LoggerMessage(Level = LogLevel.Information, Message = "A quorum of the nodes answers this process again.")]
    private static partial void LogQuorum(ILogger logger);
}
