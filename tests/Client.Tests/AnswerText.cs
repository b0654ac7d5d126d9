using System.Text.Json;

namespace Actors.Client.Tests;

/// <summary>What a script sees of a command with <c>--json</c>.</summary>
internal static class AnswerText
{
    /// <summary>A line for the exit code, for the name of a failure, and for each member with its type.</summary>
    public static IEnumerable<string> Of(string command, int exitCode, JsonElement json) =>
        Members(json)
            .Concat(json.ValueKind == JsonValueKind.Object && json.TryGetProperty("error", out var failure) ? [$"error {failure}"] : [])
            .Append($"exit code {exitCode}")
            .Select(line => $"{command}: {line}");

    private static IEnumerable<string> Members(JsonElement json, string path = "") =>
        json.ValueKind switch
        {
            JsonValueKind.Object => json.EnumerateObject().SelectMany(member => Members(member.Value, $"{path}.{member.Name}")),
            JsonValueKind.Array => json.EnumerateArray().SelectMany(item => Members(item, $"{path}[]")).Prepend($"{path}[]"),
            JsonValueKind.True or JsonValueKind.False => [$"{path}: Boolean"],
            var kind => [$"{path}: {kind}"],
        };
}
