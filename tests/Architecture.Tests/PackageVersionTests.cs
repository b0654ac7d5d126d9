using System.Diagnostics;
using System.IO.Compression;
using Actors.Packing;
using Actors.Testing;
using NuGet.Versioning;

namespace Architecture.Tests;

/// <summary>Each commit packs under a version of its own, in NuGet's order. <c>.ci/packages</c> checks the packages themselves.</summary>
public sealed class PackageVersionTests : IDisposable
{
    private const string Noon = "2026-03-04T12:00:00Z",
        Evening = "2026-03-04T18:00:00Z";

    private readonly TempDirectory _work;
    private readonly string _clone;

    public PackageVersionTests()
    {
        Assert.SkipWhen(Programs.Find("git") is null, "git is not installed.");
        _work = new();
        _clone = Path.Combine(_work.Path, "clone");
        Directory.CreateDirectory(Path.Combine(_clone, "src"));
        foreach (var file in new[] { ".gitattributes", ".gitignore" })
            File.Copy(Path.Combine(Repository.Root, file), Path.Combine(_clone, file));
        File.WriteAllText(Path.Combine(_clone, ".archived"), "$Format:%ct %H %D$");
        Git(_clone, "init");
    }

    public void Dispose() => _work.Dispose();

    [Fact]
    public void Commits_are_in_order_also_within_a_second_and_with_a_clock_that_is_behind()
    {
        string[] times = [.. Enumerable.Repeat(Noon, 11), Evening, Noon];
        RequireOrder(["0.3.0-dev", "0.3.0-dev.20991231235959", .. times.Select(Commit), "0.5.0"]);
    }

    [Fact]
    public void A_version_names_time_count_and_commit() =>
        Assert.Equal(Commit(Noon), $"0.5.0-dev.20260304t120000.1.g{Git(_clone, "rev-parse", "--short=7", "HEAD")}");

    [Fact]
    public void Shallow_clones_and_archives_take_their_place_among_whole_clones()
    {
        var (first, second) = (Commit(Noon), Commit(Noon));
        Commit("2026-03-04T12:00:01Z");
        var shallow = VersionOf(Shallow());
        Commit("2026-03-04T12:00:02Z");
        RequireOrder([first, second, shallow, VersionOf(Unzipped(_work.Path)), Commit(Evening)]);
    }

    [Fact]
    public void Shallow_clones_of_two_commits_of_one_second_differ()
    {
        Commit(Noon);
        var first = VersionOf(Shallow());
        Commit(Noon);
        Assert.NotEqual(first, VersionOf(Shallow()));
    }

    [Fact]
    public void An_archive_ignores_a_repository_around_it()
    {
        Commit(Noon);
        var (alone, inside) = (VersionOf(Unzipped(_work.Path)), Unzipped(_clone));
        Commit(Evening);
        Assert.Equal(alone, VersionOf(inside));
    }

    [Fact]
    public void Each_change_that_is_not_committed_comes_after_its_commit_and_before_the_next()
    {
        var commit = Commit(Noon);
        RequireOrder([commit, Change(_clone, "Code.cs", hours: 1), Change(_clone, "New.cs", hours: 2), Commit(Noon)]);
        var archive = Unzipped(_work.Path);
        RequireOrder([VersionOf(archive), Change(archive, "Code.cs", hours: 1), Change(archive, "Code.cs", hours: 2)]);
    }

    [Fact]
    public void What_a_build_leaves_changes_nothing()
    {
        Commit(Noon);
        foreach (var tree in new[] { _clone, Unzipped(_work.Path) })
        {
            var before = VersionOf(tree);
            Directory.CreateDirectory(Path.Combine(tree, "src", "obj"));
            Assert.Equal(before, Change(tree, "obj/project.assets.json", hours: 1));
        }
    }

    [Fact]
    public void Without_an_answer_of_git_the_time_of_the_files_counts()
    {
        var commit = Commit(Noon);
        File.Delete(Path.Combine(_clone, ".git", "HEAD"));
        RequireOrder([commit, Change(_clone, "Code.cs", hours: 1), Change(_clone, "Code.cs", hours: 2)]);
    }

    [Fact]
    public void A_tag_names_its_commit_alone()
    {
        Commit(Noon);
        Git(_clone, "tag", "v0.5.0");
        Git(_clone, "tag", "vacation");
        Assert.All([_clone, Shallow(), Unzipped(_work.Path)], tree => Assert.Equal("0.5.0", VersionOf(tree)));
        Assert.All([Change(_clone, "Code.cs", hours: 1), Commit(Evening)], version => Assert.StartsWith("0.5.0-dev.", version));
    }

    /// <summary>Git for Windows is installed with this setting.</summary>
    [Fact]
    public void A_clone_has_the_same_sources_whatever_its_setting_for_line_ends()
    {
        File.WriteAllText(Path.Combine(_clone, "src", "Lines.cs"), "one\ntwo\n");
        Commit(Noon);
        Git(_work.Path, "clone", "--quiet", "--config", "core.autocrlf=true", _clone, "windows");
        Assert.Equal("one\ntwo\n", File.ReadAllText(Path.Combine(_work.Path, "windows", "src", "Lines.cs")));
    }

    private static void RequireOrder(string[] versions) =>
        Assert.All(versions.Zip(versions[1..]), two => Assert.True(NuGetVersion.Parse(two.First) < NuGetVersion.Parse(two.Second)));

    private static string VersionOf(string tree)
    {
        var task = new FindPackageVersion { Root = tree, Version = "0.5.0-dev" };
        Assert.True(task.Execute());
        return task.PackageVersion;
    }

    private static string Change(string tree, string file, int hours)
    {
        File.WriteAllText(Path.Combine(tree, "src", file), $"{Guid.NewGuid()}");
        File.SetLastWriteTimeUtc(Path.Combine(tree, "src", file), DateTime.UtcNow.AddHours(hours));
        return VersionOf(tree);
    }

    private string Commit(string time)
    {
        File.WriteAllText(Path.Combine(_clone, "src", "Code.cs"), $"{Guid.NewGuid()}");
        Git(_clone, "add", "--all");
        Run(_clone, time, ["-c", "user.name=Ada", "-c", "user.email=ada@example.com", "commit", "--message", "Change"]);
        return VersionOf(_clone);
    }

    private string Shallow()
    {
        var tree = Path.Combine(_work.Path, $"{Guid.NewGuid()}");
        Git(_work.Path, "clone", "--quiet", "--depth", "1", new Uri(_clone).AbsoluteUri, tree);
        return tree;
    }

    private string Unzipped(string into)
    {
        var (zip, tree) = (Path.Combine(_work.Path, "tree.zip"), Path.Combine(into, $"{Guid.NewGuid()}"));
        Git(_clone, "archive", "--output", zip, "HEAD");
        ZipFile.ExtractToDirectory(zip, tree);
        return tree;
    }

    private static string Git(string tree, params string[] arguments) => Run(tree, Noon, arguments);

    /// <summary>Runs git without the settings of this machine, such as a demand to sign.</summary>
    private static string Run(string tree, string time, string[] arguments)
    {
        using var git = Programs.Start(
            new ProcessStartInfo("git", arguments)
            {
                WorkingDirectory = tree,
                RedirectStandardError = true,
                Environment = { ["GIT_COMMITTER_DATE"] = time, ["GIT_CONFIG_GLOBAL"] = Path.Combine(tree, "none") },
            }
        );
        var (output, error) = (git.StandardOutput.ReadToEnd(), git.StandardError.ReadToEnd());
        git.WaitForExit();
        Assert.True(git.ExitCode == 0, error);
        return output.Trim();
    }
}
