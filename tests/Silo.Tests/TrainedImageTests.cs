namespace Actors.Silo.Tests;

/// <summary>Without the image of <c>tests/train</c>, all other tests would pass, and only take longer.</summary>
[Collection(SharedSiloCollection.Name)]
public sealed class TrainedImageTests(SharedSilo silo)
{
    [Fact(Explicit = true)]
    public void A_precompiled_silo_loads_the_image_of_its_build()
    {
        Assert.SkipUnless(Environment.GetEnvironmentVariable("CI") is not null, "Outside CI, the image may be of an earlier build.");
        Assert.Contains("/trained/all.dll", File.ReadAllText($"/proc/{silo.Process.Id}/maps"), StringComparison.Ordinal);
    }
}
