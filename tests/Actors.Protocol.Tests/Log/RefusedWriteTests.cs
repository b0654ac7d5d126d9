namespace Actors.Protocol.Log.Tests;

public sealed class RefusedWriteTests
{
    /// <summary>A cell lists its values, and a star stands for all. Each possible write is in exactly one row.</summary>
    private const string Table = """
        Base            Sent              Latest             Generations  WentOn  KeepsName  Verdict
        *               Won               *                  *            *       *          Won
        *               NotOpen           Own                *            *       *          Continue
        *               Trimmed,NotFound  Own                *            *       *          Continue

        None,Tombstone  Trimmed           None,Closed,Other  *            *       *          Unknown
        None,Tombstone  NotFound          None,Closed,Other  2,3          *       *          Unknown
        State           Trimmed           None,Closed,Other  *            True    *          Unknown
        State           NotFound          None,Closed,Other  2,3          True    *          Unknown

        State           Trimmed,NotFound  None,Closed,Other  *            False   *          Conflict
        State           NotFound          None,Closed,Other  0,1          True    *          Conflict
        State           NotOpen           None,Closed,Other  *            *       *          Conflict

        None,Tombstone  NotOpen           Other              *            *       *          Conflict
        None,Tombstone  NotOpen           None,Closed        *            *       False      Continue
        None            NotOpen           None               *            *       True       Continue
        None            NotOpen           Closed             *            *       True       Conflict
        Tombstone       NotOpen           None,Closed        *            *       True       Conflict

        None,Tombstone  NotFound          Other              0,1          *       *          Conflict
        None,Tombstone  NotFound          None,Closed        0,1          *       False      Continue
        None            NotFound          None               0,1          *       True       Continue
        None            NotFound          Closed             0,1          *       True       Conflict
        Tombstone       NotFound          None,Closed        0,1          *       True       Conflict
        """;

    [Fact]
    public void Each_refused_write_has_the_verdict_of_its_row()
    {
        var rows = Table.Split(['\r', '\n'], StringSplitOptions.RemoveEmptyEntries)[1..];
        var writes =
            from read in Enum.GetValues<BaseVersion>()
            from sent in Enum.GetValues<SentVersion>()
            from latest in Enum.GetValues<LatestVersion>()
            from generations in Enumerable.Range(0, 4)
            from wentOn in new[] { false, true }
            from keepsName in new[] { false, true }
            select new RefusedWrite(read, sent, latest, generations, wentOn, keepsName);
        Assert.All(writes, write => Assert.EndsWith($" {write.Judge()}", Assert.Single(rows, row => Has(row, write))));
    }

    private static bool Has(string row, RefusedWrite write)
    {
        object[] facts = [write.Base, write.Sent, write.Latest, write.Generations, write.WentOn, write.KeepsName];
        return row.Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .Zip(facts, (cell, fact) => cell == "*" || cell.Split(',').Contains(fact.ToString()))
            .All(fits => fits);
    }
}
