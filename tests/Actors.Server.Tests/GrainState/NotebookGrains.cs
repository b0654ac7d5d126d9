using System.Diagnostics.CodeAnalysis;
using Orleans.Concurrency;
using Orleans.EventSourcing;
using Orleans.Providers;
using Orleans.Storage;
using Orleans.Transactions.Abstractions;

namespace Actors.Server.Tests;

/// <summary>Keeps a text in one of the ways that Orleans offers.</summary>
public interface INotebookGrain : IGrainWithStringKey
{
    [Transaction(TransactionOption.CreateOrJoin)]
    Task SetAsync(string text);

    /// <summary>Activates the grain, and writes nothing.</summary>
    Task LoadAsync();
}

[GenerateSerializer]
public sealed class Notebook
{
    [Id(0)]
    public string Text { get; set; } = "";

    public void Apply(string text) => Text = text;
}

[Reentrant]
internal class TransactionalNotebook([TransactionalState("notebook")] ITransactionalState<Notebook> notebook) : Grain, INotebookGrain
{
    public Task SetAsync(string text) => notebook.PerformUpdate(state => state.Text = text);

    public Task LoadAsync() => Task.CompletedTask;
}

[Reentrant]
internal sealed class WrappedNotebook([TransactionalState("notebook", WrappingStorage.Name)] ITransactionalState<Notebook> notebook)
    : TransactionalNotebook(notebook);

[GenerateSerializer]
[SuppressMessage("Usage", "ORLEANS0004", Justification = "The storage must refuse to lose the field.")]
public sealed class Scribbles
{
    private string? _text;

    [Id(0)]
    public int Length { get; set; }

    public void Add(string text) => Length = (_text += text).Length;
}

[Reentrant]
internal sealed class ForgetfulNotebook([TransactionalState("notebook")] ITransactionalState<Scribbles> notebook) : Grain, INotebookGrain
{
    public Task SetAsync(string text) => notebook.PerformUpdate(state => state.Add(text));

    public Task LoadAsync() => Task.CompletedTask;
}

internal sealed class PlainNotebook : Grain<Notebook>, INotebookGrain
{
    public Task SetAsync(string text)
    {
        State.Text = text;
        return WriteStateAsync();
    }

    public Task LoadAsync() => Task.CompletedTask;
}

[LogConsistencyProvider(ProviderName = "StateStorage")]
internal class JournaledNotebook : JournaledGrain<Notebook, string>, INotebookGrain
{
    public Task SetAsync(string text)
    {
        RaiseEvent(text);
        return ConfirmEvents();
    }

    public Task LoadAsync() => RefreshNow();
}

[LogConsistencyProvider(ProviderName = "LogStorage")]
[StorageProvider(ProviderName = WrappingStorage.Name)]
internal sealed class WrappedLogNotebook : JournaledNotebook;

/// <summary>Passes on bytes instead of the state, as a storage that encrypts does.</summary>
internal sealed class WrappingStorage(IGrainStorage inner, IGrainStorageSerializer serializer) : IGrainStorage
{
    public const string Name = "wrapping";

    public async Task ReadStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState)
    {
        var wrapped = new GrainState<List<byte[]>>([]);
        await inner.ReadStateAsync(stateName, grainId, wrapped);
        grainState.State = wrapped.RecordExists ? serializer.Deserialize<T>(new(wrapped.State![0])) : Activator.CreateInstance<T>();
        (grainState.ETag, grainState.RecordExists) = (wrapped.ETag, wrapped.RecordExists);
    }

    public async Task WriteStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState)
    {
        var wrapped = new GrainState<List<byte[]>>([serializer.Serialize(grainState.State).ToArray()], grainState.ETag!);
        await inner.WriteStateAsync(stateName, grainId, wrapped);
        (grainState.ETag, grainState.RecordExists) = (wrapped.ETag, true);
    }

    public Task ClearStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState) => throw new NotSupportedException();
}
