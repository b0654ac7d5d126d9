using Actors.GrainState.Purges;
using Actors.GrainState.Versions;
using Actors.Protocol.Register;

namespace Actors.GrainState.Tests;

/// <summary>A part of a large state has any bytes, and must not be taken for a note.</summary>
public sealed class ExpiryNoteTests
{
    private const string Mark = "ff6669727374207365656e";

    [Theory]
    [InlineData(Mark + "0000000000000007" + "65", true)]
    [InlineData("fe6669727374207365656e" + "0000000000000007" + "65", false)]
    [InlineData(Mark + "000007", false)]
    [InlineData(Mark + "8000000000000007" + "65", false)]
    [InlineData(Mark + "7f00000000000007" + "65", false)]
    public void A_note_has_the_mark_and_a_time(string hex, bool isNote) =>
        Assert.Equal(
            isNote ? new ExpiryNote("e", new(7, TimeSpan.Zero)) : null,
            ExpiryNote.Of(new(ProposalId.New(), StateRecord.Part(0, Convert.FromHexString(hex))))
        );
}
