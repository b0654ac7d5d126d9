namespace Actors.Protocol.Upgrades;

/// <summary>What the data of earlier formats lacks. No node serves in these formats, but their stores and backups open.</summary>
internal static class EarlierFormats
{
    /// <summary>The format of a record that names none.</summary>
    public const int Unnamed = 3;

    /// <summary>Whether the heirs of a configuration include those of the application's registers, also if it does not name that
    /// store.</summary>
    public static bool AssumesRegisters(int format) => format >= 10;

    /// <summary>Whether states record their lineage, and a backup its cluster and timeline.</summary>
    public static bool HasLineages(int format) => format >= 14;
}
