namespace Actors.Server.Settings;

/// <summary>A start that has not succeeded, as far as its process could tell.</summary>
/// <param name="Copy">The hash of the newest settings at that time.</param>
/// <param name="IsFallback">Whether it had the last good settings instead.</param>
/// <param name="IsDoubtful">Whether a start with the last good settings has failed too, so the cause may be another one.</param>
/// <param name="Problem">How it ended.</param>
/// <param name="IsFailure">Whether the application has failed. Otherwise it was killed or stopped, or found no cluster.</param>
internal sealed record StartNote(
    string Copy,
    bool IsFallback,
    bool IsDoubtful,
    string Problem = "The process was killed.",
    bool IsFailure = false
);

/// <summary>Tells from the starts that have not succeeded which settings the next one takes. Each has a file, which its process locks, so
/// that processes which share a copy do not count each other's starts while they last.</summary>
/// <param name="directory">Has the files.</param>
internal sealed class StartNotes(string directory)
{
    public override string ToString() => directory;

    /// <summary>A file for the note of another start.</summary>
    public string NewFile() => Path.Combine(directory, $"{Guid.NewGuid():N}.json");

    /// <summary>The note of the next start. If it falls back, <c>Because</c> tells how the newest settings have fared.</summary>
    /// <param name="copy">The hash of the newest settings, with which no start has succeeded.</param>
    public (StartNote Note, string? Because) Next(string copy)
    {
        Forget(note => note.Copy != copy);
        var notes = Read().Select(file => file.Note).ToList();
        // The program may need the newest ones. So while both fail, they take turns.
        if (CauseIn(notes.Where(note => note.IsFallback)) is not null)
        {
            Forget(_ => true);
            return (new StartNote(copy, IsFallback: false, IsDoubtful: true), null);
        }
        var cause = CauseIn(notes.Where(note => !note.IsFallback));
        return (new StartNote(copy, IsFallback: cause is not null, notes.Any(note => note.IsDoubtful)), cause?.Problem);
    }

    /// <summary>A start has succeeded. After a fallback, the settings that have clearly failed are not tried again.</summary>
    public void OnStarted(bool isFallback) =>
        Forget(note => !isFallback || note is not { IsFailure: true, IsFallback: false, IsDoubtful: false });

    /// <summary>One failure counts. Other ends count from the second one on: a setting can also make a start hang.</summary>
    private static StartNote? CauseIn(IEnumerable<StartNote> notes) =>
        notes.FirstOrDefault(note => note.IsFailure) ?? notes.ElementAtOrDefault(1);

    private void Forget(Predicate<StartNote> isOver)
    {
        foreach (var (path, note) in Read())
            if (isOver(note))
                File.Delete(path);
    }

    private IEnumerable<(string Path, StartNote Note)> Read() =>
        from path in Directory.Exists(directory) ? Directory.GetFiles(directory) : []
        let note = PrivateFile.Read<StartNote>(path)
        where note is not null
        select (path, note);
}
