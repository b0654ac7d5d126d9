using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Actors.Journaling;
using Actors.Log.Machines;
using Actors.Protocol.Declarations;
using Actors.Providers;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Journaling;
using Orleans.Journaling.Json;
using Orleans.Providers;

namespace Orleans.Hosting;

/// <summary>Journals in write-once registers.</summary>
public static class JournalStorageSiloBuilderExtensions
{
    private static readonly ProviderKind Kind = new(
        "journal storage",
        typeof(IJournalStorageProvider),
        nameof(AddWriteOnceJournalStorage),
        "Journals do not move. To begin with empty journals in WriteOnce, remove the other provider.",
        static type => type == typeof(VolatileJournalStorageProvider)
    )
    {
        MayBeWrapped = true,
    };

    /// <summary>
    /// Keeps the journals of durable grains and durable jobs in the registers of the silos themselves. There they survive the death of any
    /// silo, without an external store. Needs <c>UseWriteOnce</c> in the same silo. Every silo has the list of all journals in memory.
    /// <code>
    /// silo.UseWriteOnce(...).AddWriteOnceJournalStorage().UseJournaledDurableJobs();
    /// </code>
    /// </summary>
    /// <param name="builder">The silo.</param>
    /// <param name="name">The name of the storage. <c>Default</c> is the storage of grains. Each storage has its own journals.</param>
    /// <param name="quota">The most journals, and the most bytes of their names and properties. Use the same quota in all silos. Default:
    /// <see cref="MachineQuota.Default"/>, 100,000 journals.</param>
    /// <returns>The same builder.</returns>
    public static ISiloBuilder AddWriteOnceJournalStorage(
        this ISiloBuilder builder,
        string name = ProviderConstants.DEFAULT_STORAGE_PROVIDER_NAME,
        MachineQuota? quota = null
    )
    {
        // After the application, so that its own contracts of types count first.
        builder.Services.PostConfigure<JsonJournalOptions>(AddAllTypes);
        var (bytes, keys) = quota ?? MachineQuota.Default;
        builder.Services.AddSingleton<FeatureSource>(_ =>
            [Feature.Of(FeatureKinds.Journals, name, (nameof(MachineQuota.Bytes), bytes), (nameof(MachineQuota.Keys), keys))]
        );
        // Orleans refuses two storages of one name, but lets a service without a name take the place of the default one.
        if (name == ProviderConstants.DEFAULT_STORAGE_PROVIDER_NAME)
            ProviderClaim.Make(builder.Services, Kind, null, Demand.Ours, _ =>
                builder.Services.AddSingleton<IJournalStorageProvider>(static all =>
                    all.GetRequiredService<WriteOnceJournalStorageProvider>()
                )
            );
        return builder.AddJournalStorage(name, services => new WriteOnceJournalStorageProvider(name, quota, services));
    }

    /// <summary>Orleans writes only types that its JSON options know, and by default they know none.</summary>
    private static void AddAllTypes(JsonJournalOptions options)
    {
        if (JsonSerializer.IsReflectionEnabledByDefault && !options.SerializerOptions.IsReadOnly)
            options.AddTypeInfoResolver(new DefaultJsonTypeInfoResolver());
    }
}
