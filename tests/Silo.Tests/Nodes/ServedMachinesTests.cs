using Actors.Demo;
using Actors.Log.KeyValues;
using Actors.Log.Locks;
using Actors.Silo.Nodes;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace Actors.Silo.Tests;

/// <summary>A process that starts is ready once its state machines answer, or after a while.</summary>
public sealed class ServedMachinesTests : IAsyncDisposable
{
    private readonly MemoryRegisters _registers = new();
    private readonly FakeTimeProvider _time = new();
    private readonly TaskCompletionSource _gate = new();
    private readonly KeyValueMap _map;
    private readonly LockService _locks;
    private readonly UserList _users;
    private readonly ServedMachines _machines;

    public ServedMachinesTests()
    {
        (_map, _locks, _users) = (new(_registers), new(_registers), new(_registers));
        _machines = new(_map, _locks, _users, _time, NullLogger<ServedMachines>.Instance);
        _registers.Fault = RegisterFaults
            .DelayUntil(_gate.Task)
            .When(call => call.Key.Value.StartsWith("log/kv", StringComparison.Ordinal));
    }

    public async ValueTask DisposeAsync()
    {
        _gate.TrySetResult();
        await _map.DisposeAsync();
        await _locks.DisposeAsync();
        await _users.DisposeAsync();
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task It_waits_until_all_answer()
    {
        await OnlyTheMapIsMissingAsync();
        _gate.SetResult();
        await _machines.ReadAsync();
        Assert.Null(_machines.FindProblem());
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task One_that_never_answers_does_not_keep_it_out()
    {
        await OnlyTheMapIsMissingAsync();
        _time.Advance(ServedMachines.Patience);
        await _machines.ReadAsync();
        Assert.Null(_machines.FindProblem());
    }

    private Task OnlyTheMapIsMissingAsync() =>
        Eventually.IsAsync("only the map is missing", () =>
            Task.FromResult(
                _machines.FindProblem()?.StartsWith("This process still reads the map of /kv. ", StringComparison.Ordinal) == true
            )
        );
}
