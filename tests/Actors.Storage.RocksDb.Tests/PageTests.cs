using System.Text;
using System.Text.RegularExpressions;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Listing;
using Actors.Protocol.Register;
using static Actors.Storage.RocksDb.Tests.Sample;

namespace Actors.Storage.RocksDb.Tests;

public sealed class PageTests : IDisposable
{
    private readonly TempStore _directory = new();

    public void Dispose() => _directory.Dispose();

    [Theory, InlineData(1), InlineData(500), InlineData(1_000_000)]
    public void Pages_have_every_register_once_in_the_order_of_its_bytes(int bytesMax)
    {
        using var store = _directory.Open();
        RegisterKey[] odd = [new("a"), new("a/"), new("a\u0001"), new("ａ"), new("\U0001F600"), new(new string('z', RegisterKey.MaxBytes))];
        store.Write([.. Batch(0, 30), .. odd.Select(key => KeyValuePair.Create(key, Accepted(1)))], durable: true);

        var read = Pages(store, bytesMax).SelectMany(page => page.Registers).ToList();

        Assert.Equal(36, read.Count);
        Assert.All(read, register => Assert.Equal(store.Read(register.Key), register.Value));
        Assert.Equal(
            read.Select(register => register.Key).Order(Comparer<RegisterKey>.Create(ByBytes)),
            read.Select(register => register.Key)
        );
    }

    [Fact]
    public void A_page_is_bounded()
    {
        using var store = _directory.Open();
        store.Write(Batch(0, 1000), durable: true);
        Assert.InRange(Pages(store, 1000).Max(page => page.Registers.Count), 1, 30);
    }

    [Fact]
    public void A_list_passes_no_deleted_keys_beyond_its_prefix()
    {
        using var store = _directory.Open(options: new() { CollectStatistics = true, VerifyOnOpen = false });
        string[] logs = [.. Enumerable.Range(0, 2000).Select(number => $"grains/s/s/b{number}"), "grains/s/s/a"];
        store.Write([.. logs.Select(log => KeyValuePair.Create(new SlotKey(log, 1).Key, Accepted(1)))], durable: false);
        Array.ForEach(logs, log => store.Trim(new(log, 1)));
        ((IRegisterStore)store).Purge(logs[..^1], []);
        var before = Skipped();

        var page = new StoreRange(store, new(RangeKind.Heads, "log/grains/s/s/a", null, 10)).Read();

        Assert.Equal((1, null), (page.Registers.Count, page.Upto));
        Assert.InRange(Skipped() - before, 0, 10);

        long Skipped() => long.Parse(Regex.Match(store.Statistics, @"rocksdb\.number\.iter\.skip COUNT : (\d+)").Groups[1].Value);
    }

    [Fact]
    public void An_empty_store_is_one_empty_page()
    {
        using var store = _directory.Open();
        var page = Assert.Single(Pages(store, 1000));
        Assert.Empty(page.Registers);
    }

    [Fact]
    public void A_frozen_store_shows_nothing_that_is_written_later()
    {
        using var store = _directory.Open();
        store.Write(Batch(0, 30), durable: true);
        using var frozen = store.Freeze();
        store.Write(Batch(20, 30), durable: true);
        store.Trim(new SlotKey("a", 5));
        Assert.Equal(30, frozen.ReadPage(null, 1_000_000).Registers.Count);
        Assert.Equal(51, store.ReadPage(null, 1_000_000).Registers.Count);
    }

    [Fact]
    public void A_frozen_store_that_is_closed_says_so()
    {
        var store = _directory.Open();
        using var frozen = store.Freeze();
        using var second = store.Freeze();
        store.Reopen();
        Assert.Throws<StoreException>(() => frozen.ReadPage(null, 1));
        store.Dispose();
        Assert.Throws<StoreException>(() => second.ReadPage(null, 1));
    }

    private static IEnumerable<StorePage> Pages(IRegisterStore store, int bytesMax)
    {
        var page = store.ReadPage(null, bytesMax);
        yield return page;
        while (page.Upto is { } last)
            yield return page = store.ReadPage(last, bytesMax);
    }

    private static int ByBytes(RegisterKey one, RegisterKey other) =>
        Encoding.UTF8.GetBytes(one.Value).AsSpan().SequenceCompareTo(Encoding.UTF8.GetBytes(other.Value));
}
