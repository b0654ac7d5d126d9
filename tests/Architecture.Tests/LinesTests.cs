namespace Architecture.Tests;

public sealed class LinesTests
{
    /// <summary>The formatter breaks code at this width, but no string, comment or raw string.</summary>
    private const int Width = 140;

    [Fact]
    public void No_line_of_code_is_longer_than_the_formatter_makes_them()
    {
        var tooLong =
            from file in Repository.Files("*.cs").Concat(Repository.Files("*.razor"))
            from line in File.ReadLines(file).Index()
            where line.Item.Length > Width
            select $"{Path.GetRelativePath(Repository.Root, file)}:{line.Index + 1}";
        Assert.Empty(tooLong);
    }
}
