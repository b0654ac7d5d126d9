using System.Globalization;
using Actors.Upgrade.Tests;
using Actors.Upgrade.Tests.Keeping;
using Xunit.Runner.InProc.SystemConsole;

switch (args)
{
    // The tests start this program as a node, with the assemblies of the present build or of a release.
    case ["node", .. var node]:
        await UpgradeNode.RunAsync(node);
        return 0;
    case ["nodes"]:
        await NodeProcess.ServeAsync();
        return 0;
    case ["alone", var data, var port, .. var names]:
        await NodeProcess.ServeAloneAsync(data, int.Parse(port, CultureInfo.InvariantCulture), names);
        return 0;
    case ["keep", var release, var source, var kept]:
        await Keeper.KeepAsync(new Release(release), source, kept);
        return 0;
    case ["write", var release, var cluster, var data]:
        await Keeper.WriteAsync(new Release(release), cluster, data);
        return 0;
    default:
        return await ConsoleRunner.Run(args);
}
