using System.Text.Json;
using Actors.GrainState.Transactions;
using Actors.Protocol.Register;

namespace Actors.GrainState.Versions;

/// <summary>
/// Finds the states that an unfinished transaction needs. Without its commit record, the other participants would undo a transaction that
/// has succeeded; without a prepared state, one would miss it. A silo may lack the class and the serializer, so the writer marks such a
/// version in the id of its proposal, which every release stores and backs up unchanged.
/// </summary>
internal static class OpenTransactions
{
    /// <summary>The second half of an id, which is no part of the ETag. No random id has it, because of its variant bits.</summary>
    public static ReadOnlySpan<byte> Mark => "open txn"u8;

    public static bool IsMarked(Proposal? version) => version?.Id.Value.ToByteArray().AsSpan().EndsWith(Mark) == true;

    /// <summary>Whether the latest version of a state has a commit record or a prepared state.</summary>
    /// <param name="log">The state.</param>
    /// <param name="mustShow">Whether only its JSON counts. A state that a wrapper hides is always marked.</param>
    /// <param name="read">That version, if the caller has just read it.</param>
    /// <exception cref="RegisterException">There was no answer.</exception>
    public static async Task<bool> AreInAsync(StateLog log, bool mustShow = false, StateVersion? read = null)
    {
        var latest = read ?? await log.FindAsync(0).ConfigureAwait(false);
        try
        {
            return (!mustShow && IsMarked(latest.Record))
                || (await log.LoadAsync(latest).ConfigureAwait(false) is (_, { } state) && AreIn(state.Span));
        }
        catch (InvalidDataException)
        {
            return false;
        }
    }

    /// <summary>Earlier releases and imports write no mark. If their state is JSON, it shows the same.</summary>
    private static bool AreIn(ReadOnlySpan<byte> state)
    {
        var json = new Utf8JsonReader(state, new JsonReaderOptions { MaxDepth = int.MaxValue });
        string? wanted = null;
        try
        {
            while (json.Read())
                if (json.TokenType is not JsonTokenType.PropertyName)
                    continue;
                else if (json.CurrentDepth == 1)
                    wanted =
                        IsNamed(ref json, TransactionRecords.PendingStates) ? "TransactionManager"
                        : IsNamed(ref json, TransactionRecords.Metadata) ? "WriteParticipants"
                        : null;
                else if (wanted is not null && IsNamed(ref json, wanted))
                    return true;
        }
        catch (Exception exception) when (exception is JsonException or InvalidOperationException)
        {
            // Another serializer has written it.
        }
        return false;
    }

    private static bool IsNamed(ref Utf8JsonReader json, string name) => name.Equals(json.GetString(), StringComparison.OrdinalIgnoreCase);
}
