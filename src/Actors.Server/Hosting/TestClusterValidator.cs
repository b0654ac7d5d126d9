using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Orleans.Configuration;

namespace Actors.Server.Hosting;

/// <summary>Refuses a node that cannot start as one of Orleans' test clusters has set it up, and names the call that works there. Otherwise
/// the start would end minutes later, with a cancellation or a timeout.</summary>
internal sealed class TestClusterValidator(IOptions<WriteOnceNodeOptions> node, IServiceProvider services)
    : IValidateOptions<SiloOptions>,
        IValidateOptions<EndpointOptions>
{
    /// <summary>Both test clusters add it to their silos.</summary>
    private const string TestHooks = "Orleans.Runtime.TestHooks.TestHooksSystemTarget";

    public ValidateOptionsResult Validate(string? name, SiloOptions options) =>
        !node.Value.Nodes.ContainsKey(options.SiloName) ? Refuse($"has renamed it to '{options.SiloName}'")
        : node.Value.Nodes.Count > 1 && IsPrimary() ? Refuse("starts it alone, and it waits for a majority")
        : ValidateOptionsResult.Success;

    public ValidateOptionsResult Validate(string? name, EndpointOptions options) =>
        options.SiloListeningEndpoint is { Port: var port } && port != options.SiloPort
            ? Refuse($"tells the other silos port {options.SiloPort}, and it listens on {port}")
            : ValidateOptionsResult.Success;

    /// <summary><c>UseWriteOnceInMemory</c> removes the primary's endpoint, and starts the silos together.</summary>
    private bool IsPrimary() =>
        services.GetService<IConfiguration>() is { } settings
        && settings["Orleans:Name"] == Silo.PrimarySiloName
        && settings["Orleans:Clustering:PrimarySiloEndPoint"] is not null;

    private ValidateOptionsResult Refuse(string cause) =>
        node.Value.Votes
        && typeof(Silo).Assembly.GetType(TestHooks) is { } hooks
        && services.GetRequiredService<IServiceProviderIsService>().IsService(hooks)
            ? throw new OrleansConfigurationException(
                $"Node '{node.Value.Node}' cannot start: Orleans' test cluster {cause}. Add the package Actors.TestingHost to the test "
                    + "project, and call UseWriteOnceInMemory() on the builder of the test cluster."
            )
            : ValidateOptionsResult.Success;
}
