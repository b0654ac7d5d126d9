namespace Actors.Server.Hosting;

/// <summary>The last stage of a silo's stop, in which it waits for the other silos that stop.</summary>
internal sealed class Goodbye
{
    private volatile bool _hasBegun;

    public bool HasBegun
    {
        get => _hasBegun;
        set => _hasBegun = value;
    }
}
