using System.Text.Json.Serialization;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Identity;

/// <summary>The progress of a restore. A store writes it before the first register of a backup, and at each later stage. Before
/// <see cref="RestoreStage.Open"/> its node votes on nothing, not even after a crash.</summary>
/// <param name="Backup">The id of the backup.</param>
/// <param name="Attempt">The id of the attempt to restore it. Two attempts write different marks into the logs, so their parts must not
/// mix.</param>
/// <param name="Stage">The stage that the store has reached.</param>
internal sealed record RestoreRecord(
    Guid Backup,
    Guid Attempt,
    RestoreStage Stage,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] bool IsDrill = false
)
{
    /// <summary>The hexadecimal digits in the id of a moment, a timeline or a cluster.</summary>
    public const int IdLength = 12;

    /// <summary>Why a store answers nothing during a restore.</summary>
    public const string UnderWay = "A backup is being restored. If that was interrupted, run the same command again.";

    private const int PageBytes = 1 << 20;

    private const string ContentType = "application/vnd.actors.restore+json";

    /// <summary>The id of a backup as operators see and type it.</summary>
    public static string MomentOf(Guid backup) => $"{backup:N}"[..IdLength];

    /// <summary>How a store with a part of one moment refuses any other. A caller finds that moment by this sentence.</summary>
    public static string Unfinished(string moment) => $"The restore of moment {moment} is unfinished.";

    /// <summary>The record of a store; null if nothing was restored into it.</summary>
    /// <param name="read">Reads the store: see <see cref="IRegisterStore.Read"/>.</param>
    public static RestoreRecord? Of(Func<RegisterKey, AcceptorState> read) =>
        OwnRecord.In(read(NodeKeys.OwnRestore), NodeJson.Default.RestoreRecord);

    /// <summary>Whether a store accepts a backup: the store is new, or its restore is incomplete.</summary>
    public static bool IsMissing(IRegisterStore store) =>
        Of(store.Read) is { } record ? record.Stage != RestoreStage.Open : FirstUse(store) is null;

    /// <summary>The first register in the store that an application has caused; null if the store is new.</summary>
    internal static RegisterKey? FirstUse(IRegisterStore store)
    {
        RegisterKey? after = null;
        do
        {
            var page = store.ReadPage(after, PageBytes);
            foreach (var (key, _) in page.Registers)
                if (KeySpace.KindOfAny(key) != KeyKind.Identity && !RosterLogs.Have(key))
                    return key;
            after = page.Upto;
        } while (after is not null);
        return null;
    }

    /// <summary>The record as a state of the store.</summary>
    internal AcceptorState ToState() =>
        AcceptorState.Initial with
        {
            Chosen = OwnRecord.ToProposal(NodeKeys.OwnRestore, this, NodeJson.Default.RestoreRecord, ContentType),
        };
}

/// <summary>The stage of a store's restore.</summary>
internal enum RestoreStage
{
    /// <summary>The store may hold only a part of the backup.</summary>
    Begun,

    /// <summary>The store holds the whole backup durably. Other stores may not.</summary>
    Whole,

    /// <summary>All stores hold the whole backup. Only now does the node vote.</summary>
    Open,
}
