namespace Actors.Bench.Backups;

/// <summary>What can be measured alone of continuous backups.</summary>
internal enum ChainPart
{
    Writes,
    Increment,
    Full,
    Fold,
    Revert,
}
