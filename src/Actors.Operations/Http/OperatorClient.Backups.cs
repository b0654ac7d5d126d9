using System.Net;
using System.Text.Json;
using Actors.Protocol.Node.Backups;

namespace Actors.Operations;

/// <content>Its part in backups.</content>
internal sealed partial class OperatorClient : IBackupNode
{
    public async Task<BackupHeader> BeginBackupAsync(CancellationToken cancellationToken)
    {
        using var answer = await SendForBackupAsync(HttpMethod.Post, "cluster/backups", null, cancellationToken);
        return await ReadAsync(answer, BackupJson.Default.BackupHeader, cancellationToken);
    }

    public async Task<BegunCut> BeginCutAsync(CutRequest request, CancellationToken cancellationToken)
    {
        using var content = new ByteArrayContent(JsonSerializer.SerializeToUtf8Bytes(request, BackupJson.Default.CutRequest))
        {
            Headers = { ContentType = new("application/json") },
        };
        using var answer = await SendAsync(HttpMethod.Post, "cluster/backups/cuts", content, cancellationToken);
        return answer.IsSuccessStatusCode
            ? await ReadAsync(answer, BackupJson.Default.BegunCut, cancellationToken)
            : throw new BackupException(
                answer.StatusCode is HttpStatusCode.NotFound or HttpStatusCode.MethodNotAllowed
                    ? "Continuous backups need 0.6 or later on all nodes. Single backups work meanwhile."
                    : await ProblemOf(answer, cancellationToken)
            );
    }

    public async Task<ChainPosition?> FindPositionAsync(Guid backup, CancellationToken cancellationToken)
    {
        using var answer = await SendForBackupAsync(HttpMethod.Get, $"cluster/backups/{backup}/position", null, cancellationToken);
        return answer.StatusCode == HttpStatusCode.NotFound
            ? null
            : await ReadAsync(answer, BackupJson.Default.ChainPosition, cancellationToken);
    }

    public async Task<byte[]?> ReadBackupAsync(Guid backup, string? after, CancellationToken cancellationToken)
    {
        var path = $"cluster/backups/{backup}{(after is null ? "" : $"?after={Uri.EscapeDataString(after)}")}";
        using var answer = await SendForBackupAsync(HttpMethod.Get, path, null, cancellationToken);
        return answer.StatusCode == HttpStatusCode.NotFound ? null : await answer.Content.ReadAsByteArrayAsync(cancellationToken);
    }

    public async Task EndBackupAsync(Guid backup, CancellationToken cancellationToken) =>
        (await SendAsync(HttpMethod.Post, $"cluster/backups/{backup}/end", null, cancellationToken)).Dispose();

    public async Task<BegunRestore> BeginRestoreAsync(Guid backup, int format, CancellationToken cancellationToken)
    {
        var path = $"cluster/restores?backup={backup}&format={format}";
        using var answer = await SendForBackupAsync(HttpMethod.Post, path, null, cancellationToken);
        return await ReadAsync(answer, BackupJson.Default.BegunRestore, cancellationToken);
    }

    public async Task RestoreAsync(Guid restore, ReadOnlyMemory<byte> page, CancellationToken cancellationToken)
    {
        using var content = new ReadOnlyMemoryContent(page) { Headers = { ContentType = new("application/octet-stream") } };
        (await SendForBackupAsync(HttpMethod.Post, $"cluster/restores/{restore}/parts", content, cancellationToken)).Dispose();
    }

    public async Task EndRestoreAsync(Guid restore, CancellationToken cancellationToken) =>
        (await SendForBackupAsync(HttpMethod.Post, $"cluster/restores/{restore}/end", null, cancellationToken)).Dispose();

    private async Task<HttpResponseMessage> SendForBackupAsync(
        HttpMethod method,
        string path,
        HttpContent? content,
        CancellationToken cancellationToken
    )
    {
        var answer = await SendAsync(method, path, content, cancellationToken);
        if (answer.IsSuccessStatusCode || (method == HttpMethod.Get && answer.StatusCode == HttpStatusCode.NotFound))
            return answer;
        using (answer)
            throw new BackupException(await ProblemOf(answer, cancellationToken));
    }
}
