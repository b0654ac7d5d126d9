using Actors.Server.Hosting;
using Actors.Server.Node;
using Actors.Settings;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Providers;
using Orleans.Storage;

[assembly: RegisterProvider(WriteOnceServices.Name, "GrainStorage", "Silo", typeof(Actors.Server.GrainState.WriteOnceGrainStorageProvider))]

namespace Actors.Server.GrainState;

/// <summary><c>Orleans:GrainStorage:{name}:ProviderType=WriteOnce</c>: grain state in the registers that this silo keeps. As with Orleans'
/// own providers, <c>SerializerKey</c> names a serializer among the services.</summary>
internal sealed class WriteOnceGrainStorageProvider : IProviderBuilder<ISiloBuilder>
{
    private const string SerializerKey = "SerializerKey";

    public void Configure(ISiloBuilder builder, string? name, IConfigurationSection section)
    {
        name ??= ProviderConstants.DEFAULT_STORAGE_PROVIDER_NAME;
        SettingWarnings.Add(
            builder.Services,
            section,
            nameof(WriteOnceGrainStorageOptions.StateBytesMax),
            nameof(WriteOnceGrainStorageOptions.MoveFrom),
            nameof(WriteOnceGrainStorageOptions.ExpireAfter),
            SerializerKey
        );
        SettingWarnings.AddTimes(builder.Services, section, typeof(WriteOnceGrainStorageOptions));
        builder
            .Services.AddOptions<WriteOnceGrainStorageOptions>(name)
            .Configure<IServiceProvider>(
                (options, services) =>
                {
                    options.StateBytesMax = section.Number(nameof(options.StateBytesMax)) ?? options.StateBytesMax;
                    options.MoveFrom = section[nameof(options.MoveFrom)] ?? options.MoveFrom;
                    options.ExpireAfter = section.LongTime(nameof(options.ExpireAfter)) ?? options.ExpireAfter;
                    if (section[SerializerKey] is { Length: > 0 } key)
                        options.GrainStorageSerializer = services.GetRequiredKeyedService<IGrainStorageSerializer>(key);
                }
            );
        builder.AddWriteOnceGrainStorage(name);
    }
}
