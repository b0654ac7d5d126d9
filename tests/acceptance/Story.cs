using System.Collections.Concurrent;

namespace Actors.Acceptance;

/// <summary>Takes one host through all faults, with all checks. A fault begins when each check has ended or waits for a fault.</summary>
public abstract class Story(Host host) : IAsyncLifetime
{
    private readonly Cluster _cluster = new(host);
    private readonly ConcurrentDictionary<string, IAsyncEnumerator<Await>> _running = new();
    private string _stage = "Start";

    /// <summary>By the name of each check: why it has failed, or null if it has passed.</summary>
    public ConcurrentDictionary<string, string?> Failures { get; } = new();

    public async ValueTask InitializeAsync()
    {
        foreach (var (name, method) in CheckAttribute.All)
            _running[name] = method.CreateDelegate<Func<Cluster, Steps>>()(_cluster).GetAsyncEnumerator();
        try
        {
            await _cluster.SetUpAsync();
            await EachAsync(_running.Keys, ContinueAsync);
            foreach (var fault in Enum.GetValues<Fault>())
            {
                await EachAsync(WaitingFor(fault), name => _running[name].Current.JustBefore?.Invoke() ?? Task.CompletedTask);
                _cluster.Log.Add("story", _stage = $"{fault}");
                await _cluster.InflictAsync(fault);
                await EachAsync(WaitingFor(fault), name => _running[name].Current.JustAfter?.Invoke() ?? Task.CompletedTask);
                _cluster.Log.Add("story", "the checks continue");
                await EachAsync(WaitingFor(fault), ContinueAsync);
            }
            Assert.True(_running.IsEmpty, "The check waits for a fault that is over.");
        }
        catch (Exception exception)
        {
            foreach (var name in _running.Keys)
                End(name, exception);
        }
    }

    public ValueTask DisposeAsync() => _cluster.DisposeAsync();

    private string[] WaitingFor(Fault fault) => [.. _running.Where(check => check.Value.Current.Fault == fault).Select(check => check.Key)];

    private async Task ContinueAsync(string name)
    {
        if (await _running[name].MoveNextAsync())
            _cluster.Log.Add("story", $"'{name}' waits");
        else
            End(name, failure: null);
    }

    private Task EachAsync(IEnumerable<string> names, Func<string, Task> step) =>
        Task.WhenAll(
            names.Select(async name =>
            {
                if (await Record.ExceptionAsync(() => step(name)) is { } failure)
                    End(name, failure);
            })
        );

    private void End(string name, Exception? failure)
    {
        _running.TryRemove(name, out _);
        Failures[name] = failure is null ? null : $"At {_stage}: {failure}\n{_cluster.Log.Tail()}";
        _cluster.Log.Add("story", failure is null ? $"'{name}' has passed" : $"'{name}' has failed: {failure.Message}");
    }
}
