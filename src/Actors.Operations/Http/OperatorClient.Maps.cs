using System.Globalization;
using System.Net;
using System.Runtime.CompilerServices;
using System.Text.Json;
using Actors.Log.KeyValues;

namespace Actors.Operations;

/// <summary>Reads and writes the map of an application.</summary>
internal sealed partial class OperatorClient
{
    private const string Events = "text/event-stream",
        Data = "data: ";

    /// <summary>Watches items, without end.</summary>
    /// <param name="prefix">What their keys begin with.</param>
    /// <param name="after">The version behind which to begin; null for the present items first.</param>
    /// <returns>The changes; null now and then, as a sign that the node still watches.</returns>
    /// <inheritdoc cref="GetStatusAsync" path="/exception"/>
    public async IAsyncEnumerable<MapChange?> WatchMapAsync(string prefix, long? after, [EnumeratorCancellation] CancellationToken token)
    {
        using var request = http.RequestOf(MapOperations.List, new MapOperations.Items(prefix));
        request.Headers.Accept.Add(new(Events));
        if (after is not null)
            request.Headers.Add("Last-Event-ID", $"{after}");
        await foreach (var line in ReadLinesAsync(MapOperations.List, request, token))
            if (line.StartsWith(Data, StringComparison.Ordinal))
                yield return JsonSerializer.Deserialize(line.AsSpan(Data.Length), OperatorJson.Default.MapChange);
            else if (line.StartsWith(':'))
                yield return null;
    }

    /// <summary>Sets an item. Repeated calls with one <paramref name="id"/> make the change once.</summary>
    public async Task<KeyValueResult> SetAsync(MapItem item, MapCondition condition, Guid id, CancellationToken token)
    {
        using var request = http.RequestOf(MapOperations.Set, new Named(item.Key));
        request.Content = new ByteArrayContent(item.ToBytes());
        request.Content.Headers.TryAddWithoutValidation("Content-Type", item.ContentType);
        if (condition.IsAbsent)
            request.Headers.TryAddWithoutValidation("If-None-Match", "*");
        if (item.ExpiresAfter is { } seconds)
            request.Headers.Add("Expires-After", seconds.ToString(CultureInfo.InvariantCulture));
        return await ChangeMapAsync(MapOperations.Set, request, condition.Version, id, token);
    }

    /// <summary>Removes an item if it has a version, or any version if that is null.</summary>
    public async Task<KeyValueResult> RemoveAsync(string key, long? version, Guid id, CancellationToken token)
    {
        using var request = http.RequestOf(MapOperations.Remove, new Named(key));
        return await ChangeMapAsync(MapOperations.Remove, request, version, id, token);
    }

    private async Task<KeyValueResult> ChangeMapAsync(
        Operation operation,
        HttpRequestMessage request,
        long? ifVersion,
        Guid id,
        CancellationToken token
    )
    {
        request.Headers.Add("Idempotency-Key", $"{id}");
        if (ifVersion is not null)
            request.Headers.TryAddWithoutValidation("If-Match", $"\"{ifVersion}\"");
        using var answer = await SendAsync(operation, request, token);
        long? version = answer.Headers.ETag is { } tag ? long.Parse(tag.Tag.AsSpan().Trim('"'), CultureInfo.InvariantCulture) : null;
        if (answer.IsSuccessStatusCode)
            return new KeyValueResult(Done: true, version, Existed: answer.StatusCode != HttpStatusCode.Created);
        return await RefusalOf(answer, token) switch
        {
            { Status: 412 } => new KeyValueResult(Done: false, version, Existed: version is not null),
            { Type: "key-not-found" } => new KeyValueResult(Done: true, Version: null, Existed: false),
            var refusal => throw FailureOf(operation, refusal),
        };
    }
}
