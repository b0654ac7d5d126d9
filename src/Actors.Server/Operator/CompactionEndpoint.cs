using System.Text.Json;
using Actors.Operations;
using Actors.Server.Compaction;
using Actors.Server.Http;
using Microsoft.AspNetCore.Http;

namespace Actors.Server.Operator;

/// <summary>Compacts the cluster for an operator, and answers with a line of JSON for each <see cref="CompactionStatus"/>.</summary>
internal static class CompactionEndpoint
{
    public const string NoRegisters = "This node has no registers yet: it is starting, or was started without AddWriteOnce.";

    /// <param name="compaction">Null if the silo's registers do not run.</param>
    /// <param name="context">The request.</param>
    public static async Task AnswerAsync(ClusterCompaction? compaction, HttpContext context)
    {
        if (compaction is null)
            throw ProblemException.NotReady(NoRegisters);
        var end = context.RequestAborted;
        context.Features.Set(new AuditSubject("compact: interrupted"));
        context.Response.ContentType = "application/x-ndjson";
        await foreach (var status in compaction.RunAsync(end))
        {
            if (status.IsOver)
                context.Features.Set(new AuditSubject($"compact: {string.Join(", ", OutcomesOf(status))}"));
            byte[] line = [.. JsonSerializer.SerializeToUtf8Bytes(status, OperatorJson.Default.CompactionStatus), (byte)'\n'];
            await context.Response.Body.WriteAsync(line, end);
        }
    }

    private static IEnumerable<string> OutcomesOf(CompactionStatus status) =>
        status
            .Nodes.Select(node => $"{node.Name} {node.State.ToString().ToLowerInvariant()}")
            .Concat(status.SweepProblem is null ? [] : ["sweep failed"])
            .Concat(status.Feeds?.Select(feed => $"feed {feed.Name} behind") ?? []);
}
