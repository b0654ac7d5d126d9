using System.Text.Json.Nodes;
using Actors.Testing.Histories;
using Actors.Torture.Registers;

namespace Actors.Client.Torture;

/// <summary>Reports an anomaly, and the calls that contradict each other.</summary>
internal static class AnomalyText
{
    public static object Json(Anomaly anomaly) =>
        new { anomaly.Message, Calls = anomaly.Calls.Select(call => JsonNode.Parse(HistoryLine.Write(call))) };

    public static void Print(Anomaly anomaly, Terminal terminal)
    {
        terminal.Error.WriteLine($"NOT LINEARIZABLE: {anomaly.Message}");
        foreach (var call in anomaly.Calls)
            terminal.Error.WriteLine($"  {HistoryLine.Write(call)}");
    }
}
