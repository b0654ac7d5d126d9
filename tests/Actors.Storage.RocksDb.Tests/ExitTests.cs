using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Actors.Storage.RocksDb.Tests;

/// <summary>The C library destroys RocksDB's static tables when a process exits, while the threads of .NET still run.</summary>
public sealed partial class ExitTests
{
    private const string Argument = "--exit-with-open-store";

    [Fact]
    public async Task A_process_that_exits_with_an_open_store_does_not_crash()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "The test delays the exit through the C library of Linux.");
        using var directory = new TempStore();
        Assert.Equal(
            (0, ""),
            await Programs.RunSilentAsync(Programs.Dotnet(typeof(ExitTests).Assembly.Location, Argument, directory.Path))
        );
    }

    /// <summary>The child process of the test.</summary>
    [ModuleInitializer]
    internal static void ExitIfAsked()
    {
        if (Environment.GetCommandLineArgs() is not [_, Argument, var directory])
            return;
        // Registered before RocksDB loads, so this second passes after RocksDB's destructors.
        Assert.Equal(0, AtExit(NativeLibrary.GetExport(NativeLibrary.GetMainProgramHandle(), "sleep"), 1, 0));
        RocksDbRegisterStore.Open(directory, "node-1");
        Environment.Exit(0);
    }

    [LibraryImport("libc", EntryPoint = "__cxa_atexit")]
    private static partial int AtExit(nint function, nint argument, nint library);
}
