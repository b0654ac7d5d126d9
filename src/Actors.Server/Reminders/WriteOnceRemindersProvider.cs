using Actors.Server.Node;
using Actors.Settings;
using Microsoft.Extensions.Configuration;
using Orleans.Providers;

[assembly: RegisterProvider(WriteOnceServices.Name, "Reminders", "Silo", typeof(Actors.Server.Reminders.WriteOnceRemindersProvider))]

namespace Actors.Server.Reminders;

/// <summary><c>Orleans:Reminders:ProviderType=WriteOnce</c>: reminders in the registers that this silo keeps.</summary>
internal sealed class WriteOnceRemindersProvider : IProviderBuilder<ISiloBuilder>
{
    public void Configure(ISiloBuilder builder, string? name, IConfigurationSection section)
    {
        SettingWarnings.Add(builder.Services, section);
        builder.UseWriteOnceReminders();
    }
}
