using System.Text.RegularExpressions;

namespace Actors.Acceptance;

public sealed class CoverageTests
{
    [Fact]
    public void Each_feature_of_the_manual_has_a_check_of_its_name() =>
        Assert.Equal(
            File.ReadLines(Path.Combine(AppContext.BaseDirectory, "orleans.md"))
                .SkipWhile(line => !line.StartsWith("| feature |", StringComparison.Ordinal))
                .TakeWhile(line => line.StartsWith('|'))
                .Skip(2)
                .Select(row => Regex.Replace(row.Split('|')[1], @"[\[\]]|\(.*?\)", "").Trim())
                .Order(),
            CheckAttribute.All.Where(check => check.Value.DeclaringType == typeof(FeatureChecks)).Select(check => check.Key).Order()
        );
}
