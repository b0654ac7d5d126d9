using Actors.Node.Configuration;
using Actors.Node.Http;
using Actors.Silo.Configuration;
using Actors.Silo.Http.Login;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace Actors.Silo.Tests;

/// <summary>The file that lists the callers, and the settings around it.</summary>
public sealed class CallerFileTests : IDisposable
{
    private const string Ada = """[{ "name": "ada", "role": "reader" }]""";

    private readonly TempDirectory _data = new();
    private readonly FakeTimeProvider _time = new();

    private string Path => System.IO.Path.Combine(_data.Path, "callers.json");

    [Fact]
    public void A_changed_file_counts_and_a_wrong_one_does_not()
    {
        var callers = Open(Ada);
        Assert.Equal(CallerRole.Reader, Changed(Ada)!.Role);
        Assert.Equal(CallerRole.Operator, Changed(Ada.Replace("reader", "operator", StringComparison.Ordinal))!.Role);
        Assert.Equal(CallerRole.Operator, Changed("[{")!.Role);
        Assert.Null(Changed("[]"));

        Caller? Changed(string text)
        {
            File.WriteAllText(Path, text);
            _time.Advance(TimeSpan.FromSeconds(6));
            return callers.Find("ada");
        }
    }

    [Theory]
    [InlineData("", "Line 1, byte 1: this is not valid JSON")]
    [InlineData("{}", "Line 1: the JSON must be a list")]
    [InlineData("null", "[0] must be an object")]
    [InlineData("[null]", "[0] must be an object")]
    [InlineData(
        """[{ "name": "ada" }]""",
        "[0] must be an object in {}. Its fields are name, role, sha256, prefixes. Required: name, role."
    )]
    [InlineData("[{ \"name\": \"ada\",\n\"role\": \"king\" }]", "Line 2: [0].role must be one of reader, writer, operator.")]
    [InlineData("""[{ "name": "ada", "role": 2 }]""", "[0].role must be one of reader, writer, operator.")]
    [InlineData("""[{ "name": 7, "role": "reader" }]""", "[0].name must be a text")]
    [InlineData("""[{ "name": "ada", "name": "bob", "role": "reader" }]""", "[0].name occurs twice")]
    [InlineData("[{ “name”: “ada” }]", "Line 1, byte 4: this is not valid JSON")]
    [InlineData(
        """[{ "name": "ada", "role": "reader", "prefix": "a" }]""",
        "[0].prefix is unknown. Its fields are name, role, sha256, prefixes"
    )]
    [InlineData("""[{ "name": "ada", "role": "reader", "prefixes": ["a"] }]""", "these are for writers")]
    [InlineData("""[{ "name": "ada", "role": "writer", "prefixes": [] }]""", "Leave prefixes out")]
    [InlineData("""[{ "name": "ada", "role": "reader" }, { "name": "ada", "role": "writer" }]""", "of another caller")]
    public void What_is_wrong_is_said(string text, string problem)
    {
        File.WriteAllText(Path, text);
        var told = CallerFile.ProblemOf(Path, byKey: false)!;
        Assert.Contains(problem, told, StringComparison.Ordinal);
        Assert.DoesNotContain("System.", told, StringComparison.Ordinal);
        Assert.DoesNotContain("Actors.", told, StringComparison.Ordinal);
    }

    [Fact]
    public void A_caller_with_a_key_needs_its_hash()
    {
        File.WriteAllText(Path, Ada);
        Assert.Contains("needs sha256", CallerFile.ProblemOf(Path, byKey: true), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("certificates", null, "--tls-ca")]
    [InlineData("keys", null, "needs --callers")]
    [InlineData("keys", "/no/such/file", "cannot be used")]
    [InlineData("jwt", null, "Authentication:Schemes:Bearer")]
    [InlineData("none", "callers.json", "--callers is for")]
    [InlineData("2", null, "--auth must be")]
    public void Half_a_login_is_no_setting(string kind, string? callers, string problem)
    {
        var configuration = new ConfigurationBuilder()
            .AddInMemoryCollection([new(LoginSettings.KindKey, kind), new(LoginSettings.CallersKey, callers)])
            .Build();
        Assert.Contains(
            problem,
            Assert.Throws<SettingsException>(() => SiloSettings.From(configuration)).Message,
            StringComparison.Ordinal
        );
    }

    public void Dispose() => _data.Dispose();

    private CallerFile Open(string text)
    {
        File.WriteAllText(Path, text);
        return new CallerFile(Path, byKey: false, _time, NullLogger<CallerFile>.Instance);
    }
}
