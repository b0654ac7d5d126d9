using System.Reflection;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Actors.Server.Node;

/// <summary>A tool that runs the application's <c>Program</c> only to look at its services or endpoints. It must not open the stores, take
/// the ports or join the cluster: the application may be running, and its settings may be those of production.</summary>
/// <param name="Name">The tool's assembly.</param>
internal sealed record HostingTool(string Name)
{
    /// <summary>OpenAPI at build time; Entity Framework; Swashbuckle; NSwag; scaffolding.</summary>
    private static readonly string[] Known =
    [
        "GetDocument.Insider",
        "ef",
        "efbundle",
        "dotnet-swagger",
        "dotnet-nswag",
        "NSwag.AspNetCore.Launcher",
        "dotnet-aspnet-codegenerator-design",
    ];

    /// <summary>Null if this process is no such tool.</summary>
    public static HostingTool? OfProcess { get; } =
        Assembly.GetEntryAssembly()?.GetName().Name is { } name && Known.Contains(name) ? new(name) : null;

    /// <summary>Whether these are the services of a host in a tool. The first call prepares them for that.</summary>
    public static bool Runs(IServiceCollection services)
    {
        if (services.Any(service => service.ServiceType == typeof(HostingTool)))
            return true;
        OfProcess?.Add(services);
        return OfProcess is not null;
    }

    /// <summary>Lets the host start only its web application, which has the endpoints. The application's own hosted services may call
    /// grains, and would wait for the silo.</summary>
    public void Add(IServiceCollection services)
    {
        services.AddSingleton(this);
        // A registration of the whole list counts instead of its items, also of later ones.
        services.AddSingleton<IEnumerable<IHostedService>>(provider =>
            [
                .. services
                    .Where(service => service.ServiceType == typeof(IHostedService))
                    .Select(service => service.ImplementationType)
                    .Where(type => type?.Namespace == "Microsoft.AspNetCore.Hosting")
                    .Select(type => (IHostedService)ActivatorUtilities.CreateInstance(provider, type!)),
            ]
        );
    }
}
