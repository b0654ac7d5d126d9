using System.Text;
using Actors.GrainState.Json;

namespace Actors.GrainState.Tests;

public sealed class PlainJsonTests(StateReleases releases) : IClassFixture<StateReleases>
{
    [Theory]
    [InlineData("[{'$id':'0','a':1.50},{'$ref':'0'}]", "[{'a':1.50},{'a':1.50}]")]
    [InlineData("[{'$ref':'1'},{'$id':'1','$values':[2]}]", "[[2],[2]]")]
    [InlineData("{'$id':'0','a':[{'$id':'1','up':{'$ref':'0'}}]}", "{'a':[{'up':{'$cycle':3}}]}")]
    [InlineData(
        "{'$id':'0','$type':'Shop.Box`1[[Shop.Card, Shop]], Shop','$default:a':null}",
        "{'$type':'Shop.Box`1[Shop.Card]','a':null}"
    )]
    [InlineData("{'$id':'0','$values':[1],'$id':'7'}", "{'$values':[1],'$id':'7'}")]
    [InlineData("{'$id':'urn:a','b':{'$ref':'urn:a'},'c':{'$type':'x','$value':1}}", null)]
    [InlineData("{'$type':'System.Text.Json','$value':{'$id':'1'}}", "{'$id':'1'}")]
    [InlineData("{'committedState':{'$id':'1','a':1},'metadata':{},'pendingStates':[{'state':{'a':2}}]}", "{'a':1}")]
    [InlineData(@"{'CommittedState':'\ud800','\ud800':1}", null)]
    public void Metadata_leaves_and_data_stays(string stored, string? plain) => Assert.Equal(plain ?? stored, PlainOf(BytesOf(stored)));

    [Fact]
    public void Collections_and_scalars_lose_their_classes_in_each_release()
    {
        List<object> state = [new[] { 1 }, new SortedDictionary<string, int> { ["a"] = 2 }, 3, TimeSpan.Zero, new byte[] { 0 }];
        Assert.All([releases.Writer, releases.Of03, releases.Of04], release =>
            Assert.Equal("[[1],{'a':2},3,'00:00:00','AA==']", PlainOf(release.Serialize(state)))
        );
        Assert.Equal("{'a':2}", PlainOf(releases.Of03.Serialize(new Stock { ["a"] = 2 })));
    }

    [Fact]
    public void A_computed_zero_or_false_is_there_for_queries() =>
        Assert.Equal("{'Lines':[],'Total':0,'IsDue':false}", PlainOf(releases.Writer.Serialize(new Bill([]))));

    [Theory]
    [InlineData(60, 2)]
    [InlineData(5000, 1)]
    public void Beyond_the_limits_only_the_first_reference_of_a_chain_is_resolved(int length, int width)
    {
        List<Link> links = [new([])];
        while (links.Count < length)
            links.Add(new([.. Enumerable.Repeat(links[^1], width)]));
        var plain = PlainOf(releases.Writer.Serialize(links));
        Assert.Contains(",{'To':[{'To':[{'$omitted':true}", plain);
        Assert.InRange(plain.Length, 0, 200 * length);
    }

    [Theory]
    [InlineData("{'$id':'0','Stock':{'a':2,'$id':'1'}}", "reordered")]
    [InlineData("[{'$id':'0','Name':'a','$type':'Shop.Card, Shop'}]", "reordered")]
    [InlineData("{'a':{'$cycle':1}}", "plain form")]
    [InlineData("{'Sum':1}", "transactional")]
    public void JSON_that_a_grain_would_misread_is_recognized(string json, string problem) =>
        Assert.Contains(problem, EditedJson.ProblemOf(BytesOf(json), isTransactional: problem == "transactional"));

    private static byte[] BytesOf(string json) => Encoding.UTF8.GetBytes(json.Replace('\'', '"'));

    private static string PlainOf(ReadOnlyMemory<byte> stored) => Encoding.UTF8.GetString(PlainJson.Of(stored)!).Replace('"', '\'');

    private sealed class Stock : Dictionary<string, int>;

    private sealed record Bill(List<int> Lines)
    {
        public int Total => Lines.Sum();

        public bool IsDue => Total > 0;
    }

    private sealed record Link(List<Link> To);
}
