using System.Xml.Linq;

namespace Architecture.Tests;

/// <summary>The rooms of docs/contributing/code.md: which project may reference which. An arrow that is not listed is a defect.</summary>
public sealed class RoomsTests
{
    private static readonly Dictionary<string, string[]> Allowed = new()
    {
        ["Actors.Protocol"] = [],
        ["Actors.Runtime"] = ["Actors.Protocol"],
        ["Actors.Storage.RocksDb"] = ["Actors.Protocol"],
        ["Actors.Abstractions"] = ["Actors.Protocol"],
        ["Actors.Log"] = ["Actors.Abstractions", "Actors.Protocol"],
        ["Actors.GrainState"] = ["Actors.Log"],
        ["Actors.DistributedLock"] = ["Actors.Log"],
        ["Actors.Journaling"] = ["Actors.Abstractions", "Actors.Log"],
        ["Actors.ClusterClient"] = ["Actors.Abstractions", "Actors.Runtime"],
        ["Actors.Tool"] = ["Actors.Abstractions", "Actors.ClusterClient", "Actors.Log", "Actors.Operations"],
        ["Actors.Operations"] = ["Actors.GrainState", "Actors.Log", "Actors.Protocol", "Actors.Storage.RocksDb"],
        ["Actors.Server"] =
        [
            "Actors.Abstractions",
            "Actors.ClusterClient",
            "Actors.GrainState",
            "Actors.Log",
            "Actors.Operations",
            "Actors.Runtime",
            "Actors.Storage.RocksDb",
        ],
        ["Actors.AspNetCore"] = ["Actors.Server"],
        ["Actors.Dashboard"] = ["Actors.Server"],
        ["Actors.Node"] = ["Actors.AspNetCore", "Actors.Dashboard", "Actors.Server"],
        ["Actors.Scheduling"] = ["Actors.Log", "Actors.Server"],
        ["Actors.Feeds.PostgreSql"] = ["Actors.Server"],
        ["Actors.Streaming"] = ["Actors.Log", "Actors.Server"],
        ["Actors.Aspire.Hosting"] = [],
        ["Actors.Testing"] = ["Actors.Abstractions", "Actors.Protocol"],
        ["Actors.TestingHost"] = ["Actors.Server", "Actors.Testing"],
        ["Actors.Schedules"] = ["Actors.Protocol"],
        ["Actors.Simulation"] = ["Actors.GrainState", "Actors.Log", "Actors.Protocol", "Actors.Schedules", "Actors.Testing"],
        ["Actors.Torture"] = ["Actors.Log", "Actors.Testing", "Actors.Tool"],
        ["Actors.Demo"] = ["Actors.Abstractions", "Actors.Log"],
        ["Actors.Explorer"] = ["Actors.Protocol", "Actors.Schedules"],
        ["Actors.Pages"] = ["Actors.Dashboard", "Actors.Demo", "Actors.Explorer", "Actors.Server"],
        ["Actors.Rungs"] = ["Actors.Abstractions", "Actors.Server"],
        // The samples reference packages.
        ["Bank"] = [],
        ["Carts"] = [],
        ["Counter"] = [],
        ["NightlyJob"] = [],
        ["Orders"] = [],
        ["Orders.Tests"] = ["Orders"],
        ["Seats.Tests"] = [],
        ["Silo"] =
        [
            "Actors.Abstractions",
            "Actors.AspNetCore",
            "Actors.Demo",
            "Actors.Log",
            "Actors.Node",
            "Actors.Pages",
            "Actors.Rungs",
            "Actors.Server",
        ],
        ["Client"] =
        [
            "Actors.Abstractions",
            "Actors.ClusterClient",
            "Actors.Demo",
            "Actors.Log",
            "Actors.Operations",
            "Actors.Testing",
            "Actors.Tool",
            "Actors.Torture",
        ],
        // Silo, Client and the other projects of the bench are started as processes, never called.
        ["Actors.Bench"] =
        [
            "Actors.Abstractions",
            "Actors.Bench.DotNext",
            "Actors.Bench.OneSilo",
            "Actors.Bench.OneSilo.Memory",
            "Actors.ClusterClient",
            "Actors.Feeds.PostgreSql",
            "Actors.Log",
            "Actors.Scheduling",
            "Actors.Server",
            "Actors.Storage.RocksDb",
            "Actors.Streaming",
            "Client",
            "Counter",
            "Silo",
        ],
        ["Actors.Bench.DotNext"] = [],
        ["Actors.Bench.OneSilo"] = ["Actors.Server"],
        ["Actors.Bench.OneSilo.Memory"] = [],
        ["Actors.MicroBench"] = ["Actors.Protocol", "Actors.Runtime"],
    };

    public static TheoryData<string> Projects => [.. Files().Select(file => Path.GetFileNameWithoutExtension(file))];

    [Theory]
    [MemberData(nameof(Projects))]
    public void A_project_references_only_what_its_room_may(string project)
    {
        Assert.True(Allowed.TryGetValue(project, out var allowed), $"{project} is not in the table of rooms.");
        Assert.Empty(References(project).Except(allowed));
    }

    /// <summary>A team can build a server of its own just like it.</summary>
    [Fact]
    public void The_server_is_built_from_public_packages_alone()
    {
        var projects = Files().Select(file => (Name: Path.GetFileNameWithoutExtension(file), Text: XDocument.Load(file))).ToList();
        Assert.Empty(
            from project in projects
            from friend in project.Text.Descendants("InternalsVisibleTo")
            where friend.Attribute("Include")!.Value.Split(';').Contains("Actors.Node")
            select project.Name
        );
        Assert.Empty(projects.Single(project => project.Name == "Actors.Node").Text.Descendants("Compile"));
    }

    /// <summary>The folders of the rules: which namespace may use which. A register knows nothing of nodes and logs, and neither knows of
    /// the other.</summary>
    [Theory]
    [InlineData("Register", "Actors.Protocol.Node", "Actors.Protocol.Log", "Actors.Protocol.Activations")]
    [InlineData("Node", "Actors.Protocol.Log", "Actors.Protocol.Activations")]
    [InlineData("Log", "Actors.Protocol.Node", "Actors.Protocol.Activations")]
    [InlineData("Activations", "Actors.Protocol.Register", "Actors.Protocol.Node", "Actors.Protocol.Log")]
    [InlineData("Scheduling", "Actors.Protocol.Register", "Actors.Protocol.Node", "Actors.Protocol.Log", "Actors.Protocol.Activations")]
    public void A_folder_of_the_rules_uses_only_what_is_below_it(string folder, params string[] above)
    {
        foreach (var file in Sources(folder))
        foreach (var room in above)
            Assert.False(File.ReadAllText(file).Contains(room, StringComparison.Ordinal), $"{Path.GetFileName(file)} uses {room}.");
    }

    /// <summary>The next Orleans takes these away or changes them.</summary>
    [Fact]
    public void What_the_next_Orleans_changes_has_one_folder()
    {
        string[] names = ["Orleans.Connections.Security", "SiloConnectionOptions", "ClientConnectionOptions", "DistributedGrainDirectory"];
        var room = Path.Combine(Repository.Root, "src", "Actors.ClusterClient", "Orleans10");
        var outside =
            from folder in new[] { "src", "demo", "Silo", "Client", "bench" }
            from file in Repository.Files("*.cs")
            where file.StartsWith(Path.Combine(Repository.Root, folder) + Path.DirectorySeparatorChar, StringComparison.Ordinal)
            where Path.GetDirectoryName(file) != room
            let text = File.ReadAllText(file)
            from name in names
            where text.Contains(name, StringComparison.Ordinal)
            select $"{Path.GetRelativePath(Repository.Root, file)}: {name}";
        Assert.Empty(outside);
    }

    private static IEnumerable<string> Files() =>
        new[] { "src", "verification", "demo", "samples", "Silo", "Client", "bench" }.SelectMany(folder =>
            Directory.EnumerateFiles(Path.Combine(Repository.Root, folder), "*.csproj", SearchOption.AllDirectories)
        );

    private static IEnumerable<string> Sources(string folder) =>
        Directory.EnumerateFiles(Path.Combine(Repository.Root, "src", "Actors.Protocol", folder), "*.cs", SearchOption.AllDirectories);

    private static IEnumerable<string> References(string project) =>
        XDocument
            .Load(Files().Single(file => Path.GetFileNameWithoutExtension(file) == project))
            .Descendants("ProjectReference")
            .Select(reference => Path.GetFileNameWithoutExtension(reference.Attribute("Include")!.Value));
}
