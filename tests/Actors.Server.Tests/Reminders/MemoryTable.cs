using System.Collections.Concurrent;
using Actors.GrainState.Versions;
using Actors.Infrastructure;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Node.Listing;
using Actors.Protocol.Register;
using Actors.Protocol.Reminders;
using Actors.Server.Background;
using Actors.Server.Node;
using Actors.Server.Reminders;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Orleans.Configuration;

namespace Actors.Server.Tests;

/// <summary>The reminder table of one silo, without the silo.</summary>
internal sealed class MemoryTable : ILogRegisters, IReminderSilos, IDisposable
{
    public static readonly DateTime Start = new(2026, 12, 18, 12, 0, 0, DateTimeKind.Utc);

    private readonly ILogRegisters _real;
    private readonly ServiceProvider _services;
    private int _listed;

    public MemoryTable(ILogRegisters real, string serviceId = "default", TimeProvider? jobTime = null)
    {
        _real = real;
        _services = new ServiceCollection()
            .AddLogging()
            .AddSingleton(new Scheduler(jobTime ?? TimeProvider.System))
            .AddSingleton<IRegisters>(this)
            .AddSingleton(new SiloRegisters(this, null!))
            .AddSingleton(new GrainLogs(() => this, TimeSpan.FromSeconds(30), TimeProvider.System))
            .AddSingleton<IReminderSilos>(this)
            .AddSingleton<IReminderTable>(_ => Table!)
            .BuildServiceProvider();
        var cluster = Options.Create(new ClusterOptions { ServiceId = serviceId });
        Table = new(_services, cluster, Options.Create(new ReminderOptions()), TimeProvider.System, this);
    }

    public WriteOnceReminderTable Table { get; }

    public ReminderStore Store => Table.Store;

    public int Format => FormatRange.V16;

    /// <summary>Whether the other silos have declared this one dead.</summary>
    public bool IsDead { get; set; }

    /// <summary>What it has told the owners.</summary>
    public ConcurrentQueue<(ChangeNotice Notice, bool EndsTicks)> Told { get; } = [];

    /// <summary>How many rows it has got in pages.</summary>
    public int Listed => _listed;

    /// <summary>Runs before each proposal, trim and page, and gets the key or the prefix.</summary>
    public Func<string, Task> Before { get; set; } = _ => Task.CompletedTask;

    public static ReminderEntry Entry(string grain, string name = "r", string type = "test") =>
        new()
        {
            GrainId = GrainId.Create(type, grain),
            ReminderName = name,
            StartAt = Start,
            Period = TimeSpan.FromMinutes(1),
        };

    /// <summary>Another store on this silo.</summary>
    public ReminderStore NewStore(bool isOnlyShown, Func<CancellationToken, Task<int>> countEarlier) =>
        new(_services, "default", isOnlyShown, countEarlier);

    public async Task<Outcome> ProposeSystemAsync(SystemKey key, Proposal proposal, CancellationToken cancellationToken)
    {
        await Before(key.Key.Value);
        return await _real.ProposeSystemAsync(key, proposal, cancellationToken);
    }

    async Task<StorePage> ILogRegisters.ReadRangeAsync(RangeRequest request, CancellationToken cancellationToken)
    {
        await Before(request.Prefix);
        var page = await _real.ReadRangeAsync(RangeCodec.Decode(RangeCodec.Encode(request)), cancellationToken);
        Interlocked.Add(ref _listed, page.Registers.Count);
        return page;
    }

    public Task<Outcome> ProposeAsync(RegisterKey key, Proposal proposal, CancellationToken cancellationToken) =>
        _real.ProposeAsync(key, proposal, cancellationToken);

    public Task<Outcome> ReadAsync(RegisterKey key, CancellationToken cancellationToken) => _real.ReadAsync(key, cancellationToken);

    public Task<Proposal> WaitAsync(RegisterKey key, CancellationToken cancellationToken) => _real.WaitAsync(key, cancellationToken);

    public async Task<int> TrimAsync(SlotKey below, CancellationToken cancellationToken)
    {
        await Before(below.FloorKey.Value);
        return await _real.TrimAsync(below, cancellationToken);
    }

    public void Dispose() => Table.Dispose();

    Task IReminderSilos.ConfirmAsync() => IsDead ? Task.FromException(new SiloUnavailableException()) : Task.CompletedTask;

    Task<int> IReminderSilos.CountEarlierAsync(CancellationToken cancellationToken) => Task.FromResult(0);

    Task IReminderSilos.TellAsync(ReminderKey key, ChangeNotice notice, bool endsTicks)
    {
        Told.Enqueue((notice, endsTicks));
        return Task.CompletedTask;
    }

    void IReminderSilos.Purge(List<string> logs) { }
}
