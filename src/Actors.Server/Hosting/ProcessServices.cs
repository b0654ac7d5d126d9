using System.Runtime.CompilerServices;
using Actors.Server.Node;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Server.Hosting;

/// <summary>What a silo or a client does about the kind of process that it is in.</summary>
internal static class ProcessServices
{
    private const string Node = "tool",
        Address = "127.0.0.1:7100";

    /// <exception cref="OrleansConfigurationException">No grain call would work in this process.</exception>
    public static void FitToProcess(this IServiceCollection services)
    {
        if (HostingTool.Runs(services))
            FitToTool(services);
        else if (!RuntimeFeature.IsDynamicCodeSupported)
            throw new OrleansConfigurationException(
                "This program cannot generate code at run time, which Orleans needs. Set PublishAot to false in its project, and remove "
                    + "DynamicCodeSupport. In a single file, write '#:property PublishAot=false'."
            );
    }

    /// <summary>The program may still ask for services. So they get valid options, which nothing acts on.</summary>
    private static void FitToTool(IServiceCollection services)
    {
        services.PostConfigure<WriteOnceNodeOptions>(static options =>
        {
            options.Nodes.Clear();
            (options.Node, options.Nodes[Node], options.DataDirectory, options.Acceptors, options.Votes) = (Node, Address, Node, 1, true);
            (options.Tls, options.ListenAddress, options.Join) = (null, null, false);
        });
        services.PostConfigure<WriteOnceClientOptions>(static options => (options.Nodes[Node], options.Tls) = (Address, null));
    }
}
