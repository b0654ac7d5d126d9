using System.Text.Json;
using Actors.Dashboard.Values;
using Actors.Log;

namespace Actors.Dashboard.Logs;

/// <summary>A log that is followed until it is disposed.</summary>
internal sealed class LogWatch : IAsyncDisposable
{
    private readonly CancellationTokenSource _over = new();
    private readonly TaskCompletionSource _hasContent = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly IReplicatedLog<JsonElement> _log;
    private readonly Task _following;

    public LogWatch(IRegisters registers, string name, TimeProvider time)
    {
        _log = registers.Log<JsonElement>(name, time: time);
        Tail = new LogTail<JsonElement>(LogSlots.KeptMax, time, OnChanged) { Words = failure => FailureText.Of(failure) };
        _following = Tail.FollowAsync(_log.LengthAsync, _log.TailAsync, _over.Token);
    }

    /// <summary>Its latest slots.</summary>
    public LogTail<JsonElement> Tail { get; }

    /// <summary>Completes when there is something to show, if only that the log is empty.</summary>
    public Task HasContent => _hasContent.Task;

    public async ValueTask DisposeAsync()
    {
        await _over.CancelAsync();
        await _following.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await _log.DisposeAsync();
        _over.Dispose();
    }

    private void OnChanged()
    {
        if (Tail.IsEmpty || Tail.Slots.Count > 0 || Tail.Problem is not null)
            _hasContent.TrySetResult();
    }
}
