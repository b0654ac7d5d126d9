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
    /// <param name="cancellationToken">Ends the call.</param>
    /// <returns>The changes; null now and then, as a sign that the node still watches.</returns>
    /// <inheritdoc cref="GetStatusAsync" path="/exception"/>
    public async IAsyncEnumerable<MapChange?> WatchMapAsync(
        string prefix,
        long? after,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        using var request = http.RequestOf(MapOperations.List, new MapOperations.Items(prefix));
        request.Headers.Accept.Add(new(Events));
        if (after is not null)
            request.Headers.Add("Last-Event-ID", $"{after}");
        await foreach (var line in ReadLinesAsync(MapOperations.List, request, cancellationToken))
            if (line.StartsWith(Data, StringComparison.Ordinal))
                yield return JsonSerializer.Deserialize(line.AsSpan(Data.Length), OperatorJson.Default.MapChange);
            else if (line.StartsWith(':'))
                yield return null;
    }

    /// <summary>Sets an item.</summary>
    /// <param name="item">The item.</param>
    /// <param name="condition">When to do it.</param>
    /// <param name="id">Names the change, so that repeated calls make it once.</param>
    /// <param name="cancellationToken">Ends the call. The item may be set all the same.</param>
    /// <exception cref="NoQuorumException">Too few nodes answer.</exception>
    /// <exception cref="UnknownOutcomeException">It may be set or not.</exception>
    /// <inheritdoc cref="GetStatusAsync" path="/exception"/>
    public async Task<KeyValueResult> SetAsync(MapItem item, MapCondition condition, Guid id, CancellationToken cancellationToken)
    {
        using var request = http.RequestOf(MapOperations.Set, new Named(item.Key));
        request.Content = new ByteArrayContent(item.ToBytes());
        request.Content.Headers.TryAddWithoutValidation("Content-Type", item.ContentType);
        if (condition.IsAbsent)
            request.Headers.TryAddWithoutValidation("If-None-Match", "*");
        if (item.ExpiresAfter is { } seconds)
            request.Headers.Add("Expires-After", seconds.ToString(CultureInfo.InvariantCulture));
        return await ChangeMapAsync(MapOperations.Set, request, condition.Version, id, cancellationToken);
    }

    /// <summary>Removes an item.</summary>
    /// <param name="key">The key.</param>
    /// <param name="version">Only if the item has this version; any if null.</param>
    /// <param name="id">Names the change, so that repeated calls make it once.</param>
    /// <param name="cancellationToken">Ends the call. The item may be removed all the same.</param>
    /// <inheritdoc cref="SetAsync" path="/exception"/>
    public async Task<KeyValueResult> RemoveAsync(string key, long? version, Guid id, CancellationToken cancellationToken)
    {
        using var request = http.RequestOf(MapOperations.Remove, new Named(key));
        return await ChangeMapAsync(MapOperations.Remove, request, version, id, cancellationToken);
    }

    private async Task<KeyValueResult> ChangeMapAsync(
        Operation operation,
        HttpRequestMessage request,
        long? ifVersion,
        Guid id,
        CancellationToken cancellationToken
    )
    {
        request.Headers.Add("Idempotency-Key", $"{id}");
        if (ifVersion is not null)
            request.Headers.TryAddWithoutValidation("If-Match", $"\"{ifVersion}\"");
        using var answer = await SendAsync(operation, request, cancellationToken);
        long? version = answer.Headers.ETag is { } tag ? long.Parse(tag.Tag.AsSpan().Trim('"'), CultureInfo.InvariantCulture) : null;
        if (answer.IsSuccessStatusCode)
            return new KeyValueResult(Done: true, version, Existed: answer.StatusCode != HttpStatusCode.Created);
        return await RefusalOf(operation, answer, cancellationToken) switch
        {
            { Status: 412 } => new KeyValueResult(Done: false, version, Existed: version is not null),
            { Type: "key-not-found" } => new KeyValueResult(Done: true, Version: null, Existed: false),
            var refusal => throw FailureOf(operation, refusal),
        };
    }
}
