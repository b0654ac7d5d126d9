// MSBuild compiles this file by itself, for .NET Standard 2.0 and without implicit usings.
#nullable enable
using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Text.RegularExpressions;
using Microsoft.Build.Framework;
using Microsoft.Build.Utilities;

namespace Actors.Packing;

/// <summary>Writes the licence notices of all packages from which a program has files. Fails if a package has no licence text.</summary>
public sealed class WriteNotices : Task
{
    /// <summary>The program's files. Those of packages have a <c>NuGetPackageId</c>.</summary>
    [Required]
    public ITaskItem[] Files { get; set; } = [];

    /// <summary>Texts that packages lack, each for the <c>Packages</c> (ids or their prefixes) that declare its <c>Licence</c>.</summary>
    [Required]
    public ITaskItem[] Notices { get; set; } = [];

    [Required]
    public string Destination { get; set; } = "";

    public override bool Execute()
    {
        var packages = Files
            .GroupBy(file => file.GetMetadata("NuGetPackageId"))
            .Where(files => files.Key != "" && !files.Key.StartsWith("Actors.", StringComparison.Ordinal))
            .OrderBy(files => files.Key, StringComparer.OrdinalIgnoreCase)
            .Select(files => Describe(files.Key, files.First()))
            .ToList();
        var texts = packages
            .SelectMany(package => package.Texts.Select(text => (package.Id, Text: File.ReadAllText(text).Replace("\r", "").Trim())))
            .GroupBy(notice => notice.Text, notice => notice.Id)
            .Select(ids => $"\n{new string('=', 80)}\n{string.Join("\n", ids.Distinct().Select(id => $"For {id}"))}\n\n{ids.Key}\n");
        var list = string.Concat(packages.Select(package => $"{package.Line}\n"));
        File.WriteAllText(Destination, $"This program contains these packages. Their licences follow.\n\n{list}{string.Concat(texts)}");
        return !Log.HasLoggedErrors;
    }

    private (string Id, string Line, List<string> Texts) Describe(string id, ITaskItem file)
    {
        var folder = new FileInfo(file.GetMetadata("FullPath")).Directory!;
        while (!folder.EnumerateFiles("*.nuspec").Any())
            folder = folder.Parent ?? throw new InvalidOperationException($"{file.ItemSpec} is not in the folder of the package {id}.");
        var manifest = File.ReadAllText(folder.GetFiles("*.nuspec")[0].FullName);
        string Declared(string element) => Regex.Match(manifest, $"<{element}(?: [^>]*)?>([^<]*)").Groups[1].Value;
        IEnumerable<string> Own(string name) =>
            folder
                .EnumerateFiles()
                .Where(text => Regex.IsMatch(text.Name, $@"^({name})(\.txt|\.md)?$", RegexOptions.IgnoreCase))
                .Select(text => text.FullName)
                .OrderBy(path => path, StringComparer.Ordinal);

        var licence = Declared("license");
        var texts = Own("licen[cs]e")
            .Concat(Notices.Where(notice => Covers(notice, id, licence)).Select(notice => notice.ItemSpec))
            .ToList();
        if (texts.Count == 0)
            Log.LogError($"The bundled package {id} has no text of its licence '{licence}'. Add a Notice to src/Notices.targets.");
        texts.AddRange(Own("notice|third-?party-?notices"));
        return (id, $"{id} {Declared("version")} ({licence}) {Declared("copyright")}".TrimEnd(), texts);
    }

    private static bool Covers(ITaskItem notice, string id, string licence) =>
        notice.GetMetadata("Licence") == licence
        && notice.GetMetadata("Packages").Split(' ').Any(start => $"{id}.".StartsWith($"{start}.", StringComparison.OrdinalIgnoreCase));
}
