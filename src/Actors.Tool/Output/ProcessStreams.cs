using System.Runtime.InteropServices;
using System.Text;
using Microsoft.Win32.SafeHandles;

namespace Actors.Tool;

/// <summary>The standard streams of this process.</summary>
internal static class ProcessStreams
{
    /// <summary>Only a person gets text in the encoding of the locale or the code page, which turns what it lacks into '?'.</summary>
    public static Terminal Open() =>
        new(
            Console.IsOutputRedirected ? Utf8(new StandardOutput(Console.OpenStandardOutput())) : Console.Out,
            Console.IsErrorRedirected ? Utf8(Console.OpenStandardError()) : Console.Error,
            OpenInput,
            () => new StandardOutput(Console.OpenStandardOutput()),
            !Console.IsOutputRedirected,
            !Console.IsErrorRedirected
        )
        {
            IsInputTerminal = !Console.IsInputRedirected,
            EscapesJson = OperatingSystem.IsWindows() && Console.IsOutputRedirected,
            IsReaderGone = OperatingSystem.IsWindows() ? IsPipeClosing : IsHungUp,
        };

    /// <summary>Writes each text at once, as UTF-8 without a byte order mark.</summary>
    public static TextWriter Utf8(Stream stream) =>
        TextWriter.Synchronized(new StreamWriter(stream, new UTF8Encoding(encoderShouldEmitUTF8Identifier: false)) { AutoFlush = true });

    /// <summary>A file behind <c>&lt;</c> can be read twice, so that a backup is checked before its restore begins.</summary>
    private static Stream OpenInput() =>
        !OperatingSystem.IsWindows() && new FileStream(new SafeFileHandle(0, ownsHandle: false), FileAccess.Read) is { CanSeek: true } file
            // A FileStream would be named "[Unknown]" in messages.
            ? new BufferedStream(file)
            : Console.OpenStandardInput();

    private static bool IsHungUp()
    {
        const short Writable = 0x4,
            Error = 0x8,
            HungUp = 0x10;
        var output = new PollEntry { Descriptor = 1, Asked = Writable };
        return Poll(ref output, 1, timeout: 0) == 1 && (output.Found & (Error | HungUp)) != 0;
    }

    private static bool IsPipeClosing()
    {
        const int OutputHandle = -11,
            LocalPipeInformation = 24,
            StateIndex = 8,
            Closing = 4;
        var pipe = new int[10];
        return NtQueryInformationFile(GetStdHandle(OutputHandle), new nint[2], pipe, pipe.Length * sizeof(int), LocalPipeInformation) == 0
            && pipe[StateIndex] == Closing;
    }

    [DllImport("libc", EntryPoint = "poll")]
    private static extern int Poll(ref PollEntry entries, nuint count, int timeout);

    [DllImport("kernel32")]
    private static extern nint GetStdHandle(int which);

    [DllImport("ntdll")]
    private static extern int NtQueryInformationFile(nint file, [Out] nint[] status, [Out] int[] information, int bytes, int kind);

    [StructLayout(LayoutKind.Sequential)]
    private struct PollEntry
    {
        public int Descriptor;
        public short Asked;
        public short Found;
    }
}
