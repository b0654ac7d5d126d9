using System.IO.Compression;
using System.Text;
using Actors.Node.Configuration;
using Actors.Silo.Configuration;
using Microsoft.Extensions.Configuration;

namespace Actors.Silo.Tests;

[Collection(SharedSiloCollection.Name)]
public sealed class CommandLineTests(SharedSilo silo)
{
    [Fact]
    public async Task Help_names_every_option()
    {
        var (exitCode, output, errors) = await SiloProcess.RunAsync("--help");
        Assert.Equal((0, ""), (exitCode, errors));
        foreach (var option in new[] { "--data <DIR>", "--urls <URL>", "--acceptors <1|3|5>", "--cluster <LIST>" })
            Assert.Contains(option, output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_bad_argument_ends_the_process()
    {
        var (exitCode, _, errors) = await SiloProcess.RunAsync("--nonsense");
        Assert.Equal(2, exitCode);
        Assert.Contains("--nonsense", errors, StringComparison.Ordinal);
        Assert.DoesNotContain("   at ", errors, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("nonsense", "nonsense")]
    [InlineData("--data", "--data")]
    [InlineData("--acceptors 4", "'4'")]
    [InlineData("--acceptors 5 --cluster n1=127.0.0.1:1100,n2=127.0.0.1:1200,n3=127.0.0.1:1300", "5 acceptors")]
    [InlineData("--cluster n1", "name=host:port")]
    [InlineData("--cluster n1=h:70000,n2=h:1200,n3=h:1300", "70000")]
    [InlineData("--cluster n1=h:1100,n1=h:1200,n3=h:1300", "named twice")]
    [InlineData("--cluster n1=h:1100,n2=h:1102,n3=h:1300", "share a port")]
    [InlineData("--urls 127.0.0.1:80", "--urls")]
    [InlineData("--urls ftp://127.0.0.1", "--urls")]
    [InlineData("--urls http://+:8080", "--urls http://0.0.0.0:8080")]
    [InlineData("--urls http://127.0.0.1:5080;http://*:8081/", "--urls http://0.0.0.0:8081")]
    [InlineData("--urls https://example.org:8443", "--urls https://0.0.0.0:8443")]
    [InlineData("--urls http://loopback:8080", "--urls http://0.0.0.0:8080")]
    [InlineData("--urls http://me@127.0.0.1:8080", "not a valid URL")]
    public async Task A_bad_argument_is_named(string arguments, string named) =>
        Assert.Contains(named, await Refusal.OfAsync(arguments.Split(' ')), StringComparison.Ordinal);

    [Fact]
    public async Task Https_without_a_certificate_is_one_sentence()
    {
        using var data = new TempDirectory();
        var (exitCode, output, errors) = await SiloProcess.RunAsync(
            "--data",
            data.Path,
            "--urls",
            $"https://127.0.0.1:{FreePorts.One()}",
            "--cluster",
            FreePorts.Cluster(3)
        );
        Assert.Equal(2, exitCode);
        Assert.Contains("Kestrel__Certificates__Default__Path", errors, StringComparison.Ordinal);
        Assert.Single(errors.TrimEnd().Split('\n'));
        Assert.DoesNotContain("   at ", output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("{ \"Urls\": \"http://127.0.0.1:5080\"\n\"Users\": [] }", "Line 2, byte 1: this is not valid JSON")]
    [InlineData("""{ "Urls": "a", "urls": "b" }""", "duplicate key 'urls'")]
    [InlineData("[]", "must be an object")]
    public async Task A_mistake_in_the_file_of_settings_is_named(string json, string problem)
    {
        using var directory = new TempDirectory();
        var file = Path.Combine(directory.Path, "appsettings.json");
        await File.WriteAllTextAsync(file, json);
        var told = Assert.Throws<SettingsException>(() => SiloApplication.ReadFiles(directory.Path)).Message;
        Assert.Contains(file, told, StringComparison.Ordinal);
        Assert.Contains(problem, told, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("utf-8", false)]
    [InlineData("utf-8", true)]
    [InlineData("utf-16", true)]
    [InlineData("utf-16BE", true)]
    public void A_file_of_settings_is_read_as_it_was_saved_or_refused(string name, bool hasMark)
    {
        const string Json = "{\r\n\"Data\": \"/srv/Köln\" }";
        using var directory = new TempDirectory();
        var (file, encoding) = (Path.Combine(directory.Path, "appsettings.json"), Encoding.GetEncoding(name));
        var mark = hasMark ? encoding.GetPreamble() : [];
        File.WriteAllBytes(file, [.. mark, .. encoding.GetBytes(Json)]);
        using (var read = SiloApplication.ReadFiles(directory.Path).Configuration)
            Assert.Equal("/srv/Köln", read["Data"]);

        // In UTF-16, half a surrogate pair.
        byte[] unreadable = name == "utf-8" ? [0xF6] : [0xD8, 0xD8];
        var parts = Array.ConvertAll(Json.Split('ö'), encoding.GetBytes);
        File.WriteAllBytes(file, [.. mark, .. parts[0], .. unreadable, .. parts[1]]);
        var told = Assert.Throws<SettingsException>(() => SiloApplication.ReadFiles(directory.Path)).Message;
        Assert.StartsWith($"'{file}' is not UTF-8 in line 2", told, StringComparison.Ordinal);
    }

    [Fact]
    public void A_level_of_the_log_that_does_not_exist_is_named()
    {
        var settings = new ConfigurationBuilder().AddInMemoryCollection([new("Logging:LogLevel:Default", "Warn")]).Build();
        var told = Assert.Throws<SettingsException>(() => SiloSettings.From(settings)).Message;
        Assert.StartsWith("The setting Logging:LogLevel:Default must be one of Trace, Debug", told, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("URLS", "http://+:8080", "http://0.0.0.0:8080")]
    [InlineData("HTTP_PORTS", "8080", "http://0.0.0.0:8080")]
    [InlineData("HTTPS_PORTS", "8443;8444", "https://0.0.0.0:8443")]
    public void A_setting_of_the_framework_that_is_no_address_gets_a_hint(string key, string value, string hint)
    {
        var told = Refusal.Of(new(key, value), new(SiloSettings.ClusterKey, "n1=127.0.0.1:7100"));
        Assert.Contains(value, told, StringComparison.Ordinal);
        Assert.EndsWith($"Write --urls {hint} if you mean that, or the IP address.", told, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_build_whose_packages_are_another_users_says_what_to_do()
    {
        using var directory = new TempDirectory();
        var manifest = Path.Combine(directory.Path, "assets.json");
        await File.WriteAllTextAsync(
            manifest,
            """{"ContentRoots":["/nowhere/packages/"],"Root":{"Children":null,"Asset":null,"Patterns":null}}"""
        );
        var (exitCode, errors) = await RunAsync("ASPNETCORE_STATICWEBASSETS", manifest);
        Assert.Equal(1, exitCode);
        Assert.Contains(Path.GetFullPath("/nowhere/packages/"), errors, StringComparison.Ordinal);
        Assert.Contains("dotnet publish Silo", errors, StringComparison.Ordinal);
        Assert.Single(errors.Split('\n'));
    }

    [Fact]
    public async Task A_port_in_use_is_named()
    {
        using var data = new TempDirectory();
        using var listener = new System.Net.Sockets.TcpListener(System.Net.IPAddress.Loopback, 0);
        listener.Start();
        var port = ((System.Net.IPEndPoint)listener.LocalEndpoint).Port;
        var cluster = FreePorts.Cluster(3);
        await RequireRefusalAsync(
            $"127.0.0.1:{port}",
            "--data",
            data.Path,
            "--urls",
            $"http://127.0.0.1:{FreePorts.One()}",
            "--cluster",
            $"n9=127.0.0.1:{port},{cluster}"
        );
    }

    [Fact]
    public async Task A_second_process_on_the_same_data_is_refused() =>
        await RequireRefusalAsync(
            "is in use",
            "--data",
            silo.Data,
            "--urls",
            $"http://127.0.0.1:{FreePorts.One()}",
            "--cluster",
            FreePorts.Cluster(3)
        );

    [Fact]
    public async Task A_second_process_on_the_same_address_is_refused()
    {
        using var data = new TempDirectory();
        await RequireRefusalAsync(silo.Process.Url, "--data", data.Path, "--urls", silo.Process.Url, "--cluster", FreePorts.Cluster(3));
    }

    [Fact]
    public async Task Data_of_another_cluster_is_refused_and_it_says_what_to_do()
    {
        using var data = new TempDirectory();
        await ZipFile.ExtractToDirectoryAsync(Path.Combine(AppContext.BaseDirectory, "Golden", "stores-0.3.zip"), data.Path);
        var errors = await RequireRefusalAsync(
            "only here: n4",
            "--data",
            data.Path,
            "--urls",
            $"http://127.0.0.1:{FreePorts.One()}",
            "--cluster",
            FreePorts.Cluster(4)
        );
        Assert.Contains("stop all its nodes and delete the stores of every one of them", errors, StringComparison.Ordinal);
    }

    private static async Task<(int ExitCode, string Errors)> RunAsync(string variable, string value, params string[] arguments)
    {
        var start = Programs.Dotnet(SiloProcess.Program, arguments);
        start.Environment[variable] = value;
        var (exitCode, errors) = await Programs.RunSilentAsync(start);
        return (exitCode, errors.TrimEnd());
    }

    /// <returns>What it said.</returns>
    private static async Task<string> RequireRefusalAsync(string because, params string[] arguments)
    {
        var (exitCode, output, errors) = await SiloProcess.RunAsync(arguments);
        Assert.Equal(1, exitCode);
        Assert.Contains(because, errors, StringComparison.Ordinal);
        Assert.Single(errors.TrimEnd().Split('\n'));
        Assert.DoesNotContain("   at ", output, StringComparison.Ordinal);
        return errors;
    }
}
