using System.Runtime.CompilerServices;
using System.Text.Json;
using Actors.Log.Machines;
using Actors.Protocol.Register;
using Microsoft.Extensions.Logging;

namespace Actors.Log.KeyValues;

/// <summary>A map whose items may expire, and what a node must know to follow it without its application.</summary>
/// <param name="Name">The name of the map.</param>
/// <param name="IsPascalCase">Whether its JSON has the names of members as they are.</param>
/// <param name="SnapshotBytesMax">The size of its largest snapshot.</param>
internal sealed record ExpiringMap(
    string Name,
    bool IsPascalCase = false,
    long SnapshotBytesMax = StateMachineOptions.SnapshotBytesMaxDefault
)
{
    private static readonly KeyValueCommand Probe = new("A", [1], IfVersion: 1)
    {
        ExpiresAfter = TimeSpan.FromSeconds(1),
        Expired = new Dictionary<string, long> { ["A"] = 1 },
    };

    /// <summary>Describes a map; null if a node would not write its commands as the application does.</summary>
    public static ExpiringMap? Of(string name, StateMachineOptions options) =>
        Array.Find<ExpiringMap>([new(name, false, options.SnapshotBytesMax), new(name, true, options.SnapshotBytesMax)], map =>
            JsonSerializer.Deserialize<KeyValueCommand>(JsonSerializer.Serialize(Probe, map.ToOptions().Json), options.Json)
                is { IfVersion: 1, ExpiresAfter: not null, Expired: not null }
            && JsonSerializer.Deserialize<KeyValueCommand>(JsonSerializer.Serialize(Probe, options.Json), map.ToOptions().Json)
                is { IfVersion: 1, ExpiresAfter: not null, Expired: not null }
        );

    public StateMachineOptions ToOptions() =>
        new()
        {
            Json = IsPascalCase ? ReflectedJson.Default : ReflectedJson.Web,
            SnapshotBytesMax = SnapshotBytesMax,
            IsOnlyShown = true,
        };
}

/// <summary>The list of all maps that ever had an item that expires: a log with one in each slot. Earlier releases do not read
/// it.</summary>
internal sealed class ExpiringMaps(IRegisters registers)
{
    private const string ContentType = "application/vnd.actors.expiring-map+json";

    private readonly LogSlots _slots = new(registers, "system/expiring-maps");

    /// <summary>Adds a map, unless the list has it.</summary>
    /// <exception cref="RegisterException">It is unknown whether the list has it.</exception>
    public async Task AddAsync(ExpiringMap map, CancellationToken cancellationToken)
    {
        var (maps, slot) = await ReadAsync(cancellationToken).ConfigureAwait(false);
        if (maps.Contains(map))
            return;
        var own = new Proposal(
            ProposalId.New(),
            new RegisterValue(JsonSerializer.SerializeToUtf8Bytes(map, ReflectedJson.Default), ContentType)
        );
        while (MapIn(await _slots.DecideAsync(slot, own, cancellationToken).ConfigureAwait(false)) != map)
            slot++;
    }

    /// <summary>The maps, and the slot of the next one. Linearizable.</summary>
    public async Task<(IReadOnlyList<ExpiringMap> Maps, long Next)> ReadAsync(CancellationToken cancellationToken)
    {
        var (maps, next) = (new List<ExpiringMap>(), 0L);
        for (var count = 1; ; count = Math.Min(2 * count, LogSlots.BlockMax))
        {
            var block = Enumerable.Range(0, count).Select(i => next + i);
            foreach (var winner in await _slots.ReadAsync(block, cancellationToken).ConfigureAwait(false))
            {
                if (winner is null)
                    return (maps, next);
                if (MapIn(winner) is { } map)
                    maps.Add(map);
                next++;
            }
        }
    }

    /// <summary>The maps from a slot on, as they come.</summary>
    public async IAsyncEnumerable<ExpiringMap> TailAsync(long slot, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        while (true)
            if (MapIn(await _slots.WaitAsync(slot++, cancellationToken).ConfigureAwait(false)) is { } map)
                yield return map;
    }

    /// <summary>A restore leaves its mark in each log, and a raw client can write anything.</summary>
    private static ExpiringMap? MapIn(Proposal winner) =>
        winner.Value.ContentType == ContentType
        && TolerantJson.TryRead<ExpiringMap>(winner.Value.Bytes.Span, ReflectedJson.Default, out var map)
        && map is { Name.Length: > 0 }
            ? map
            : null;
}

/// <summary>Puts a map of this process into the <see cref="ExpiringMaps"/>, once.</summary>
internal sealed partial class ExpiryListing(KeyValueMachine machine)
{
    private volatile bool _isDone;

    /// <inheritdoc cref="ExpiringMaps.AddAsync" path="/exception"/>
    public async Task RequireAsync(CancellationToken cancellationToken)
    {
        if (_isDone)
            return;
        if (ExpiringMap.Of(machine.Name, machine.Options ?? new()) is { } map)
            await new ExpiringMaps(machine.Registers).AddAsync(map, cancellationToken).ConfigureAwait(false);
        else if (machine.Loggers is { } loggers)
            LogUnwatched(loggers.CreateLogger<KeyValueMap>(), machine.Name);
        _isDone = true;
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The items of map '{Map}' expire only while a process uses it, because the nodes cannot read its JSON. Leave "
            + "StateMachineOptions.Json of a map at its default, or make the map a service of the nodes."
    )]
    private static partial void LogUnwatched(ILogger logger, string map);
}
