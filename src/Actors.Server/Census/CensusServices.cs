using Actors.Infrastructure;
using Actors.Protocol.Declarations;
using Actors.Server.Declarations;
using Actors.Server.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Actors.Server.Census;

internal static class CensusServices
{
    /// <summary>Has a silo with registers ask for its admission, and a node keep the roster.</summary>
    public static void AddCensus(this IServiceCollection services)
    {
        services.Declare(static services => [Registers(services)]);
        services.AddSingleton<RosterStore>();
        services.AddSingleton<IProblemSource>(static services => services.GetRequiredService<RosterStore>());
        services.AddSingleton<Admission>();
        services.AddSingleton<ILifecycleParticipant<ISiloLifecycle>, AdmissionStart>();
        services.AddSingleton<IProblemSource, AdmissionProblems>();
        services.AddSingleton<SiloCensus>();
        services.AddHostedService<RosterKeeper>();
    }

    private static Feature Registers(IServiceProvider services) =>
        Feature.Of(
            FeatureKinds.Registers,
            "",
            (SettingNames.DeploymentTime, services.GetRequiredService<IOptions<WriteOnceOptions>>().Value.DeploymentTime),
            (SettingNames.AllowsPurges, services.GetService<IRegisters>() is not ILogRegisters { AllowsPurges: false })
        );
}
