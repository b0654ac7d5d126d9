using System.Net;

namespace Actors.Silo.Tests;

/// <summary>Acceptors, the status, changes of the nodes and backups.</summary>
public abstract class ClusterContract(Door door) : Contract(door)
{
    [Fact]
    public async Task Nobody_has_promised_anything_for_a_register_that_nobody_asked_for()
    {
        var key = $"{Answers.NewKey()}/and more";
        var view = await Client.AcceptorsAsync(key);
        Assert.Equal(key, view.GetProperty("key").GetString());
        Assert.Equal(
            ["n1", "n2", "n3"],
            view.GetProperty("acceptors").EnumerateArray().Select(acceptor => acceptor.GetProperty("node").GetString()!)
        );
        foreach (var acceptor in view.GetProperty("acceptors").EnumerateArray())
        {
            Assert.Equal(0, acceptor.GetProperty("promised").GetProperty("round").GetInt64());
            Assert.Equal("Null", $"{acceptor.GetProperty("accepted").ValueKind}");
            Assert.Equal("Null", $"{acceptor.GetProperty("chosen").ValueKind}");
        }
    }

    [Fact]
    public async Task A_quorum_holds_what_was_decided()
    {
        var (key, id) = (Answers.NewKey(), Guid.NewGuid());
        (await Client.PutAsync(key, "value", id)).Dispose();
        var holders = (await Client.AcceptorsAsync(key))
            .GetProperty("acceptors")
            .EnumerateArray()
            .Count(acceptor =>
                (acceptor.GetProperty("chosen") is { ValueKind: System.Text.Json.JsonValueKind.String } chosen && chosen.GetGuid() == id)
                || (
                    acceptor.GetProperty("accepted") is { ValueKind: System.Text.Json.JsonValueKind.Object } pair
                    && pair.GetProperty("proposal").GetGuid() == id
                )
            );
        Assert.InRange(holders, 2, 3);
    }

    [Fact]
    public async Task The_view_is_read_only()
    {
        Door.SkipAtOperatorPort("takes it for a key");
        using var answer = await Client.PutAsync($"{Answers.NewKey()}/acceptors", "value");
        await answer.RequireProblemAsync(HttpStatusCode.MethodNotAllowed, "method-not-allowed");
    }

    [Fact]
    public async Task The_status_has_all_nodes()
    {
        using var answer = await Client.GetAsync("/cluster");
        var nodes = (await answer.JsonAsync()).GetProperty("nodes").EnumerateArray();
        Assert.Equal(["n1", "n2", "n3"], nodes.Select(node => node.GetProperty("name").GetString()));
    }

    [Theory]
    [InlineData("n3", HttpStatusCode.Conflict, "not-replaceable", "n3 votes: its stores are not lost.")]
    [InlineData("n4", HttpStatusCode.NotFound, "node-not-found", "The nodes are n1, n2, n3.")]
    public async Task A_replacement_that_makes_no_sense_is_refused(string node, HttpStatusCode status, string type, string detail)
    {
        using var answer = await Client.PostAsync($"/cluster/replace/{node}", null);
        var problem = await answer.RequireProblemAsync(status, type);
        Assert.Equal(detail, problem.GetProperty("detail").GetString());
    }

    [Theory]
    [InlineData("n1=a,n2=a,n9=b", HttpStatusCode.Conflict, "not-changeable", "There is no node 'n9'.")]
    [InlineData("n1", HttpStatusCode.BadRequest, "malformed-request", "'n1' is not of the form node=zone")]
    public async Task Zones_that_make_no_sense_are_refused(string zones, HttpStatusCode status, string type, string detail)
    {
        using var answer = await Client.PostAsync($"/cluster/zones?zones={zones}", null);
        var problem = await answer.RequireProblemAsync(status, type);
        Assert.StartsWith(detail, problem.GetProperty("detail").GetString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_backup_is_read_part_by_part()
    {
        var id = "";
        await Eventually.IsAsync("a backup begins", async () =>
        {
            using var begun = await Client.PostAsync("/cluster/backups", null);
            id = begun.IsSuccessStatusCode ? (await begun.JsonAsync()).GetProperty("id").GetString() : null;
            return id is not null;
        });
        Assert.NotEmpty(await Client.GetByteArrayAsync($"/cluster/backups/{id}"));
        using var ended = await Client.PostAsync($"/cluster/backups/{id}/end", null);
        Assert.Equal(HttpStatusCode.OK, ended.StatusCode);
        using var unknown = await Client.GetAsync($"/cluster/backups/{Guid.NewGuid()}");
        await unknown.RequireProblemAsync(HttpStatusCode.NotFound, "not-found");
    }
}
