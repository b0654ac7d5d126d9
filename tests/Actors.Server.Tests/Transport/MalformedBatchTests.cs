using System.Globalization;
using System.Net;
using System.Text.Json;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Server.Backups;
using Actors.Server.Transport;
using static Actors.Testing.Malformed;

namespace Actors.Server.Tests;

/// <summary>Requests made of what is special somewhere, to the cluster transport of a running node: whatever comes, the node knows why it
/// refuses, and goes on. <c>tests/fuzz/http</c> sends more.</summary>
public sealed class MalformedBatchTests
{
    private const int AtOnce = 8,
        Parts = 4,
        MayGrowMiB = 64;

    private static readonly int s_requests = Malformed.Requests(2_000);

    /// <summary>How .NET reports what only a mistake in the code causes.</summary>
    private static readonly string[] s_faults =
    [
        "Object reference",
        "Index was",
        "Unable to cast",
        "The given key",
        "Arithmetic operation",
        "Value cannot be null",
        "Stack",
    ];

    private static readonly string[] s_paths =
    [
        Wire.Acceptors,
        Wire.Acceptors,
        Wire.Acceptors,
        Wire.Alive,
        Wire.Configuration,
        Wire.Page,
        Wire.Hold,
        Wire.Release,
        Wire.FrozenPage,
        Wire.EndBackup,
        Wire.Compact,
        Wire.FindRestore,
        Wire.BeginRestore,
        Wire.RestorePage,
        Wire.VerifyRestored,
        Wire.EndRestore,
        Wire.OpenRestored,
        Wire.Describe,
        Wire.Greet,
        Wire.FindGateways,
        "",
        "v1",
        "v2/acceptors",
        "v1/acceptors/",
        "V1/ACCEPTORS",
        "v1/%00",
    ];

    private static readonly string[] s_queries =
    [
        "",
        "?cluster=test",
        "?cluster=test&silo=guest",
        "?cluster=test&silo=n1",
        "?cluster=test&silo=",
        "?cluster=test&cluster=test",
        "?node=n2&start=1&boot=6f1b1f0e-4f3a-4c55-9f0e-3a1d2c4b5a69",
        "?node=n2@-1&start=9223372036854775807&boot=00000000-0000-0000-0000-000000000000",
        "?node=@&start=-1",
        "?%",
    ];

    private int _answered;

    [Fact(Timeout = 3_600_000)]
    public async Task Whatever_comes_is_answered_and_the_node_goes_on()
    {
        // A batch of an unknown epoch waits for half of that.
        await using var nodes = new BareNodes { MessageTimeout = TimeSpan.FromSeconds(1) };
        await nodes.StartAllAsync();
        using var http = new HttpClient();
        var bodies = Bodies(nodes);
        // Beside other tests, the memory of the process says nothing, and a collection stops them all.
        var (memory, isAlone) = (new List<long>(), s_requests > 10_000);
        for (var part = 0; part < Parts; part++)
        {
            await Parallel.ForAsync(
                part * s_requests / Parts,
                (part + 1) * s_requests / Parts,
                new ParallelOptions { MaxDegreeOfParallelism = AtOnce, CancellationToken = TestContext.Current.CancellationToken },
                async (i, _) => await AskAsync(http, nodes, bodies, i)
            );
            memory.Add(GC.GetTotalMemory(forceFullCollection: isAlone) >> 20);
        }
        var figures = string.Join(", ", memory.Select(mib => $"{mib} MiB"));
        TestContext.Current.TestOutputHelper!.WriteLine(
            $"{_answered} of {s_requests} requests of seed {Malformed.Seed} were answered; memory after each quarter: {figures}"
        );
        Assert.InRange(_answered, s_requests / 2, s_requests);
        if (isAlone)
            Assert.True(memory[^1] - memory[0] < MayGrowMiB, figures);
        using var described = await http.SendAsync(Request(nodes, HttpMethod.Get, Wire.Describe));
        Assert.Equal(HttpStatusCode.OK, described.StatusCode);
    }

    private async Task AskAsync(HttpClient http, BareNodes nodes, byte[][] bodies, int i)
    {
        var random = new Random(Malformed.Seed + i);
        var isPost = random.Next(5) > 0;
        var target = One(random, s_paths) + One(random, s_queries);
        using var request = Request(nodes, isPost ? HttpMethod.Post : HttpMethod.Get, target);
        request.Headers.Add(Wire.NodeHeader, One(random, "n1", "n1", "n1", "n1", "n2", "", "n1@1", null));
        var fingerprint = nodes["n1"].Identity.Fingerprint;
        request.Headers.Add(Wire.IdentityHeader, One(random, fingerprint, fingerprint, fingerprint, fingerprint, "", "@", "x@1", null));
        if (isPost)
            request.Content = new ByteArrayContent(Malformed.Edited(random, One(random, bodies)));
        using var answer = await SendAsync(http, request);
        if (answer is null)
            return;
        Interlocked.Increment(ref _answered);
        if (answer.StatusCode < HttpStatusCode.InternalServerError)
            return;
        var reason = await answer.Content.ReadAsStringAsync();
        Assert.True(
            answer.StatusCode == HttpStatusCode.ServiceUnavailable
                && !s_faults.Any(fault => reason.Contains(fault, StringComparison.Ordinal)),
            string.Create(
                CultureInfo.InvariantCulture,
                $"{i} of seed {Malformed.Seed}: {request.Method} {target}: {answer.StatusCode} {reason}"
            )
        );
    }

    /// <returns>Null if Kestrel refuses it, or ends a connection on which it has refused too much.</returns>
    private static async Task<HttpResponseMessage?> SendAsync(HttpClient http, HttpRequestMessage request)
    {
        try
        {
            return await http.SendAsync(request);
        }
        catch (HttpRequestException)
        {
            return null;
        }
    }

    private static HttpRequestMessage Request(BareNodes nodes, HttpMethod method, string target) =>
        new(method, $"http://{nodes.AddressOf("n1")}/{target}")
        {
            Version = HttpVersion.Version20,
            VersionPolicy = HttpVersionPolicy.RequestVersionExact,
        };

    /// <summary>What each endpoint takes, and some JSON that none does.</summary>
    private static byte[][] Bodies(BareNodes nodes)
    {
        var (key, proposal) = (new RegisterKey("a"), new Proposal(ProposalId.New(), new RegisterValue("x"u8.ToArray(), "")));
        var ballot = new Ballot(1, new ProposerId("n2", 1, 1));
        AcceptorMessage[] messages = [new Prepare(ballot), new Accept(ballot, proposal), new Read()];
        var batch = new AcceptorRequest("n2", default, [], [.. messages.Select(message => new RegisterMessage(key, message))])
        {
            Epoch = 1,
        };
        var id = Guid.NewGuid();
        return
        [
            [],
            "null"u8.ToArray(),
            "{}"u8.ToArray(),
            "[]"u8.ToArray(),
            "{\"a\":"u8.ToArray(),
            BatchCodec.Encode(batch, nodes["n1"].Registers.Layout),
            BatchCodec.Encode(batch, nodes["n1"].Registers.Layout),
            RestoreNode.Encode(id, []),
            JsonSerializer.SerializeToUtf8Bytes(id, WireJson.Default.Guid),
            JsonSerializer.SerializeToUtf8Bytes(new PageRequest(StoreIds.Clustering, 1, null), WireJson.Default.PageRequest),
            JsonSerializer.SerializeToUtf8Bytes(new HoldRequest(id, 1, 10), WireJson.Default.HoldRequest),
            JsonSerializer.SerializeToUtf8Bytes(new FrozenPageRequest(id, "a"), WireJson.Default.FrozenPageRequest),
        ];
    }
}
