using System.Text;
using Actors.Bench.Growth;
using Actors.Protocol.Register;

namespace Actors.Bench.Storage;

/// <summary>Fills stores with states of 200 bytes. Each has one version, and only its fast votes are stored, as 0.4 leaves it: that is the
/// most work for a list.</summary>
/// <param name="count">How many.</param>
internal class StateFiller(int count) : StoreFiller(count)
{
    public const string GrainType = "cart";

    private const int NoteLength = 200 - 11;

    /// <summary>The id of a grain.</summary>
    public static string GrainOf(int index) => $"{GrainType}/{index:D9}";

    public override string Key(int index) => new SlotKey($"grains/Default/state/{Uri.EscapeDataString(GrainOf(index))}", 0).Key.Value;

    public virtual byte[] NewState(Random random) => Encoding.UTF8.GetBytes($$"""{"Note":"{{Text(random, NoteLength)}}"}""");

    protected override AcceptorState Register(int index, ProposalId id, Random random) =>
        new(Ballot.Fast, new(Ballot.Fast, new(id, new RegisterValue(NewState(random), "application/vnd.actors.grain-state"))), null);
}
