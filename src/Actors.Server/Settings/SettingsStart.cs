using System.Collections.Concurrent;
using System.Net.Sockets;
using System.Runtime.ExceptionServices;
using Actors.Protocol.Node;
using Actors.Server.Clustering;
using Actors.Server.Node;

namespace Actors.Server.Settings;

/// <summary>
/// The start of this process with a copy of the settings. A process that fails with them never learns that they were corrected. So it notes
/// how a start with new settings ends, and the next one falls back to the last settings with which a start succeeded.
/// </summary>
/// <remarks>The application may fail before it has a host, so <see cref="OfProcess"/> follows the events of the process.
/// </remarks>
internal sealed class SettingsStart
{
    /// <summary>By copy. A process may read its configuration several times, and starts once.</summary>
    private static readonly ConcurrentDictionary<string, SettingsStart> Open = new();

    private readonly Lock _lock = new();
    private readonly SettingsCopy _goodCopy;
    private readonly string _file;

    // Null if there is nothing to note, or no longer.
    private StartNote? _note;
    private FileStream? _running;
    private volatile Exception? _thrown;
    private bool _hasHost,
        _hasSucceeded;

    public SettingsStart(SettingsCopy copy)
    {
        (Copy, _goodCopy, Notes) = (copy, new SettingsCopy($"{copy}.good", copy.Prefix), new StartNotes($"{copy}.starts"));
        (Newest, Good, _file) = (copy.Read(), _goodCopy.Read(), Notes.NewFile());
        Open.GetValueOrDefault($"{copy}")?.End();
        // Without a copy, a process starts without these settings. A tool's run says nothing about them.
        if (HostingTool.OfProcess is not null || Newest.Settings.Count == 0 || Newest.Hash() == Good.Hash())
            return;
        _note = new StartNote(Newest.Hash(), IsFallback: false, IsDoubtful: false);
        Try(() =>
        {
            (_note, FallsBackBecause) = Notes.Next(_note.Copy);
            Directory.CreateDirectory($"{Notes}");
            _running = PrivateFile.Create(_file, _note);
        });
        Open[$"{copy}"] = this;
    }

    public SettingsCopy Copy { get; }

    public StartNotes Notes { get; }

    /// <summary>What the copy had.</summary>
    public KeptSettings Newest { get; }

    /// <summary>The last settings with which a start had succeeded.</summary>
    public KeptSettings Good { get; }

    /// <summary>How a start with the newest settings has ended, if this one has the good ones instead; otherwise null.</summary>
    public string? FallsBackBecause { get; private set; }

    /// <summary>The settings with which the process starts.</summary>
    public KeptSettings Chosen => FallsBackBecause is null ? Newest : Good;

    /// <summary>In which settings the newest and the good ones differ. Only names: values may be passwords.</summary>
    public IReadOnlyList<string> Differences =>
        [.. Newest.Settings.Except(Good.Settings).Concat(Good.Settings.Except(Newest.Settings)).Select(setting => setting.Key).Distinct()];

    /// <summary>A start that learns of the exceptions and the exit of this process by itself, until <see cref="End"/>.</summary>
    public static SettingsStart OfProcess(SettingsCopy copy)
    {
        var start = new SettingsStart(copy);
        if (start._note is not null)
        {
            AppDomain.CurrentDomain.FirstChanceException += start.OnThrown;
            AppDomain.CurrentDomain.UnhandledException += start.OnUnhandled;
            AppDomain.CurrentDomain.ProcessExit += start.OnExit;
        }
        return start;
    }

    /// <summary>An exception was thrown on any thread. The process may still handle the exception.</summary>
    public void Observe(Exception exception) => _thrown = exception;

    /// <summary>A host begins to start its services.</summary>
    public void Begin() => _hasHost = true;

    /// <summary>The host has started. Until <see cref="End"/>, a failure still takes that back.</summary>
    public void Succeed()
    {
        if (Open.GetValueOrDefault($"{Copy}") is { } other && other != this)
            other.End();
        lock (_lock)
        {
            _hasSucceeded = true;
            Withdraw();
            if (Chosen.Hash() != Good.Hash())
                Try(() => _goodCopy.Write(Chosen));
            Try(() => Notes.OnStarted(isFallback: FallsBackBecause is not null));
        }
    }

    /// <summary>The start has ended without success.</summary>
    /// <param name="problem">How, in a sentence.</param>
    /// <param name="isFailure">See <see cref="StartNote.IsFailure"/>.</param>
    /// <returns>Whether the next start will know.</returns>
    public bool Fail(string problem, bool isFailure)
    {
        lock (_lock)
        {
            if (_note is null || (_hasSucceeded && !isFailure))
                return false;
            // An exception says more than the end of the host before it.
            _note = _note.IsFailure && !isFailure ? _note : _note with { Problem = problem, IsFailure = isFailure };
            _running?.Dispose();
            if (_hasSucceeded)
                Try(() => _goodCopy.Write(Good));
            return Try(() => PrivateFile.Create(_file, _note).Dispose());
        }
    }

    /// <inheritdoc cref="Fail(string, bool)" path="/summary"/>
    public bool Fail(Exception exception) =>
        Fail($"{exception.GetBaseException().GetType().Name}: {exception.GetBaseException().Message}", !IsOfCluster(exception));

    /// <summary>The process ends, and has handled all its exceptions.</summary>
    public void Exit(int code)
    {
        // A program may have been asked for its version, or may end with 0 after it has logged an exception.
        if (!_hasSucceeded && (code != 0 || _thrown is not null) && _note is { IsFailure: false })
            Fail($"The process ended with exit code {code}.", isFailure: code != 0 && !IsOfCluster(_thrown));
        End();
    }

    /// <summary>What happens from now on says nothing about the settings.</summary>
    public void End()
    {
        AppDomain.CurrentDomain.FirstChanceException -= OnThrown;
        AppDomain.CurrentDomain.UnhandledException -= OnUnhandled;
        AppDomain.CurrentDomain.ProcessExit -= OnExit;
        Open.TryRemove(new($"{Copy}", this));
        // A program may catch the failure of its host, and start another one or end with 0. No event of the host tells of it.
        if (_hasHost && _running is { CanWrite: true })
            Fail("The host did not start.", isFailure: false);
        lock (_lock)
        {
            Withdraw();
            _note = null;
        }
    }

    /// <summary>Whether the cluster did not answer, another process has the store or a port, or the start was stopped. Settings of the
    /// cluster never come from the map.</summary>
    private static bool IsOfCluster(Exception? exception) =>
        exception is RegisterException or ClusteringException or StoreException or OperationCanceledException
        || exception is SocketException { SocketErrorCode: SocketError.AddressAlreadyInUse }
        || (exception is not null && IsOfCluster(exception.InnerException));

    /// <summary>The process runs whatever is wrong with the files. The log tells when the copy cannot be written.</summary>
    private static bool Try(Action change)
    {
        try
        {
            change();
            return true;
        }
        catch (Exception exception) when (PrivateFile.IsRefusal(exception))
        {
            return false;
        }
    }

    /// <summary>Takes the note back, unless it tells an end.</summary>
    private void Withdraw()
    {
        if (_running is not { CanWrite: true })
            return;
        _running.Dispose();
        Try(() => File.Delete(_file));
    }

    private void OnThrown(object? sender, FirstChanceExceptionEventArgs thrown) => Observe(thrown.Exception);

    private void OnExit(object? sender, EventArgs exit) => Exit(Environment.ExitCode);

    /// <summary>There may be no logger yet, or no longer.</summary>
    private void OnUnhandled(object sender, UnhandledExceptionEventArgs unhandled)
    {
        if (unhandled.ExceptionObject is not Exception exception)
            return;
        var isNoted = Fail(exception);
        if (FallsBackBecause is null && !IsOfCluster(exception))
            Console.Error.WriteLine(
                $"This process fails at its first start with the settings in '{Copy}'. "
                    + (
                        isNoted
                            ? "Start it again: it falls back to the last known good settings."
                            : $"'{Notes}' cannot be written. If the settings are wrong, delete that file, or make its directory writable."
                    )
            );
    }
}
