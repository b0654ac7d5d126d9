using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using Orleans.Storage;

namespace Actors.Server.Leaving;

/// <summary>What a feed keeps in another grain storage beside its copies: the version of its last batch, and pages with the ids of the
/// copies. A grain storage has no list, and the cluster forgets ids by a purge or a restore.</summary>
/// <param name="feed">The name of the feed.</param>
/// <param name="from">The name of the storage that has the originals.</param>
/// <param name="storage">The storage that has the copies.</param>
internal sealed class CopyIndex(string feed, string from, IGrainStorage storage)
{
    public const int Pages = 4096;

    /// <summary>The page that has the version.</summary>
    public const int Head = Pages;

    private const string Name = "actors-feed";

    /// <summary>States that some storage takes for the same one share a page.</summary>
    public static int PageOf(GrainStateId id) =>
        BinaryPrimitives.ReadUInt16BigEndian(SHA256.HashData(Encoding.UTF8.GetBytes(RowOf(id)))) % Pages;

    public static string EntryOf(GrainStateId id) =>
        string.Join('/', new[] { $"{id.Grain.Type}", $"{id.Grain.Key}", id.State }.Select(Uri.EscapeDataString));

    public GrainStateId IdOf(string entry)
    {
        var parts = Array.ConvertAll(entry.Split('/'), Uri.UnescapeDataString);
        return new(GrainId.Create(parts[0], parts[1]), parts[2], from);
    }

    public Task<GrainState<CopyPage>> ReadAsync(int page) => ReadAsync(Name, page);

    public Task WriteAsync(int page, GrainState<CopyPage> read) => storage.WriteStateAsync(Name, GrainOf(Name, page), read);

    /// <summary>Refuses a new copy that would overwrite that of another grain. If the head is found under another grain type too, the
    /// storage has keys like Orleans' ADO.NET provider.</summary>
    public async Task RequireOwnRowAsync(GrainStateId id, CopyPage page)
    {
        var row = RowOf(id);
        if (page.States.Find(entry => RowOf(IdOf(entry)) == row) is { } twin && (await ReadAsync($"{Name}-probe", Head)).RecordExists)
            throw new InvalidOperationException(
                $"The other storage has one row for the states '{id.State}' of {id.Grain} and {IdOf(twin).Grain}: it ignores the grain "
                    + "type, and reads a key as a number if it can. Copy each of these types to a storage of its own, or change a key."
            );
    }

    /// <summary>All by which Orleans' ADO.NET provider tells states apart.</summary>
    private static string RowOf(GrainStateId id) =>
        id.Grain.TryGetGuidKey(out var guid, out var extension) ? $"{id.State}/{guid:N}+{extension}"
        : id.Grain.TryGetIntegerKey(out var number, out extension) ? $"{id.State}/{number:X}+{extension}"
        : $"{id.State}/0+{id.Grain.Key}";

    private GrainId GrainOf(string type, int page) => GrainId.Create(type, $"page-{page}-{feed}");

    private async Task<GrainState<CopyPage>> ReadAsync(string type, int page)
    {
        var read = new GrainState<CopyPage>(new());
        await storage.ReadStateAsync(Name, GrainOf(type, page), read);
        read.State ??= new();
        return read;
    }
}

/// <summary>A page of a <see cref="CopyIndex"/>. Orleans' JSON stores the name of this class.</summary>
[GenerateSerializer, Alias("actors.copy-page")]
internal sealed class CopyPage
{
    [Id(0)]
    public long Version { get; set; }

    [Id(1)]
    public List<string> States { get; set; } = [];

    /// <summary>In the head, the <see cref="StateBatch.Owner"/>.</summary>
    [Id(2)]
    public string? Owner { get; set; }

    /// <summary>The <see cref="ETags"/> count only if the head has the same series. The copies of 0.7 have neither.</summary>
    [Id(3)]
    public string? Series { get; set; }

    /// <summary>The ETag that the feed has left on each copy, if it is known.</summary>
    [Id(4)]
    public Dictionary<string, string>? ETags { get; set; }

    /// <summary>In the head, whether a backfill has ended in this series. Until then, the feed replaces states that it finds.</summary>
    [Id(5)]
    public bool IsFilled { get; set; }

    /// <summary>The ETag that a copy has unless another writer has changed it: empty for no copy, and null if unknown.</summary>
    public string? ETagOf(string entry, CopyPage head) =>
        !States.Contains(entry) ? (head.IsFilled ? "" : null)
        : Series is not null && Series == head.Series ? ETags?.GetValueOrDefault(entry)
        : null;
}
