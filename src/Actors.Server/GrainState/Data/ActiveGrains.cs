using Actors.Runtime;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Data;

/// <summary>Ends the activations of a grain whose state was changed behind its back, wherever they are. This silo needs no class.</summary>
/// <remarks>It sends one message to each silo with the class. A directory would not know of stateless workers or duplicates.</remarks>
internal sealed partial class ActiveGrains(DataServices services, [OwnClock] TimeProvider time, ILogger<ActiveGrains> logger)
{
    /// <summary>A silo may have died.</summary>
    private static readonly TimeSpan AnswerTimeout = TimeSpan.FromSeconds(2);

    private static readonly TimeSpan EndPause = TimeSpan.FromMilliseconds(50),
        EndMax = TimeSpan.FromSeconds(10);

    /// <summary>Afterwards no activation that has read the earlier state begins a call. It activates no grain, and does not throw: a
    /// silo that does not answer is logged.</summary>
    /// <returns>Whether the grain was active, or may have been.</returns>
    public async Task<bool> DeactivateAsync(GrainId id)
    {
        try
        {
            return (await AskHostsAsync([id.ToString()]).WaitForAnswerAsync(AnswerTimeout, time)).Any(wasActive => wasActive[0]);
        }
        catch (Exception exception)
        {
            // The change is made, and the grain's next write is refused all the same.
            LogNotDeactivated(id, exception.Message);
            return true;
        }
    }

    /// <summary>Also waits for the end of the activations, which may write in <c>OnDeactivateAsync</c>. It stops waiting for a grain that
    /// is busy, or is activated again and again.</summary>
    /// <inheritdoc cref="DeactivateAsync(GrainId)" path="/returns"/>
    public async Task<bool> EndAsync(string grain)
    {
        var began = time.GetTimestamp();
        if (!GrainId.TryParse(grain, out var id) || !await DeactivateAsync(id))
            return false;
        do await Task.Delay(EndPause, time);
        while (time.GetElapsedTime(began) < EndMax && await DeactivateAsync(id));
        return true;
    }

    /// <summary>Deactivates many grains, with one message to a silo for those of one type.</summary>
    /// <returns>The ids of the grains that were active, or may have been.</returns>
    public async Task<HashSet<string>> DeactivateAsync(IEnumerable<GrainId> ids)
    {
        // A type may have slashes.
        var types = ids.Select(id => id.ToString()).GroupBy(id => id[..id.LastIndexOf('/')], (_, alike) => AskAllAsync([.. alike]));
        return [.. (await Task.WhenAll(types)).SelectMany(active => active)];
    }

    private async Task<IEnumerable<string>> AskAllAsync(string[] alike)
    {
        try
        {
            var answers = await AskHostsAsync(alike).WaitForAnswerAsync(AnswerTimeout, time);
            return alike.Where((_, at) => answers.Any(wereActive => wereActive[at]));
        }
        catch (Exception exception)
        {
            LogNotDeactivated(GrainId.Parse(alike[0]), $"{exception.Message} That concerns the changed grains up to {alike[^1]}.");
            return alike;
        }
    }

    /// <returns>For each silo with the class, which of the grains were active there.</returns>
    private async Task<bool[][]> AskHostsAsync(string[] alike)
    {
        var hosts = await services.HostsOfAsync(alike[0], AnswerTimeout / 2, CancellationToken.None);
        var answers = await Task.WhenAll(hosts.Select(services.Of).OfType<IDataService>().Select(silo => silo.DeactivateEachAsync(alike)));
        return hosts.Find(silo => !silo.HasAnswered) is { } silent
            ? throw new TimeoutException($"Silo '{silent.Name}' does not answer ({silent.SilentBecause}).")
            : answers;
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The state of grain {Grain} was changed. If it is active, it may answer with the old state: {Reason}"
    )]
    private partial void LogNotDeactivated(GrainId grain, string reason);
}
