using Microsoft.AspNetCore.Http;

namespace Actors.Server.Http;

/// <summary>Answers with what happens, as it happens.</summary>
internal static class LiveAnswer
{
    /// <summary>Programs between the caller and the server end connections on which they see nothing for longer.</summary>
    private static readonly TimeSpan SignInterval = TimeSpan.FromSeconds(15);

    /// <summary>Writes events until there are no more.</summary>
    /// <param name="context">The request. Its answer has a content type, and nothing else yet.</param>
    /// <param name="begin">What happens. It ends with <paramref name="end"/>. The answer begins with it, so a refusal has a status of its
    /// own.</param>
    /// <param name="format">What to write for an event; nothing if it is written with a later one.</param>
    /// <param name="sign">What to write at the beginning, and after every 15 s without an event.</param>
    /// <param name="end">Ends the answer, so that its caller asks another node.</param>
    public static async Task WriteAsync<T>(
        this HttpContext context,
        Func<CancellationToken, Task<IAsyncEnumerable<T>>> begin,
        Func<T, byte[]> format,
        Func<byte[]> sign,
        TimeProvider time,
        CancellationToken end
    )
    {
        using var over = CancellationTokenSource.CreateLinkedTokenSource(end);
        var next = Task.FromResult(false);
        IAsyncEnumerator<T>? each = null;
        try
        {
            each = (await begin(over.Token)).GetAsyncEnumerator(over.Token);
            next = each.MoveNextAsync().AsTask();
            await WriteAsync(sign());
            while (true)
                if (!await IsSoonAsync(next, SignInterval))
                    await WriteAsync(sign());
                else if (await next)
                {
                    if (format(each.Current) is { Length: > 0 } bytes)
                        await WriteAsync(bytes);
                    next = each.MoveNextAsync().AsTask();
                }
                else
                    return;
        }
        catch (OperationCanceledException) when (end.IsCancellationRequested)
        {
            // The caller has gone, or asks another node.
        }
        finally
        {
            await over.CancelAsync();
            await IsSoonAsync(next, Timeout.InfiniteTimeSpan);
            if (each is not null)
                await each.DisposeAsync();
        }

        async Task<bool> IsSoonAsync(Task happens, TimeSpan wait)
        {
            await happens.WaitAsync(wait, time, CancellationToken.None).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            return happens.IsCompleted;
        }

        Task WriteAsync(byte[] bytes) => context.Response.Body.WriteAsync(bytes, end).AsTask();
    }
}
