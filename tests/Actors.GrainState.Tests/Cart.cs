namespace Actors.GrainState.Tests;

/// <summary>The state of a grain in tests of the storage.</summary>
internal sealed class Cart
{
    public int Items { get; set; }
    public string Note { get; set; } = "";
}
