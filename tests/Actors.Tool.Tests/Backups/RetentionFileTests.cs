using System.Runtime.CompilerServices;
using Actors.Operations;

namespace Actors.Tool.Tests;

/// <summary>After a power loss, <c>copy-backups</c> must not find a partial or outdated retention.</summary>
public sealed class RetentionFileTests
{
    private const string Argument = "--write-retention";

    [Fact(Timeout = Hang.AfterMs)]
    public async Task The_content_is_synced_before_the_name()
    {
        using var directory = new TempDirectory();
        var synced = await Syncs.TraceAsync(Argument, directory.Path);
        Assert.Equal([Path.Combine(directory.Path, "retention.part"), directory.Path], synced.Distinct());
    }

    /// <summary>The child process of the test.</summary>
    [ModuleInitializer]
    internal static void WriteIfAsked()
    {
        if (Environment.GetCommandLineArgs() is [_, Argument, var directory])
            WriteAndExit(directory);
    }

    private static void WriteAndExit(string directory)
    {
        RetentionFile.Write(new(directory, [], [], DateTimeOffset.UnixEpoch), new("production", []), retention: null);
        Environment.Exit(0);
    }
}
