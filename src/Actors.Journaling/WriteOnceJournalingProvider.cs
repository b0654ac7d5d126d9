using Actors.Settings;
using Microsoft.Extensions.Configuration;
using Orleans.Providers;

[assembly: RegisterProvider("WriteOnce", "Journaling", "Silo", typeof(Actors.Journaling.WriteOnceJournalingProvider))]

namespace Actors.Journaling;

/// <summary><c>Orleans:Journaling:{name}:ProviderType=WriteOnce</c>: journals in the registers that this silo keeps.</summary>
internal sealed class WriteOnceJournalingProvider : IProviderBuilder<ISiloBuilder>
{
    public void Configure(ISiloBuilder builder, string? name, IConfigurationSection configurationSection)
    {
        SettingWarnings.Add(builder.Services, configurationSection);
        builder.AddWriteOnceJournalStorage(name ?? ProviderConstants.DEFAULT_STORAGE_PROVIDER_NAME);
    }
}
