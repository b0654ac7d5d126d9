using System.Runtime.CompilerServices;

/// <summary>Keeps a store of 0.6 half-converted for minutes, as a large store would be.</summary>
internal static class SlowConversion
{
    [UnsafeAccessor(UnsafeAccessorKind.StaticField)]
    public static extern ref double? StatesPerSecond(
        [UnsafeAccessorType("Actors.Server.Compaction.ConversionJob, Actors.Server")] object? _
    );
}
