using System.Reflection;
using Actors.ClusterClient.Orleans10;
using Actors.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Tests;

/// <summary>What Actors looks up in Orleans by name.</summary>
public sealed class OrleansCheckTests
{
    private static readonly Reliance[] All = [.. typeof(Reliances).GetProperties().SelectMany(list => (Reliance[])list.GetValue(null)!)];

    [Fact]
    public async Task The_Orleans_that_is_named_has_all_of_it()
    {
        Assert.Empty(All.SelectMany(reliance => reliance.MissingIn(Assembly.Load(reliance.Assembly))));
        var version = typeof(Silo).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()!.InformationalVersion;
        Assert.StartsWith(OrleansCheck.Tested, version, StringComparison.Ordinal);
        var check = new OrleansCheck(All, new LogLines().CreateLogger<OrleansCheck>());
        Assert.Empty(await check.FindProblemsAsync(TestContext.Current.CancellationToken));
    }

    [Fact]
    public async Task An_untested_version_starts_with_one_notice()
    {
        var (log, other) = (new LogLines(), Needs("System.Linq.Enumerable", guardsData: true) with { Assembly = "System.Linq" });
        var check = new OrleansCheck([other, other with { Part = "Second" }], log.CreateLogger<OrleansCheck>());

        check.ValidateConfiguration();

        var notice = Assert.Single(await check.FindProblemsAsync(TestContext.Current.CancellationToken));
        Assert.Equal(("orleans-untested", true), (notice.Kind, ProblemNames.IsNotice(notice.Kind)));
        Assert.Contains($"not tested with Orleans {Environment.Version}", Assert.Single(log.All).Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Orleans.Runtime.Renamed Lookup", "Orleans.Runtime.Renamed")]
    [InlineData("Orleans.Runtime.Silo SiloAddress Silo", "Orleans.Runtime.Silo.Silo")]
    [InlineData("Orleans.Runtime.Silo StopAsync(CancellationToken) StopAsync(Guid", "Orleans.Runtime.Silo.StopAsync(Guid")]
    [InlineData("Orleans.Runtime.Silo PrimarySiloName=Primary PrimarySiloName=First", "Orleans.Runtime.Silo.PrimarySiloName=First")]
    [InlineData("Orleans.Runtime.Silo PrimarySiloName=Prim", "Orleans.Runtime.Silo.PrimarySiloName=Prim")]
    public void A_type_a_member_a_parameter_or_a_value_that_has_changed_is_found(string need, string missing) =>
        Assert.Equal([missing], Needs(need, guardsData: false).MissingIn(typeof(Silo).Assembly));

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_change_that_endangers_data_refuses_the_start()
    {
        var refusal = await Assert.ThrowsAnyAsync<Exception>(() =>
            TestClusters.DeployAsync(silo => silo.Services.AddSingleton(Needs("Orleans.Renamed", guardsData: true)), silos: 1)
        );
        Assert.Matches(
            $"Orleans.Runtime 10.* lacks Orleans.Renamed, so harm is done. Use Orleans {OrleansCheck.Tested}",
            refusal.GetBaseException().Message
        );
    }

    [Fact]
    public async Task Any_other_change_is_a_warning_and_a_problem_unless_the_application_lacks_the_package()
    {
        var (log, services) = (new LogLines(), new ServiceCollection());
        OrleansCheck.Add(services, [Needs("Orleans.Renamed", guardsData: false)]);
        OrleansCheck.Add(services, [Needs("Orleans.Renamed", guardsData: true) with { Assembly = "Orleans.Absent" }]);
        await using var provider = services.AddLogging(logging => logging.AddProvider(log)).BuildServiceProvider();

        Assert.Single(provider.GetServices<IConfigurationValidator>()).ValidateConfiguration();

        var source = Assert.Single(provider.GetServices<IProblemSource>());
        var problem = Assert.Single(await source.FindProblemsAsync(TestContext.Current.CancellationToken));
        Assert.Equal((ProblemNames.OrleansChanged, "Part"), (problem.Kind, problem.Subject));
        Assert.Equal($"{problem.Detail} {problem.Remedy}", Assert.Single(log.All).Text);
    }

    private static Reliance Needs(string need, bool guardsData) =>
        new("Part", guardsData, "harm is done", typeof(Silo).Assembly.GetName().Name!, need);
}
