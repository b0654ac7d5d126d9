using System.Runtime.InteropServices;
using Actors.Silo;
using Actors.Silo.Configuration;

// The runtime reads this when it creates the first socket. Orleans and Kestrel schedule the work after a packet themselves. Without this,
// the work is scheduled twice, and with many small messages the wake-ups of threads cost most.
SetUnlessSet("DOTNET_SYSTEM_NET_SOCKETS_INLINE_COMPLETIONS", "1");

// .NET watches all below the working directory for new settings, and the stores are there by default: each write would wake the watch.
// Instead it looks at the files of settings every 4 s.
SetUnlessSet("DOTNET_USE_POLLING_FILE_WATCHER", "1");

// What the process writes is for its own user alone, above all the stores.
if (!OperatingSystem.IsWindows())
    _ = SetMask(Convert.ToUInt32("077", 8));

return await new SiloCommand().RunAsync(args, SiloApplication.RunAsync);

static void SetUnlessSet(string variable, string value)
{
    if (Environment.GetEnvironmentVariable(variable) is null)
        Environment.SetEnvironmentVariable(variable, value);
}

[DllImport("libc", EntryPoint = "umask")]
static extern uint SetMask(uint mask);
