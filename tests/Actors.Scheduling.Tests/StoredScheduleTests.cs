using System.Text.Json;
using Actors.Protocol.Scheduling;
using Actors.Server.Scheduling;

namespace Actors.Scheduling.Tests;

/// <summary>What is stored stays readable: nodes of two versions apply the same commands, and begin with each other's snapshots.</summary>
public sealed class StoredScheduleTests
{
    private static readonly string Stored = (
        "{'schedules':{'report':{'known':{'n1':{'calendar':'0 2 * * * UTC','at':'20000.00:00:00'}},'calendar':'0 2 * * * UTC',"
        + "'since':'20000.00:00:00','last':'20001.02:00:00',"
        + "'reports':{'n1':{'first':'20002.02:00:00','latest':'20003.02:00:00','isTooLate':true}},'isPaused':true,'occurrences':["
        + "{'planned':'20001.02:00:00','state':2,'node':'n1','attempt':1,'token':7,'startedAt':'1.00:00:00','endedAt':'2.00:00:00'},"
        + "{'planned':'20001.03:00:00','node':'n2'}]}}}"
    ).Replace('\'', '"');

    [Fact]
    public void A_stored_table_is_read_and_written_unchanged()
    {
        var table = JsonSerializer.Deserialize<ScheduleTable>(Stored, ScheduleStore.Options.Json)!;
        Assert.Equal(Stored, JsonSerializer.Serialize(table, ScheduleStore.Options.Json));
        Assert.Equal([OccurrenceState.Done, OccurrenceState.Waiting], table.Find("report")!.Occurrences.Select(each => each.State));
    }

    [Theory]
    [InlineData("""{"schedule":"a","node":"n1","knows":{"calendar":"c","at":"1.00:00:00","quorum":{"nodes":["n1"],"majority":1}}}""")]
    [InlineData("""{"schedule":"a","node":"n1","due":{"calendar":"c","quorum":{"nodes":["n1"],"majority":1},"mayOverlap":true}}""")]
    [InlineData("""{"schedule":"a","node":"n1","begins":{"planned":"00:00:01","token":7,"at":"00:00:02","attemptsMax":3}}""")]
    [InlineData("""{"schedule":"a","node":"n1","ends":{"planned":"00:00:01","token":7,"at":"00:00:02","attemptsMax":3,"error":"e"}}""")]
    [InlineData("""{"schedule":"a","node":"n1","runAt":"00:00:01"}""")]
    [InlineData("""{"schedule":"a","node":"n1","pause":false}""")]
    [InlineData("""{"schedule":"a","node":"n1","removes":true}""")]
    public void A_stored_command_is_read_and_written_unchanged(string stored)
    {
        var command = JsonSerializer.Deserialize<ScheduleCommand>(stored, ScheduleStore.Options.Json)!;
        Assert.Equal(stored, JsonSerializer.Serialize(command, ScheduleStore.Options.Json));
        // It has a meaning: it does not throw.
        _ = ScheduleTable.Empty.Apply(new("a", "n1") { Knows = new("c", default, new(["n1"], 1)) }).Table.Apply(command);
    }
}
