using Actors.Protocol.Log;
using Actors.Runtime;

namespace Actors.Log.Machines;

/// <summary>The part of one process in a change of a machine's <see cref="MachineVersion"/>. The process asks for the version that it
/// brings, and objects to a version that it does not know.</summary>
/// <param name="driver">The log of the machine.</param>
/// <param name="present">The present version, according to the log.</param>
/// <param name="host">Knows the versions of this process.</param>
/// <param name="stopping">Ends all that it does.</param>
internal sealed class VersionChange(LogDriver driver, Func<MachineVersion> present, MachineHost host, CancellationToken stopping)
{
    /// <summary>For how many objection times a process asks nothing after an objection. Every question stays in the log.</summary>
    private const int RestMin = 5;

    private readonly Lock _lock = new();
    private Task<bool> _question = Task.FromResult(true);
    private Task _taking = Task.CompletedTask;
    private long? _refusedAt;

    /// <summary>Takes the latest version without waiting for objections. Ends early, with the version as it is, once
    /// <paramref name="isSafe"/> no longer holds. Concurrent calls share the steps.</summary>
    /// <param name="isSafe">Whether every process that uses the log knows that version.</param>
    public Task TakeAsync(Func<bool> isSafe)
    {
        lock (_lock)
            return _taking.IsCompleted ? _taking = Task.Run(StepAsync, stopping) : _taking;

        async Task StepAsync()
        {
            await Detached.FromCaller();
            while (present() is var now && now.Present < host.Version && now.Asked <= host.Version && isSafe())
                await TellAsync(now.Asked == 0 ? new(VersionStepKind.Ask, host.Version) : new(VersionStepKind.Take, now.Asked, now.Slot))
                    .ConfigureAwait(false);
        }
    }

    /// <summary>Brings the version that this process knows, however long it takes. Ends when the machine follows it.</summary>
    public async Task BringAsync()
    {
        await Detached.FromCaller();
        while (present().Present < host.Version)
            try
            {
                if (!await AskOnceAsync().ConfigureAwait(false))
                    await RestAsync().ConfigureAwait(false);
            }
            catch (Exception exception) when (IsPassing(exception))
            {
                await Task.Delay(host.Options.ObjectionTime / 4, host.Time, stopping).ConfigureAwait(false);
            }
    }

    /// <summary>Brings a version for a call that needs it.</summary>
    /// <returns>Whether the machine follows it. If not, nothing is left that would bring it later.</returns>
    /// <exception cref="RegisterException">It is unknown whether the machine follows it.</exception>
    public async Task<bool> TryBringAsync(int version, CancellationToken cancellationToken)
    {
        while (present().Present < version)
            if (!await AskOnceAsync().WaitAsync(cancellationToken).ConfigureAwait(false))
                return present().Present >= version;
        return true;
    }

    /// <summary>Objects if the log asks about a version that this process does not know. One objection is enough, so each process first
    /// waits for a random time whether another one objects.</summary>
    public async Task ObjectAsync()
    {
        if (present().Asked <= host.Version)
            return;
        await Task.Delay(host.Options.ObjectionTime * (Random.Shared.NextDouble() / 4), host.Time, stopping).ConfigureAwait(false);
        while (present().Asked > host.Version)
            try
            {
                await TellAsync(new VersionStep(VersionStepKind.Object, host.Version)).ConfigureAwait(false);
            }
            catch (Exception exception) when (IsPassing(exception))
            {
                await Task.Delay(host.Options.ObjectionTime / 4, host.Time, stopping).ConfigureAwait(false);
            }
    }

    /// <summary>The question of this process that is under way, or the one that was just refused, or a new one.</summary>
    private Task<bool> AskOnceAsync()
    {
        lock (_lock)
            return !_question.IsCompleted || (_refusedAt is { } at && host.Time.GetElapsedTime(at) < RestMin * host.Options.ObjectionTime)
                ? _question
                : _question = Task.Run(AskAsync, stopping);
    }

    /// <returns>Whether the machine has taken a later version.</returns>
    private async Task<bool> AskAsync()
    {
        var before = present();
        if (before.Asked == 0 && before.Present < host.Version)
            await TellAsync(new VersionStep(VersionStepKind.Ask, host.Version)).ConfigureAwait(false);
        var asked = present();
        if (asked.Present < host.Version)
            await Task.Delay(host.Options.ObjectionTime, host.Time, stopping).ConfigureAwait(false);
        if (asked.Asked > 0 && asked.Asked <= host.Version && asked == present())
            await TellAsync(new VersionStep(VersionStepKind.Take, asked.Asked, asked.Slot)).ConfigureAwait(false);
        var isTaken = present().Present > before.Present || before.Present >= host.Version;
        lock (_lock)
            _refusedAt = isTaken ? null : host.Time.GetTimestamp();
        return isTaken;
    }

    /// <summary>Waits until no other process has asked for a while. An upgrade takes some time, so the processes that bring the version
    /// take turns.</summary>
    private async Task RestAsync()
    {
        MachineVersion before;
        do
        {
            before = present();
            await Task.Delay(host.Options.ObjectionTime * RestMin * (1 + Random.Shared.NextDouble()), host.Time, stopping)
                .ConfigureAwait(false);
        } while (before != present() && present().Asked == 0);
    }

    private Task TellAsync(VersionStep step) => driver.AppendAsync(new EntryId(Guid.NewGuid(), driver.Next), step.Encode(), stopping);

    /// <summary>Whether a step may be in the log or not, and the log can be read again.</summary>
    private bool IsPassing(Exception exception) => exception is RegisterException or LogFullException && driver.Broken is null;
}
