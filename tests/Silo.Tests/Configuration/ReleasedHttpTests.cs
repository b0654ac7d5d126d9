using System.Reflection;
using Actors.Node.Http;
using Actors.Server.Http;
using Actors.Silo.Configuration;
using Actors.Silo.Http.Problems;
using Microsoft.Extensions.Configuration;

namespace Actors.Silo.Tests;

/// <summary>Scripts, settings and callers of the release go on with this build.</summary>
public sealed class ReleasedHttpTests(MemoryServer server) : IClassFixture<MemoryServer>
{
    [Fact]
    public void Arguments_and_settings_stay()
    {
        var settings = new AskedSettings();
        _ = SiloSettings.From(new ConfigurationBuilder().Add(settings).Build());
        Released.Require(
            "silo-settings.txt",
            [.. CommandLineText.Of(new SiloCommand().Root), .. settings.Keys.Select(key => $"setting {key}")]
        );
    }

    [Fact]
    public async Task Calls_and_answers_stay()
    {
        using var document = await server.Client.GetAsync("/openapi/v1.json");
        var problems = new[] { typeof(ProblemTypes), typeof(NodeProblems), typeof(DemoProblems) }
            .SelectMany(types => types.GetFields(BindingFlags.Public | BindingFlags.Static))
            .Select(field => field.GetValue(null));
        Released.Require(
            "http-calls.txt",
            [.. new OpenApiText(await document.JsonAsync()).Lines(), .. problems.Select(type => $"problem {type}")]
        );
    }
}
