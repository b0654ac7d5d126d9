using System.Buffers;
using System.Buffers.Binary;
using System.Text;
using Actors.Bench.Load;
using Actors.Bench.Systems;
using Actors.Bench.Systems.Actors;
using Actors.Protocol.Node;
using Actors.Protocol.Register;
using Actors.Storage.RocksDb;
using RocksDbSharp;

namespace Actors.Bench.Growth;

/// <summary>Puts decided registers into the stores of nodes that do not run, as if they had decided them long ago. It writes sorted files
/// once, and links them into each store: on one machine, a register takes its place on the disk and in the system's file cache
/// once.</summary>
/// <param name="count">How many; the same ones on every node.</param>
internal class StoreFiller(int count)
{
    private const int RegistersPerFile = 250_000,
        SpreadBits = 32,
        IdBytes = 16;
    private const string Letters = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";

    /// <summary>Whether the stores share their files, and so the file cache. Otherwise each has a copy.</summary>
    protected virtual bool SharesFiles => true;

    /// <summary>Key number such. The keys are in order, and spread over all names that begin with eight hexadecimal digits.</summary>
    public virtual string Key(int index) => $"{((long)index << SpreadBits) / count:x8}/grown";

    /// <summary>A new key somewhere among them.</summary>
    public static string NewKey() => $"{Random.Shared.NextInt64(1L << SpreadBits):x8}/{Guid.NewGuid():n}";

    /// <summary>Has nodes make their stores, and fills those of the first ones.</summary>
    /// <param name="system">The nodes, which do not run yet.</param>
    /// <param name="directory">Where their data goes.</param>
    /// <param name="stores">How many to fill.</param>
    /// <param name="cancellationToken">Ends it early.</param>
    public async Task FillNewAsync(ActorsSystem system, string directory, int stores, CancellationToken cancellationToken)
    {
        await using (var empty = await RunningSystem.StartAsync(system, directory, cancellationToken))
            await (await empty.ConnectAsync<IRegisterClient>()).DisposeAsync();
        await FillAsync(directory, stores, cancellationToken);
    }

    /// <summary>The same for nodes that have made their stores, and have stopped.</summary>
    public async Task FillAsync(string directory, int stores, CancellationToken cancellationToken)
    {
        var (files, links) = (Path.Combine(directory, "files"), Path.Combine(directory, "links"));
        Directory.CreateDirectory(files);
        await Parallel.ForAsync(0, (count + RegistersPerFile - 1) / RegistersPerFile, cancellationToken, (file, _) =>
        {
            Write(Path.Combine(files, $"{file:x8}.sst"), file * RegistersPerFile);
            return ValueTask.CompletedTask;
        });
        foreach (var (node, store) in ActorsSystem.Stores(directory).Take(stores))
        {
            UseRows(store, node);
            // A store takes the files that it is given away.
            var how = SharesFiles || node == ActorsHosts.NameOf(0) ? "--link" : "--reflink=never";
            await Tool.RunAsync("cp", ["--recursive", how, files, links], "cp", "apt-get install coreutils", cancellationToken);
            Add(Directory.GetFiles(links), store);
            Directory.Delete(links, recursive: true);
        }
        Directory.Delete(files, recursive: true);
    }

    /// <summary>What an acceptor has stored of a register.</summary>
    protected virtual AcceptorState Register(int index, ProposalId id, Random random)
    {
        var value = Encoding.UTF8.GetBytes($"\"{Text(random, Keys.ValueBytes - 2)}\"");
        return AcceptorState.Initial with { Chosen = new(id, new RegisterValue(value, "application/json")) };
    }

    /// <summary>A text with nothing in it that could be compressed away.</summary>
    protected static string Text(Random random, int length) => random.GetString(Letters, length);

    private void Write(string path, int first)
    {
        var random = new Random(first);
        var (record, row, name) = (new ArrayBufferWriter<byte>(), new StateRowBuilder(), new byte[StateRow.KeyBytesMax]);
        using var file = new SstFileWriter(ioOptions: Options());
        file.Open(path);
        for (var index = first; index < Math.Min(count, first + RegistersPerFile); index++)
        {
            var (register, state) = (new RegisterKey(Key(index)), Register(index, IdOf(random, index), random));
            if (PurgeList.TrySplitState(register, out var log, out var slot) && slot is { } only)
            {
                var key = StateRow.KeyOf(log, name).ToArray();
                row.Begin(floor: only);
                file.Put(
                    key,
                    row.TryPut(only, state) ? row.Seal(key).ToArray() : throw new BenchException("A state is too large for a row.")
                );
            }
            else
            {
                var key = Encoding.UTF8.GetBytes(register.Value);
                file.Put(key, RegisterRecord.Write(key, state, record).ToArray());
            }
        }
        file.Finish();
    }

    /// <summary>A node may have stopped before its cluster began the latest format.</summary>
    private static void UseRows(string directory, string node)
    {
        using var store = RocksDbRegisterStore.Open(directory, node);
        ((IRegisterStore)store).UseRows();
        while (store.IsConverted == false)
            store.ConvertPiece();
    }

    /// <summary>Files as a store writes them.</summary>
    private static ColumnFamilyOptions Options() =>
        new ColumnFamilyOptions()
            .SetCompression(new RocksDbStoreOptions().Compress ? Compression.Lz4 : Compression.No)
            .SetBlockBasedTableFactory(
                new BlockBasedTableOptions()
                    .SetFilterPolicy(BloomFilterPolicy.Create((int)DatabaseSettings.BloomBitsPerKey, false))
                    .SetIndexType(BlockBasedTableIndexType.TwoLevelIndex)
            );

    private static void Add(string[] files, string store)
    {
        using var held = StoreDirectory.Acquire(store);
        using var database = RocksDb.Open(
            new DbOptions(),
            held.Database,
            new ColumnFamilies(Options()) { { DatabaseSettings.MetaFamily, new ColumnFamilyOptions() } }
        );
        database.IngestExternalFiles(files, new IngestExternalFileOptions().SetMoveFiles(true));
    }

    private static ProposalId IdOf(Random random, int index)
    {
        var id = new byte[IdBytes];
        random.NextBytes(id);
        BinaryPrimitives.WriteInt32BigEndian(id, index + 1);
        return new ProposalId(new Guid(id, bigEndian: true));
    }
}
