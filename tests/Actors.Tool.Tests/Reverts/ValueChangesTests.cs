using System.Text;
using Actors.Operations;

namespace Actors.Tool.Tests;

public sealed class ValueChangesTests
{
    [Theory]
    [InlineData("""{"a":{"b":[{"c":1}]},"d":2}""", """{"a":{"b":[{"c":3}]},"e":null}""", "a.b[0].c: 1 -> 3|d: 2 -> (none)|and 1 more")]
    [InlineData("[1,2,3,4]", "[1,3,4]", "[1]: 2 -> (none)")]
    [InlineData("9007199254740992", "9007199254740993", "9007199254740992 -> 9007199254740993")]
    [InlineData("""{"a":1,"a":2}""", """{ "a":2 }""", "only the spelling of the JSON differs")]
    [InlineData("\0ab", "\0ac", "3 bytes -> 3 bytes, different from byte 2")]
    [InlineData("", "", "written again with the same value")]
    public void A_difference_is_told_where_it_is(string before, string after, string lines) =>
        Assert.Equal(lines.Split('|'), ValueChanges.Of(Encoding.UTF8.GetBytes(before), Encoding.UTF8.GetBytes(after), max: 2));
}
