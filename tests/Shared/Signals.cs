using System.Diagnostics;
using System.Runtime.InteropServices;

namespace Actors.Testing;

/// <summary>Pauses and stops processes, by the means of each system.</summary>
internal static class Signals
{
    private const int Sigint = 2,
        Sigterm = 15,
        CtrlBreak = 1;

    /// <summary>Handlers of signals; a <c>sigaction</c> begins with its handler and is smaller than 64 words.</summary>
    private const int Default = 0,
        Ignore = 1,
        ActionSizeMax = 64;

    private static readonly int Sigstop = OperatingSystem.IsLinux() ? 19 : 17,
        Sigcont = OperatingSystem.IsLinux() ? 18 : 19;

    /// <summary>Starts a process that <see cref="Terminate"/> and <see cref="Interrupt"/> reach.</summary>
    public static Process Start(ProcessStartInfo start)
    {
        if (OperatingSystem.IsWindows())
            start.CreateNewProcessGroup = true;
        else
            HearInterrupts();
        return Programs.Start(start);
    }

    /// <summary>Stops it as a debugger would: it is there and does nothing, until it is told to go on.</summary>
    public static void Pause(Process process) =>
        Assert.Equal(0, OperatingSystem.IsWindows() ? NtSuspendProcess(process.Handle) : Signal(process.Id, Sigstop));

    public static void Continue(Process process) =>
        Assert.Equal(0, OperatingSystem.IsWindows() ? NtResumeProcess(process.Handle) : Signal(process.Id, Sigcont));

    /// <summary>Asks it to stop, as an init system does.</summary>
    public static void Terminate(Process process) => AskToStop(process, Sigterm);

    /// <summary>Asks it to stop, as Ctrl-C does.</summary>
    public static void Interrupt(Process process) => AskToStop(process, Sigint);

    /// <summary>Windows sends only Ctrl-Break to a single process, and only within a console.</summary>
    private static void AskToStop(Process process, int signal)
    {
        if (OperatingSystem.IsWindows())
            Assert.SkipWhen(GenerateConsoleCtrlEvent(CtrlBreak, process.Id) == 0, "Needs a console to send Ctrl-Break.");
        else
            Assert.Equal(0, Signal(process.Id, signal));
    }

    /// <summary>A background job of a shell ignores SIGINT, and so does all that it starts, unless it is told otherwise.</summary>
    private static void HearInterrupts()
    {
        var action = new nint[ActionSizeMax];
        Assert.Equal(0, GetAction(Sigint, 0, action));
        if (action[0] == Ignore)
            SetHandler(Sigint, Default);
    }

    [DllImport("libc", EntryPoint = "kill")]
    private static extern int Signal(int process, int signal);

    [DllImport("libc", EntryPoint = "sigaction")]
    private static extern int GetAction(int signal, nint none, [Out] nint[] action);

    [DllImport("libc", EntryPoint = "signal")]
    private static extern nint SetHandler(int signal, nint handler);

    [DllImport("kernel32")]
    private static extern int GenerateConsoleCtrlEvent(int kind, int group);

    [DllImport("ntdll")]
    private static extern int NtSuspendProcess(nint process);

    [DllImport("ntdll")]
    private static extern int NtResumeProcess(nint process);
}
