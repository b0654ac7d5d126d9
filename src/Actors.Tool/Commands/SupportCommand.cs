using System.CommandLine;
using System.Reflection;
using System.Runtime.InteropServices;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using Actors.Operations;

namespace Actors.Tool;

internal static class SupportCommand
{
    private static readonly JsonSerializerOptions Readable = new(JsonSerializerDefaults.Web)
    {
        WriteIndented = true,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    public static Command Create(Runner runner, OperatorProgram program)
    {
        var file = new Argument<string?>("file")
        {
            Description = "The file to write; '-' is the standard output. Default: actors-support-DATE.json here.",
            Arity = ArgumentArity.ZeroOrOne,
        };
        var command = new ToolCommand(
            "support",
            "Write a diagnostic report: versions, the configuration without secrets, the cluster's status, and the library's recent log "
                + "lines and metrics of each reachable node. It may name keys: review it before you share it.",
            $"{program.Prefix}support"
        )
        {
            file,
        };
        runner.Handle(command, async (parsed, cancellationToken) =>
        {
            var now = runner.Time.GetUtcNow();
            var path = parsed.GetValue(file) ?? $"actors-support-{now.UtcDateTime:yyyyMMdd-HHmmss}.json";
            return await FileArguments.WriteAsync(runner.Terminal, path, async to =>
            {
                using var cluster = program.Open(parsed);
                var report = JsonSerializer.SerializeToUtf8Bytes(await ReportAsync(cluster, now, cancellationToken), Readable);
                to.Write(path == FileArguments.Standard ? runner.Terminal.ForOutput(report) : report);
                to.WriteByte((byte)'\n');
                var name = path == FileArguments.Standard ? "The report" : path;
                return Answer.Line(ExitCode.Done, new { File = path }, $"{name} is written. Review it before you share it.");
            });
        });
        return command;
    }

    private static async Task<JsonObject> ReportAsync(IClusterAccess cluster, DateTimeOffset now, CancellationToken cancellationToken)
    {
        var status = await cluster.AskAsync(node => node.GetStatusAsync(cancellationToken), cancellationToken);
        var nodes = await Task.WhenAll((await cluster.FindAsync(cancellationToken)).Select(node => DescribeAsync(node, cancellationToken)));
        return new JsonObject
        {
            ["takenAt"] = now.ToString("O"),
            ["tool"] =
                $"{typeof(SupportCommand).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()!.InformationalVersion} "
                + $"on {RuntimeInformation.OSDescription}, {RuntimeInformation.FrameworkDescription}",
            ["status"] = JsonSerializer.SerializeToNode(status.ToShare(), Readable),
            ["nodes"] = new JsonArray(nodes),
        };
    }

    private static async Task<JsonNode?> DescribeAsync(OperatorClient node, CancellationToken cancellationToken)
    {
        try
        {
            return JsonNode.Parse((await node.CallAsync(NodeOperations.Support, new(), cancellationToken)).GetRawText());
        }
        catch (Exception exception) when (exception is UnreachableException or RefusedException)
        {
            return new JsonObject { ["problem"] = exception.Message };
        }
    }
}
