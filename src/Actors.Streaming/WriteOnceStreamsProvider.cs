using Actors.Server.Node;
using Actors.Settings;
using Microsoft.Extensions.Configuration;
using Orleans.Providers;

[assembly: RegisterProvider(WriteOnceServices.Name, "Streaming", "Silo", typeof(Actors.Streaming.WriteOnceStreamsProvider))]
[assembly: RegisterProvider(WriteOnceServices.Name, "Streaming", "Client", typeof(Actors.Streaming.WriteOnceStreamsProvider))]

namespace Actors.Streaming;

/// <summary><c>Orleans:Streaming:{name}:ProviderType=WriteOnce</c>: streams whose events the silos keep.</summary>
internal sealed class WriteOnceStreamsProvider : IProviderBuilder<ISiloBuilder>, IProviderBuilder<IClientBuilder>
{
    private static readonly string[] Keys = [.. typeof(WriteOnceStreamOptions).GetProperties().Select(option => option.Name)];

    public void Configure(ISiloBuilder builder, string? name, IConfigurationSection section)
    {
        SettingWarnings.Add(builder.Services, section, Keys);
        SettingWarnings.AddTimes(builder.Services, section, typeof(WriteOnceStreamOptions));
        builder.AddWriteOnceStreams(name!, options =>
        {
            options.Queues = section.Number(nameof(options.Queues)) ?? options.Queues;
            options.Retention = section.Time(nameof(options.Retention)) ?? options.Retention;
            options.RetentionBytes = section.Number<long>(nameof(options.RetentionBytes)) ?? options.RetentionBytes;
            options.FailuresMax = section.Number(nameof(options.FailuresMax)) ?? options.FailuresMax;
            options.DelayedAfter = section.Time(nameof(options.DelayedAfter)) ?? options.DelayedAfter;
            options.CacheBytes = section.Number(nameof(options.CacheBytes)) ?? options.CacheBytes;
        });
    }

    public void Configure(IClientBuilder builder, string? name, IConfigurationSection section)
    {
        SettingWarnings.Add(builder.Services, section, Keys);
        builder.AddWriteOnceStreams(name!);
    }
}
