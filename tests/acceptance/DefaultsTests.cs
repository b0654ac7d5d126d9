namespace Actors.Acceptance;

public sealed class DefaultsTests
{
    /// <summary>All hosts inherit the environment of this process.</summary>
    [Fact]
    public void No_variable_tunes_the_runtime_of_the_hosts() =>
        Assert.All(Environment.GetEnvironmentVariables().Keys.Cast<string>(), name =>
            Assert.DoesNotMatch("(?i)^(DOTNET|COMPlus)_(GC|Tiered|TC_|JIT|ReadyToRun|EnableWriteXor|ThreadPool|STARTUP_HOOKS)", name)
        );
}
