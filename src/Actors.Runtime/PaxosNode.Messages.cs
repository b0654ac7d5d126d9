using System.Collections.Concurrent;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;

namespace Actors.Runtime;

// The batches that it sends and answers, and the marks of stores that they carry.
internal sealed partial class PaxosNode
{
    private readonly ConcurrentDictionary<string, Exception> _failures = new();

    /// <summary>Why a node does not answer. A call that has not failed yet is overdue.</summary>
    public string WhySilent(string node) => Silence.ReasonOf(_failures.GetValueOrDefault(node) ?? new TimeoutException());

    /// <summary>A silent node for a list, as in "n2 (Connection refused)".</summary>
    public string WithReason(string node) => $"{node} ({WhySilent(node)})";

    /// <summary>Answers messages to this node's acceptors once all that the replies rest on is durable.</summary>
    /// <inheritdoc cref="AcceptorLoop.ProcessAsync" path="/param"/>
    /// <exception cref="NotVotingException">The node does not vote, or not on one of them.</exception>
    /// <exception cref="StoreException">Nothing may be answered.</exception>
    public async Task<AcceptorAnswer> ProcessAsync(AcceptorRequest asked, bool goesOnBriefly = false)
    {
        if (_rules.OnRequest(asked) is { } refusal)
            throw new NotVotingException(Name, refusal);
        if (_settings.OtherDamage?.Invoke() is { } damage && asked.Messages.Count > 0)
            throw new NotVotingException(Name, damage);
        if (_settings.WhyFull?.Invoke() is { } full && asked.Messages.Any(TakesRoom))
            throw new NotVotingException(Name, full);
        try
        {
            return _rules.Answer(asked, await _acceptors.ProcessAsync(asked, goesOnBriefly).ConfigureAwait(false));
        }
        catch (StoreException exception)
        {
            StopIfBehind(exception);
            if (_rules.AnswerWithoutStore(asked) is { } answer)
                return answer;
            throw;
        }
    }

    /// <summary>
    /// Hears how far the stores of all nodes, in the order of the layout, are known to have come. If this node's store is behind, the node
    /// does not vote any more.
    /// </summary>
    /// <returns>Why the store is behind; null if it is not, or cannot be read at present.</returns>
    public Task<string?> HearAsync(IReadOnlyList<StoreMark> marks)
    {
        var known = _rules.Marks;
        known.Note(known.Layout.Epoch, marks);
        return CompareAsync();
    }

    /// <summary>Has the acceptors compare what is known of their store with it.</summary>
    /// <inheritdoc cref="HearAsync" path="/returns"/>
    private async Task<string?> CompareAsync()
    {
        try
        {
            await ProcessOwnAsync(Name).ConfigureAwait(false);
        }
        catch (StoreException exception)
        {
            // The acceptors have heard it. They refuse for good, or will compare it with the store as soon as that can be read.
            StopIfBehind(exception);
            return exception is StoreBehindException ? exception.Message : null;
        }
        return null;
    }

    /// <summary>Whether a node votes, as far as this one sees. One that does is not skipped any longer, nor is one that has left the
    /// cluster waited for.</summary>
    public async Task<bool> VotesAsync(string node)
    {
        if (Layout.IndexOf(node) < 0)
            return true;
        if (!await Inquiries.VotesAsync(node).ConfigureAwait(false))
            return false;
        _proposers.OnAlive(node);
        return true;
    }

    private static bool TakesRoom(RegisterMessage sent) =>
        sent.Message is Prepare or Accept or Learn && KeySpace.KindOfAny(sent.Key) != KeyKind.Identity;

    private Task<AcceptorAnswer> SendAsync(string node, AcceptorRequest request, CancellationToken cancellationToken) =>
        _settings.Observer is { IsOn: true } observer
            ? observer.SendAsync(node, request, DeliverAsync, cancellationToken)
            : DeliverAsync(node, request, cancellationToken);

    private void ForgetFailure(string node)
    {
        // Unlike the removal, the lookup takes no lock.
        if (_failures.ContainsKey(node))
            _failures.TryRemove(node, out _);
    }

    private Task<AcceptorAnswer> DeliverAsync(string node, AcceptorRequest request, CancellationToken cancellationToken)
    {
        if (node == Name)
            return ProcessAsync(request, goesOnBriefly: true);
        if (request.Messages.Count > 0)
            Metrics?.OnPeerBatch(request.Messages.Count);
        return _settings.Transport.SendAsync(node, request, cancellationToken);
    }

    /// <summary>Sends a request for a caller that may do anything next.</summary>
    private async Task<AcceptorAnswer> AskAsync(string node, AcceptorRequest request, CancellationToken cancellationToken)
    {
        try
        {
            var answer = await SendAsync(node, request, cancellationToken)
                .WaitForAnswerAsync(_settings.MessageTimeout, _settings.Time, cancellationToken)
                .ConfigureAwait(false);
            ForgetFailure(node);
            return answer;
        }
        catch (Exception failure) when (!cancellationToken.IsCancellationRequested)
        {
            _failures[node] = failure;
            throw;
        }
        finally
        {
            // The thread that brings the answer or the failure also works for others.
            await Task.Yield();
        }
    }

    private async Task<AcceptorAnswer> AskVotesAsync(int index, AcceptorRequest request, CancellationToken cancellationToken)
    {
        var node = Layout.Nodes[index];
        AcceptorAnswer answer;
        try
        {
            answer = await SendAsync(node, request, cancellationToken).ConfigureAwait(false);
        }
        catch (Exception failure)
        {
            _failures[node] = failure;
            throw;
        }
        ForgetFailure(node);
        if (_rules.OnAnswer(node, request, answer))
            await CompareAsync().ConfigureAwait(false);
        _proposers.OnAnswer(node);
        return answer;
    }

    private void StopIfBehind(StoreException exception)
    {
        if (exception is not StoreBehindException behind || _rules.OnStoreBehind(behind) is not { } reason)
            return;
        _proposers.Stop();
        _logger.Refuses(Name, reason);
    }

    private async Task AskWhatWasSeenAsync(string node, CancellationToken cancellationToken)
    {
        var request = _rules.Request(node);
        var answer = await AskAsync(node, request, cancellationToken).ConfigureAwait(false);
        _rules.OnAnswer(node, request, answer);
        await CompareAsync().ConfigureAwait(false);
    }
}
