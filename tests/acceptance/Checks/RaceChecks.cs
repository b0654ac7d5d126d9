using System.Collections.Concurrent;
using System.Net;
using System.Text.Json.Nodes;

namespace Actors.Acceptance;

/// <summary>Callers race for registers while silos are killed.</summary>
internal static class RaceChecks
{
    [Check("registers under load")]
    public static async Steps Registers(Cluster cluster)
    {
        foreach (var fault in new[] { Fault.OneKilled, Fault.AllKilled })
        {
            var race = new Race(cluster, fault);
            yield return new(fault, race.BeginAsync, race.EndAsync);
            await race.VerifyAsync();
        }
    }

    /// <summary>Pairs of callers propose for new keys, and never retry. If silos survive the fault, the callers use only those, and no
    /// call may fail: a cluster with the default timeouts hides the loss of one node.</summary>
    private sealed class Race(Cluster cluster, Fault fault)
    {
        private const int Pairs = 4,
            KeysBesideFault = 100;

        /// <summary>Of a pair between its keys, so that the load leaves the cores to the other checks.</summary>
        private static readonly TimeSpan Rest = TimeSpan.FromMilliseconds(20);

        private readonly bool _killsAll = fault.KillsAll(cluster.Host);
        private readonly ConcurrentDictionary<string, Proposal> _told = new();
        private readonly ConcurrentDictionary<string, Held[]> _held = new();
        private string[] _silos = [];
        private Task[] _pairs = [];
        private volatile bool _hasEnded;

        public async Task BeginAsync()
        {
            _silos = [.. cluster.Applications.Except(_killsAll ? [] : Faults.VictimsOf(cluster.Host))];
            _pairs = [.. Enumerable.Range(0, Pairs).Select(RaceAsync)];
            await GoesOnAsync();
        }

        public async Task EndAsync()
        {
            if (!_killsAll)
                await GoesOnAsync();
            _hasEnded = true;
            await Task.WhenAll(_pairs);
        }

        /// <summary>All that a caller was told still stands, and no acceptor has forgotten a promise.</summary>
        public async Task VerifyAsync()
        {
            foreach (var (index, (key, winner)) in _told.Index())
                await cluster.UntilAsync(async () =>
                {
                    using var answer = await Calls.Http.GetAsync(UrlOf(index, key));
                    if (answer.StatusCode is HttpStatusCode.ServiceUnavailable or HttpStatusCode.GatewayTimeout)
                        Assert.Fail($"{key} has no known outcome.");
                    if (answer.StatusCode != HttpStatusCode.OK || await Proposal.ReadAsync(answer) != winner)
                        throw new InvalidDataException($"{key} had {winner}, and now has {await answer.Content.ReadAsStringAsync()}.");
                });
            if (!_killsAll)
                return;
            Assert.NotEmpty(_held);
            foreach (var (key, before) in _held)
            {
                Held[] after = [];
                await cluster.UntilAsync(async () => Assert.All(after = await InspectAsync(key), each => Assert.True(each.Answered)));
                Assert.All(before.Zip(after), pair => Assert.True(pair.Second.Keeps(pair.First), $"Register {key}: {pair}"));
            }
        }

        private async Task GoesOnAsync()
        {
            var enough = _told.Count + KeysBesideFault;
            await cluster.UntilAsync(() => Assert.True(_told.Count >= enough || _pairs.Any(pair => pair.IsCompleted), "Too few keys."));
            await Task.WhenAll(_pairs.Where(pair => pair.IsCompleted));
            Assert.InRange(_told.Count, enough, int.MaxValue);
        }

        private async Task RaceAsync(int pair)
        {
            try
            {
                for (var round = 0; !_hasEnded; round++)
                {
                    var key = $"race-{fault}-{pair}-{round}";
                    Proposal[] proposals = [new(Guid.NewGuid(), "first"), new(Guid.NewGuid(), "second")];
                    await Task.WhenAll(proposals.Select((own, caller) => ProposeAsync(UrlOf(round + caller, key), key, own, proposals)));
                    if (_killsAll && round % 10 == pair)
                        _held[key] = await InspectAsync(key);
                    await Task.Delay(Rest);
                }
            }
            catch (Exception exception) when (_killsAll && exception is HttpRequestException or IOException)
            {
                // The silo is killed.
            }
        }

        private async Task ProposeAsync(string url, string key, Proposal own, Proposal[] proposals)
        {
            using var request = new HttpRequestMessage(HttpMethod.Put, url) { Content = new StringContent(own.Value) };
            request.Headers.Add("Idempotency-Key", $"{own.Id}");
            using var answer = await Calls.Http.SendAsync(request);
            if (_killsAll && answer.StatusCode is HttpStatusCode.ServiceUnavailable or HttpStatusCode.GatewayTimeout)
                return;
            Assert.True(answer.IsSuccessStatusCode, $"{key}: {answer.StatusCode} {await answer.Content.ReadAsStringAsync()}");
            var winner = await Proposal.ReadAsync(answer);
            Assert.Contains(winner, proposals);
            Assert.Equal(winner == own, answer.StatusCode == HttpStatusCode.Created);
            Assert.Equal(winner, _told.GetOrAdd(key, winner));
        }

        private async Task<Held[]> InspectAsync(string key) =>
            [.. JsonNode.Parse(await Calls.Http.GetStringAsync($"{UrlOf(0, key)}/acceptors"))!["acceptors"]!.AsArray().Select(Held.Parse!)];

        private string UrlOf(int turn, string key) => $"{cluster.Host.UrlOf(_silos[turn % _silos.Length])}/api/registers/{key}";
    }

    private sealed record Proposal(Guid Id, string Value)
    {
        public static async Task<Proposal> ReadAsync(HttpResponseMessage answer) =>
            new(Guid.Parse(answer.Headers.ETag!.Tag.Trim('"')), await answer.Content.ReadAsStringAsync());
    }

    /// <summary>What an acceptor holds: a promise, or, once it knows it, what was chosen.</summary>
    private sealed record Held(bool Answered, (long Round, string Node, long Incarnation, long Sequence) Promised, Guid? Chosen)
    {
        public static Held Parse(JsonNode acceptor) =>
            new(
                (bool)acceptor["answered"]!,
                acceptor["promised"] is { } ballot
                && ((string?)ballot["proposer"])?.Split('/', '.') is [var node, var incarnation, var sequence]
                    ? ((long)ballot["round"]!, node, long.Parse(incarnation), long.Parse(sequence))
                    : default,
                (Guid?)acceptor["chosen"]
            );

        /// <summary>Whether this may follow. That something was chosen is a hint, and may be lost; a promise may not.</summary>
        public bool Keeps(Held earlier) =>
            !earlier.Answered
            || (Chosen, earlier.Chosen) switch
            {
                ({ } now, { } then) => now == then,
                (null, null) => Promised.CompareTo(earlier.Promised) >= 0,
                _ => true,
            };
    }
}
