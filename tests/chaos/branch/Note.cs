public interface INote : IGrainWithStringKey
{
    Task SetAsync(string text);

    /// <summary>Empty if there is no state.</summary>
    Task<string> ReadAsync();

    Task ClearAsync();
}

public interface ICustomer : INote;

public interface ISession : INote;

public sealed class NoteState
{
    public string Text { get; set; } = "";
}

public abstract class Note(IPersistentState<NoteState> note) : Grain, INote
{
    public Task SetAsync(string text)
    {
        note.State.Text = text;
        return note.WriteStateAsync();
    }

    public Task<string> ReadAsync() => Task.FromResult(note.State.Text);

    public Task ClearAsync() => note.ClearStateAsync();
}

public sealed class Customer([PersistentState("address")] IPersistentState<NoteState> note) : Note(note), ICustomer;

/// <summary>A state that expires.</summary>
public sealed class Session([PersistentState("session", "sessions")] IPersistentState<NoteState> note) : Note(note), ISession;
