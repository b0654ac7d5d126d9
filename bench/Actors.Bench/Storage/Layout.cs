namespace Actors.Bench.Storage;

/// <summary>Where the application runs.</summary>
internal enum Layout
{
    /// <summary>On three nodes.</summary>
    Nodes,

    /// <summary>On three guests, beside three nodes without it.</summary>
    Guests,
}
