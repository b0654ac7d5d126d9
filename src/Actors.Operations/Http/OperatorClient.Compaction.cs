using System.Text.Json;

namespace Actors.Operations;

/// <content>Its part in compactions.</content>
internal sealed partial class OperatorClient
{
    /// <summary>Has all nodes remove from their files what is cleared or overwritten.</summary>
    /// <param name="show">Told how far it is.</param>
    /// <param name="cancellationToken">Ends the call. A node that has begun goes on.</param>
    /// <returns>How it has ended.</returns>
    /// <inheritdoc cref="GreetAsync" path="/exception"/>
    public async Task<CompactionStatus> CompactAsync(Action<CompactionStatus> show, CancellationToken cancellationToken)
    {
        var request = NewRequest(HttpMethod.Post, new Uri("cluster/compact", UriKind.Relative));
        var ifUnknown = "This node runs 0.4, which cannot compact its files. Upgrade all nodes to 0.5 or later.";
        CompactionStatus? status = null;
        // To the end of the answer, so that the node sees a whole call.
        await foreach (var line in ReadLinesAsync(request, cancellationToken, ifUnknown))
            show(status = JsonSerializer.Deserialize(line, OperatorJson.Default.CompactionStatus)!);
        return status is { IsOver: true }
            ? status
            : throw UnreachableException.At(http.BaseAddress, new IOException("It has stopped during the compaction"));
    }
}
