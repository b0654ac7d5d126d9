using Actors.Operations;

namespace Actors.Tool.Tests;

/// <summary>A key must find all grains of its customer, and none of another.</summary>
public sealed class ErasedGrainsTests
{
    private const string Plain = "0f8fad5bd9cb469fa16570867728950e",
        Hyphens = "0f8fad5b-d9cb-469f-a165-70867728950e";

    private static readonly GrainClass[] Classes =
    [
        new("cart", GrainKeyKind.Number, []),
        new("profile", GrainKeyKind.Text, []),
        new("session", GrainKeyKind.Guid, []),
        new("Sales/Quote", GrainKeyKind.Text, []),
        new("box`1", GrainKeyKind.Text, []),
    ];

    [Theory]
    [InlineData("ada", "profile/ada", true)]
    [InlineData("ada", "gone/ada", true)]
    [InlineData("ada", "Sales/Quote/ada", true)]
    [InlineData("ada", "box`1[[a/b]]/ada", true)]
    [InlineData("ada", "profile/adam", false)]
    [InlineData("ada", "profile/eu/ada", false)]
    [InlineData("ADA", "cart/ADA", false)]
    [InlineData("ADA", "gone/ADA", null)]
    [InlineData("eu/ada", "profile/eu/ada", true)]
    [InlineData("42", "cart/2A", true)]
    [InlineData("42", "cart/42", false)]
    [InlineData("42", "profile/42", true)]
    [InlineData("42", "profile/2A", false)]
    [InlineData("42", "gone/42", null)]
    [InlineData("42", "gone/2A", null)]
    [InlineData("7", "gone/7", true)]
    [InlineData(Hyphens, "session/" + Plain, true)]
    [InlineData(Plain, "profile/" + Hyphens, true)]
    public void A_key_means_a_grain_as_its_class_writes_keys(string key, string grain, bool? isMeant) =>
        Assert.Equal(isMeant, Of(key).Has(grain));

    [Fact]
    public void A_key_is_tried_in_each_class_that_can_have_it()
    {
        Assert.Equal(["profile/ada", "Sales/Quote/ada"], Of("ada").Possible);
        Assert.Equal(["cart/2A", "profile/42", "Sales/Quote/42"], Of("42").Possible);
        Assert.Equal(["42"], Of("ada").Only([]).StreamKeysOf(["cart/2A"]));
    }

    private static ErasedGrains Of(string key) => new(new HashSet<string>(), new([new(KeyReach.Key, key)]), new HashSet<string>(), Classes);
}
