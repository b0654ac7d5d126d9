using System.Runtime.InteropServices;

namespace Actors.Storage.RocksDb;

/// <summary>What decides whether a library of RocksDB's package loads. <c>Actors.Server.targets</c> tells the same at a build.</summary>
/// <param name="System">Null if it is none of Linux, macOS and Windows.</param>
/// <param name="Processor">That of the process, which may be emulated.</param>
/// <param name="Glibc">The version of the C library; null if that is not glibc.</param>
internal sealed partial record Platform(OSPlatform? System, Architecture Processor, Version? Glibc = null)
{
    private static readonly Version GlibcLeast = new(2, 34);

    public static Platform Here =>
        new(
            OperatingSystem.IsLinux() ? OSPlatform.Linux
                : OperatingSystem.IsMacOS() ? OSPlatform.OSX
                : OperatingSystem.IsWindows() ? OSPlatform.Windows
                : null,
            RuntimeInformation.ProcessArchitecture,
            OperatingSystem.IsLinux() ? FindGlibc() : null
        );

    /// <summary>Why RocksDB does not load, and what to do.</summary>
    public string Advice =>
        System == OSPlatform.Windows && Processor != Architecture.X64
            ? "On Windows RocksDB has a library for x64 only, which Windows on Arm emulates. Install .NET for x64 and start the program "
                + "with the option --arch x64 of 'dotnet run', or publish it with the options -r win-x64 and --self-contained."
        : System is null || Processor is not (Architecture.X64 or Architecture.Arm64)
            ? "RocksDB has libraries only for Linux and macOS on x64 and arm64, and for Windows on x64. Run the node on one of these."
        : Glibc is not null && Glibc < GlibcLeast
            ? $"RocksDB needs glibc {GlibcLeast}, and this system has {Glibc}. Run the node on a later system or in an image of one, such "
                + "as Debian 12, Ubuntu 22.04, RHEL 9 or Alpine."
        : "RocksDB's native library is missing or for another system: publish the program for the system and the processor that run it, "
            + "and copy all of its files.";

    private static Version? FindGlibc()
    {
        try
        {
            return Version.TryParse(Marshal.PtrToStringUTF8(gnu_get_libc_version()), out var version) ? version : null;
        }
        catch (Exception exception) when (exception is EntryPointNotFoundException or DllNotFoundException)
        {
            return null;
        }
    }

    [LibraryImport("libc")]
    private static partial nint gnu_get_libc_version();
}
