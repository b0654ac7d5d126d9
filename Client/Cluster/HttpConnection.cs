using Actors.Operations;

namespace Actors.Client.Cluster;

/// <summary>Registers over the HTTP of nodes.</summary>
internal sealed class HttpConnection : IRegisterConnection
{
    private static readonly TimeSpan AttemptMax = TimeSpan.FromSeconds(1),
        RetryDelay = TimeSpan.FromMilliseconds(100);

    private readonly IReadOnlyList<HttpClient> _clients;
    private readonly TimeProvider _time;

    /// <param name="clients">One for each node.</param>
    /// <param name="timeout">How long a call may take.</param>
    /// <param name="time">The clock.</param>
    public HttpConnection(IReadOnlyList<HttpClient> clients, TimeSpan timeout, TimeProvider time)
    {
        (_clients, _time) = (clients, time);
        foreach (var http in clients)
            http.Timeout = Timeout.InfiniteTimeSpan;
        Nodes = [.. clients.Select(http => new HttpRegisters(http, timeout, time))];
        Registers = new FailoverRegisters(Nodes, timeout, AttemptMax, time);
    }

    /// <summary>The registers through each node.</summary>
    public IReadOnlyList<IRegisters> Nodes { get; }

    /// <summary>The registers through any node that answers.</summary>
    public IRegisters Registers { get; }

    /// <summary>Returns when a node answers.</summary>
    /// <param name="patience">How long to try.</param>
    /// <param name="cancellationToken">The caller's patience.</param>
    /// <exception cref="UnreachableException">No node answers.</exception>
    public async Task FindAsync(TimeSpan patience, CancellationToken cancellationToken)
    {
        var started = _time.GetTimestamp();
        for (var turn = 0; ; turn++)
        {
            var http = _clients[turn % _clients.Count];
            try
            {
                using var expiry = new CancellationTokenSource(patience < AttemptMax ? patience : AttemptMax, _time);
                using var either = CancellationTokenSource.CreateLinkedTokenSource(expiry.Token, cancellationToken);
                using var _ = await http.GetAsync("health/live", either.Token);
                return;
            }
            catch (Exception exception)
                when (exception is HttpRequestException or OperationCanceledException && !cancellationToken.IsCancellationRequested)
            {
                if (_time.GetElapsedTime(started) >= patience)
                    throw UnreachableException.At(http.BaseAddress, exception);
            }
            await Task.Delay(RetryDelay, _time, cancellationToken);
        }
    }

    public async Task<string> ProblemAsync(CancellationToken cancellationToken) =>
        string.Join(' ', (await Task.WhenAll(_clients.Select(http => ProblemOfAsync(http, cancellationToken)))).Distinct()).Trim();

    private static async Task<string> ProblemOfAsync(HttpClient http, CancellationToken cancellationToken)
    {
        try
        {
            using var answer = await http.GetAsync("health/ready", cancellationToken);
            return answer.IsSuccessStatusCode ? "" : (await HttpProblem.OfAsync(answer.Content, cancellationToken)).Detail ?? "";
        }
        catch (HttpRequestException exception)
        {
            return UnreachableException.At(http.BaseAddress, exception).Message;
        }
    }

    public ValueTask DisposeAsync()
    {
        foreach (var http in _clients)
            http.Dispose();
        return ValueTask.CompletedTask;
    }
}
