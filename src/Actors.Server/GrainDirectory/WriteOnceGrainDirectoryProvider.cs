using Actors.Server.Node;
using Actors.Settings;
using Microsoft.Extensions.Configuration;
using Orleans.Providers;

[assembly: RegisterProvider(
    WriteOnceServices.Name,
    "GrainDirectory",
    "Silo",
    typeof(Actors.Server.GrainDirectory.WriteOnceGrainDirectoryProvider)
)]

namespace Actors.Server.GrainDirectory;

/// <summary><c>Orleans:GrainDirectory:{name}:ProviderType=WriteOnce</c>: a grain directory in the registers that this silo keeps.</summary>
internal sealed class WriteOnceGrainDirectoryProvider : IProviderBuilder<ISiloBuilder>
{
    public void Configure(ISiloBuilder builder, string? name, IConfigurationSection section)
    {
        SettingWarnings.Add(builder.Services, section);
        builder.AddWriteOnceGrainDirectory(name ?? throw new OrleansConfigurationException($"{section.Path} has no name."));
    }
}
