using System.Diagnostics;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;

namespace Actors.Server.Hosting;

/// <summary>Reads a variable of the process's environment; null if it is not set.</summary>
internal delegate string? EnvironmentVariables(string name);

/// <summary>Refuses the node of <c>UseWriteOnceLocalhost</c> in a deployed process. If the configuration of production is missing, each
/// replica would be a cluster of its own, and all would sell the same seat.</summary>
internal sealed class LocalhostValidator(IServiceProvider services) : IValidateOptions<WriteOnceNodeOptions>
{
    /// <summary>The name of the node that no configuration has named.</summary>
    public const string Node = "localhost";

    private static readonly (string Variable, string Place)[] Orchestrators =
    [
        ("KUBERNETES_SERVICE_HOST", "in Kubernetes"),
        ("CONTAINER_APP_NAME", "in Azure Container Apps"),
        ("WEBSITE_INSTANCE_ID", "in Azure App Service"),
        ("Fabric_ApplicationName", "in Service Fabric"),
        ("ECS_CONTAINER_METADATA_URI_V4", "in Amazon ECS"),
        ("K_SERVICE", "in Cloud Run"),
        ("NOMAD_ALLOC_ID", "under Nomad"),
    ];

    public ValidateOptionsResult Validate(string? name, WriteOnceNodeOptions options)
    {
        var variables = services.GetService<EnvironmentVariables>() ?? Environment.GetEnvironmentVariable;
        var host = services.GetRequiredService<IHostEnvironment>();
        var isDeveloped = host.IsDevelopment() || Debugger.IsAttached || variables("DOTNET_WATCH") == "1";
        // A test may have replaced the node since.
        if (options is not { IsImplied: true, Node: Node } || isDeveloped || PlaceOf(variables) is not { } place)
            return ValidateOptionsResult.Success;
        throw new OrleansConfigurationException(
            $"No nodes are configured, and this process runs {place}, in the environment '{host.EnvironmentName}'. UseWriteOnceLocalhost "
                + "would make each of its replicas a cluster of its own, and they would decide the same question differently. In the "
                + "section Orleans:Clustering, set ProviderType = WriteOnce, Node, Nodes and DataDirectory. If there is only this one "
                + "process, set ProviderType = WriteOnce and Acceptors = 1 there, or use the environment Development."
        );
    }

    private string? PlaceOf(EnvironmentVariables variables)
    {
        foreach (var (variable, place) in Orchestrators)
            if (variables(variable) is { Length: > 0 })
                return place;
        // The terminals of a desktop inherit the variables of a service.
        if (variables("SYSTEMD_EXEC_PID") == $"{Environment.ProcessId}")
            return "as a service of systemd";
        // AddWindowsService registers this lifetime only in a process that Windows has started as a service.
        for (var type = services.GetService<IHostLifetime>()?.GetType(); type is not null; type = type.BaseType)
            if (type.Name == "WindowsServiceLifetime")
                return "as a Windows service";
        // Developers and builds work in the image of the SDK.
        return variables("DOTNET_RUNNING_IN_CONTAINER") is "true" or "1" && variables("DOTNET_SDK_VERSION") is null
            ? "in a container"
            : null;
    }
}
