using Actors.Operations;
using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Backups;
using CsCheck;

namespace Actors.Server.Tests;

/// <summary>Drawn directories with a cut each minute. Only the test knows the true minute of each cut.</summary>
public sealed class RetentionTests
{
    private const int Year = 525_600;

    private static readonly Timeline Own = new("own", []),
        Foreign = new("foreign", []);
    private static readonly DateTimeOffset Start = new(2030, 1, 1, 0, 0, 0, TimeSpan.Zero);
    private static readonly Gen<int> Error = OneOf(0, 0, 0, 5, -5, 120, -120, Year, -Year),
        Keep = Gen.Int[1, 20];

    private static readonly Gen<Drawn[]> Directories = Gen.Select(
        Gen.Int[1, 8],
        OneOf(0, 0, 1, 50),
        Error,
        Gen.Int[0, 4],
        Gen.Bool,
        (cuts, outage, error, cluster, isIntact) => new Drawn(cuts, outage, error, cluster == 0, isIntact)
    ).Array[1, 10];

    [Fact]
    public Task No_clock_deletes_what_the_window_needs() =>
        Gen.Select(Directories, Keep, Error)
            .SampleAsync(
                async (drawn, keep, error) =>
                {
                    var (catalog, cuts) = await WriteAsync(drawn, error);
                    var own = cuts.FindAll(cut => cut.Chain.Timeline == Own);
                    var needed = own.Skip(own.FindLastIndex(cut => cut.Minute <= cuts[^1].Minute - keep)).Select(cut => cut.Chain);
                    Assert.Empty(Retention.Of(catalog, Own, TimeSpan.FromMinutes(keep)).Expired.Intersect(needed));
                },
                iter: 1000
            );

    [Fact]
    public Task Other_clusters_and_the_last_intact_chain_stay_also_on_a_full_volume_and_are_listed() =>
        Gen.Select(Directories, Keep, Error, Gen.Bool)
            .SampleAsync(
                async (drawn, keep, error, needsRoom) =>
                {
                    var (catalog, cuts) = await WriteAsync(drawn, error);
                    var (_, expired, kept) = Retention.Of(catalog, Own, TimeSpan.FromMinutes(keep), needsRoom);
                    var intact = cuts.FindLast(cut => cut.Chain.Timeline == Own && cut.Chain.IsIntact).Chain;
                    Assert.All(expired, chain => Assert.True(chain.Timeline == Own && intact is not null && chain != intact));
                    Assert.Equal(
                        catalog.Chains.Except(expired).Where(chain => chain.Last!.TakenAt < catalog.Now.AddMinutes(-keep)),
                        kept.Select(each => each.Chain)
                    );
                },
                iter: 1000
            );

    [Fact]
    public Task Without_faults_exactly_the_chains_before_the_window_expire() =>
        Gen.Select(Gen.Int[1, 8].Array[1, 10], Keep)
            .SampleAsync(
                async (lengths, keep) =>
                {
                    var (catalog, _) = await WriteAsync(
                        [.. lengths.Select(cuts => new Drawn(cuts, 0, 0, IsForeign: false, IsIntact: true))],
                        0
                    );
                    Assert.Equal(
                        catalog.Chains.Where(chain => chain.Last!.TakenAt < catalog.Now.AddMinutes(-keep)),
                        Retention.Of(catalog, Own, TimeSpan.FromMinutes(keep)).Expired
                    );
                }
            );

    private static Gen<int> OneOf(params int[] values) => Gen.Int[0, values.Length - 1].Select(at => values[at]);

    private static async Task<(BackupCatalog Catalog, List<(BackupChain Chain, int Minute)> Cuts)> WriteAsync(Drawn[] chains, int error)
    {
        var (cuts, minute) = (new List<(BackupChain Chain, int Minute)>(), 0);
        var position = new ChainPosition(1, 0, new Dictionary<string, NoteCursor>(), [], IsProvisional: false);
        foreach (var drawn in chains)
        {
            var chain = new BackupChain(new($"{minute += drawn.Outage}")) { IsIntact = drawn.IsIntact };
            for (var number = 0; number < drawn.Cuts; number++)
            {
                cuts.Add((chain, ++minute));
                var header = new BackupHeader(Guid.NewGuid(), Start.AddMinutes(minute + drawn.Error), ["n1"], 1, 1, 15)
                {
                    Timeline = drawn.IsForeign ? Foreign : Own,
                    Sequences = new Dictionary<string, long> { ["n1"] = minute },
                };
                var file = await BackupFile.CreateAsync(
                    Stream.Null,
                    header,
                    default,
                    new(default, default, number, TimeSpan.FromMinutes(1))
                );
                chain.Add(file, position);
                if (number == 0)
                    chain.Complete(file, position);
            }
        }
        return (new("", cuts.Select(cut => cut.Chain).Distinct(), [], Start.AddMinutes(minute + error)), cuts);
    }

    /// <param name="Outage">The minutes without a cut before the chain.</param>
    /// <param name="Error">By how many minutes all clocks were wrong meanwhile.</param>
    private sealed record Drawn(int Cuts, int Outage, int Error, bool IsForeign, bool IsIntact);
}
