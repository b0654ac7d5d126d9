using Actors.Streaming.Tests;
using Xunit.Runner.InProc.SystemConsole;

// A test starts this program as a silo, because a subscriber kills the whole process.
if (args is ["silo", var port, var directory])
{
    await DyingSilo.RunAsync(int.Parse(port, System.Globalization.CultureInfo.InvariantCulture), directory);
    return 0;
}
return await ConsoleRunner.Run(args);
