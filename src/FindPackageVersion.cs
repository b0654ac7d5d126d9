// MSBuild compiles this file by itself, for .NET Standard 2.0 and without implicit usings.
#pragma warning disable IDE0005
#nullable enable
using System;
using System.Collections.Generic;
using System.ComponentModel;
using System.Diagnostics;
using System.Globalization;
using System.IO;
using System.Linq;
using System.Text.RegularExpressions;
using Microsoft.Build.Framework;

namespace Actors.Packing;

/// <summary>
/// Gives each commit a version of its own, later than those of the commits before it: <c>0.5.0-dev.TIME.COUNT.gHASH</c>. NuGet keeps a
/// package once it has read it, so a version that is used again would serve old code.
/// </summary>
/// <remarks>The time comes first, because shallow clones and archives know it too. The count orders commits of one second. All projects
/// must find the same version, so none is taken from the clock.</remarks>
public sealed class FindPackageVersion : ITask
{
    /// <summary>What the packages are made from.</summary>
    private static readonly string[] Sources = ["src", "Directory.Build.props", "Directory.Packages.props"];

    public IBuildEngine? BuildEngine { get; set; }

    public ITaskHost? HostObject { get; set; }

    /// <summary>The top directory of this tree.</summary>
    [Required]
    public string Root { get; set; } = "";

    /// <summary>The next release, with its suffix: <c>0.5.0-dev</c>. It becomes <c>1.2.3</c> for a commit with the tag
    /// <c>v1.2.3</c>.</summary>
    [Required, Output]
    public string Version { get; set; } = "";

    [Output]
    public string PackageVersion { get; set; } = "";

    /// <summary>Whether the sources differ from their commit. The package version then ends with the time of the last change.</summary>
    [Output]
    public bool Changed { get; set; }

    public bool Execute()
    {
        var written = Sources.SelectMany(source => Files(Path.Combine(Root, source))).Max(File.GetLastWriteTimeUtc);
        if ((OfClone() ?? OfArchive(written)) is not { } commit)
        {
            PackageVersion = $"{Version}.{Stamp(written)}";
            return true;
        }
        Changed = commit.Changed;
        var tag = Regex.Match(commit.Names, @"tag: v(\d+\.\d+\.\d+(-[0-9A-Za-z.-]+)?)(,|$)");
        if (tag.Success && !Changed)
            PackageVersion = Version = tag.Groups[1].Value;
        else
            PackageVersion =
                $"{Version}.{Stamp(commit.Time)}.{commit.Count}.g{commit.Hash.Substring(0, 7)}{(Changed ? $".{Stamp(written)}" : "")}";
        return true;
    }

    private (DateTime Time, int Count, string Hash, string Names, bool Changed)? OfClone()
    {
        // Without its own .git, git would answer for a repository around this tree.
        if (!Directory.EnumerateFileSystemEntries(Root, ".git").Any() || Git("rev-list --timestamp HEAD --") is not { } history)
            return null;
        var commits = history.Select(line => line.Split(' ')).ToList();
        return (
            // The latest of all: the clock of a committer may have been behind.
            commits.Max(commit => Time(commit[0])),
            commits.Count,
            commits[0][1],
            string.Join(", ", Git("tag --points-at HEAD")!.Select(tag => $"tag: {tag}")),
            Git($"status --porcelain --untracked-files=normal -- {string.Join(" ", Sources)}") is not { Length: 0 }
        );
    }

    private (DateTime Time, int Count, string Hash, string Names, bool Changed)? OfArchive(DateTime written)
    {
        var file = Path.Combine(Root, ".archived");
        var commit = Regex.Match(File.Exists(file) ? File.ReadAllText(file).Trim() : "", @"^(\d+) ([0-9a-f]+) ?(.*)");
        // Some programs give each file the time at which they unpack it.
        var changed = written > File.GetLastWriteTimeUtc(file).AddSeconds(30);
        return commit.Success ? (Time(commit.Groups[1].Value), 0, commit.Groups[2].Value, commit.Groups[3].Value, changed) : null;
    }

    /// <returns>The lines that it prints; null if it fails or is not installed.</returns>
    private string[]? Git(string arguments)
    {
        try
        {
            using var git = Process.Start(
                new ProcessStartInfo("git", $"--no-optional-locks {arguments}")
                {
                    WorkingDirectory = Root,
                    UseShellExecute = false,
                    RedirectStandardOutput = true,
                }
            )!;
            var lines = git.StandardOutput.ReadToEnd().Split(['\r', '\n'], StringSplitOptions.RemoveEmptyEntries);
            git.WaitForExit();
            return git.ExitCode == 0 ? lines : null;
        }
        catch (Win32Exception)
        {
            return null;
        }
    }

    private static IEnumerable<string> Files(string path) =>
        !Directory.Exists(path) ? [path]
        : Path.GetFileName(path) is "bin" or "obj" ? []
        : Directory.EnumerateFileSystemEntries(path).SelectMany(Files);

    private static DateTime Time(string seconds) =>
        DateTimeOffset.FromUnixTimeSeconds(long.Parse(seconds, CultureInfo.InvariantCulture)).UtcDateTime;

    /// <summary>With a letter, so that NuGet compares it as text.</summary>
    private static string Stamp(DateTime time) => time.ToString("yyyyMMdd't'HHmmss", CultureInfo.InvariantCulture);
}
