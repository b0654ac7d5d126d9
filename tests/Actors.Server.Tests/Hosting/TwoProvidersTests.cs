using Actors.Server.Grains;
using Actors.Server.Reminders;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Orleans.Journaling;
using Orleans.Runtime.Hosting;
using Orleans.Storage;

namespace Actors.Server.Tests;

/// <summary>A provider of ours and another one under the same name.</summary>
public sealed class TwoProvidersTests : IAsyncDisposable
{
    private readonly LocalSilo _silo = new();

    public ValueTask DisposeAsync() => _silo.DisposeAsync();

    [Fact(Timeout = Hang.AfterMs)]
    public async Task An_explicit_call_replaces_a_memory_provider()
    {
        string[] storages = ["x", "Default", "PubSubStore", "configured", "again"];
        await _silo.StartAsync(
            silo =>
            {
                _silo.Use(silo).AddMemoryGrainStorageAsDefault().AddMemoryGrainStorage("x").AddMemoryGrainStorage("again");
                silo.AddMemoryGrainStorage("PubSubStore").AddMemoryGrainStorage("PubSubStore");
                foreach (var storage in storages)
                    silo.AddWriteOnceGrainStorage(storage);
                silo.UseInMemoryReminderService().UseWriteOnceReminders();
                silo.Services.AddSingleton<IJournalStorageProvider, VolatileJournalStorageProvider>();
                silo.AddWriteOnceJournalStorage();
            },
            "GrainStorage:configured=Memory",
            "GrainStorage:again=WriteOnce",
            "Reminders=WriteOnce"
        );
        Assert.All(await Task.WhenAll(storages.Select(CountAsync)), count => Assert.Equal(1, count));
        await _silo.KillAndStartAsync();
        Assert.All(await Task.WhenAll(storages.Select(CountAsync)), count => Assert.Equal(2, count));
        Assert.IsType<WriteOnceReminderTable>(_silo.Services.GetRequiredService<IReminderTable>());
        Assert.IsNotType<VolatileJournalStorageProvider>(_silo.Services.GetRequiredService<IJournalStorageProvider>());
        await _silo.RequireProviderProblemsAsync();
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Any_other_earlier_provider_stays_with_a_notice()
    {
        await _silo.StartAsync(silo =>
        {
            AddDatabase(silo, "x").AddWriteOnceGrainStorage("x");
            silo.AddGrainDirectory("d", (_, _) => new NoGrainDirectory()).AddWriteOnceGrainDirectory("d");
        });
        Assert.IsType<Database>(Storage("x"));
        var notices = await _silo.RequireProviderProblemsAsync(
            "provider-unused: grain storage 'x'",
            "provider-unused: grain directory 'd'"
        );
        Assert.Single(notices, notice => notice.Detail.Contains(nameof(Database)) && notice.Remedy.Contains("MoveFrom"));
    }

    [Theory(Timeout = Hang.AfterMs)]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_later_provider_is_a_problem(bool isGuest)
    {
        await _silo.StartAsync(isGuest ? _ => { } : silo => Configure(_silo.Use(silo)));
        if (isGuest)
            await _silo.StartGuestAsync(Configure);
        await _silo.RequireProviderProblemsAsync(
            "provider-replaced: grain storage 'Default'",
            "provider-replaced: grain storage 'x'",
            "provider-replaced: grain storage 'y'",
            "provider-replaced: reminder table",
            "provider-replaced: grain directory 'd'",
            "provider-replaced: journal storage"
        );

        static void Configure(ISiloBuilder silo)
        {
            LocalSilo.InDevelopment(silo).AddMemoryGrainStorageAsDefault().AddWriteOnceGrainStorage("x").AddMemoryGrainStorage("x");
            AddDatabase(silo.AddWriteOnceGrainStorage("y"), "y").UseWriteOnceReminders().UseInMemoryReminderService();
            silo.AddWriteOnceGrainDirectory("d").AddGrainDirectory("d", (_, _) => new NoGrainDirectory());
            silo.AddWriteOnceJournalStorage().Services.AddSingleton<IJournalStorageProvider, VolatileJournalStorageProvider>();
        }
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Outside_development_a_later_memory_provider_fails_the_start()
    {
        await _silo.RequireRefusalAsync("grain storage 'x'", silo => silo.AddWriteOnceGrainStorage("x").AddMemoryGrainStorage("x"));
        await _silo.RequireRefusalAsync("grain storage 'x'", silo => silo.AddMemoryGrainStorage("x"), "GrainStorage:x=WriteOnce");
        await _silo.RequireRefusalAsync("grain storage 'Default'", silo => _silo.Use(silo).AddMemoryGrainStorageAsDefault());
        await _silo.RequireRefusalAsync("reminder table", silo => silo.UseWriteOnceReminders().UseInMemoryReminderService());
        await _silo.RequireRefusalAsync("journal storage", silo =>
            silo.AddWriteOnceJournalStorage().Services.AddSingleton<IJournalStorageProvider, VolatileJournalStorageProvider>()
        );
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Code_that_replaces_a_configured_provider_is_a_problem()
    {
        await _silo.StartAsync(silo => LocalSilo.InDevelopment(silo).AddMemoryGrainStorage("x"), "GrainStorage:x=WriteOnce");
        await _silo.RequireProviderProblemsAsync("provider-replaced: grain storage 'x'");
    }

    [Theory(Timeout = Hang.AfterMs), InlineData(false), InlineData(true)]
    public async Task UseWriteOnce_replaces_an_earlier_default_in_memory(bool isSecondCall)
    {
        await _silo.StartAsync(silo => _silo.Use((isSecondCall ? _silo.Use(silo) : silo).AddMemoryGrainStorageAsDefault()));
        Assert.Equal(1, await CountAsync("Default"));
        await _silo.KillAndStartAsync();
        Assert.Equal(2, await CountAsync("Default"));
        await _silo.RequireProviderProblemsAsync();
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task An_earlier_reminder_table_is_replaced_with_a_notice_as_in_a_move()
    {
        await _silo.StartAsync(silo =>
        {
            silo.Services.AddSingleton<IReminderTable>(_ => throw new InvalidOperationException("The old table is not needed."));
            silo.UseWriteOnceReminders();
        });
        Assert.IsType<WriteOnceReminderTable>(_silo.Services.GetRequiredService<IReminderTable>());
        await _silo.RequireProviderProblemsAsync("provider-unused: reminder table");
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_wrapper_a_repeated_call_and_an_earlier_default_are_no_conflict()
    {
        await _silo.StartAsync(silo =>
        {
            SealingStorage.Add(AddDatabase(silo, "Default"));
            silo.AddWriteOnceGrainStorage("sealed").UseInMemoryReminderService().UseWriteOnceReminders().UseWriteOnceReminders();
        });
        Assert.IsType<SealingStorage>(Storage("sealed"));
        Assert.IsType<Database>(Storage("Default"));
        await _silo.RequireProviderProblemsAsync();
    }

    [Fact]
    public void Orleans_refuses_two_journal_storages_of_one_name()
    {
        Refuses(silo => silo.AddVolatileJournalStorage().AddWriteOnceJournalStorage());
        Refuses(silo => silo.AddWriteOnceJournalStorage().AddVolatileJournalStorage());

        static void Refuses(Action<ISiloBuilder> configure) =>
            Assert.Contains(
                "already registered",
                Assert.Throws<InvalidOperationException>(() => SiloHosts.Build(host => host.UseOrleans(configure))).Message
            );
    }

    private static ISiloBuilder AddDatabase(ISiloBuilder silo, string name) =>
        silo.ConfigureServices(services => services.AddGrainStorage(name, (_, _) => new Database()));

    private IGrainStorage Storage(string name) => _silo.Services.GetRequiredKeyedService<IGrainStorage>(name);

    private async Task<int> CountAsync(string storage)
    {
        var (grain, count) = (GrainId.Create("counter", storage), new GrainState<int>());
        await Storage(storage).ReadStateAsync("count", grain, count);
        count.State++;
        await Storage(storage).WriteStateAsync("count", grain, count);
        return count.State;
    }

    private sealed class Database : IGrainStorage
    {
        public Task ReadStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState) => throw new NotSupportedException();

        public Task WriteStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState) => throw new NotSupportedException();

        public Task ClearStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState) => throw new NotSupportedException();
    }
}
