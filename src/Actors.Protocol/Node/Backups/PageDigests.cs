using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Backups;

/// <summary>The sources of a backup mostly hold the same values. So one sends them, and the others a <see cref="ValueDigest"/> of
/// each.</summary>
internal static class PageDigests
{
    /// <summary>Smaller values, such as floors, travel as they are.</summary>
    private const int BytesMin = 64;

    /// <summary>A page with digests.</summary>
    public static StorePage Of(StorePage page) =>
        page with
        {
            Registers =
            [
                .. page.Registers.Select(row =>
                    ValueDigest.Replaces(row.Value.Held, BytesMin) ? new(row.Key, ValueDigest.Of(row.Value)) : row
                ),
            ],
        };

    /// <summary>A page with its values again, as far as both pages reach; null if the whole page lacks one of them.</summary>
    public static StorePage? Resolve(StorePage digests, StorePage whole)
    {
        var rows = new List<KeyValuePair<RegisterKey, AcceptorState>>(digests.Registers.Count);
        foreach (var (key, states) in StorePage.ByKey([digests, whole]))
            if (states[0] is not { } state)
                continue;
            else if (state.Held is not { } shown || !ValueDigest.Is(shown))
                rows.Add(new(key, state));
            else if (states[1]?.Held is { } value && ValueDigest.Shows(shown, value))
                rows.Add(
                    new(
                        key,
                        state.Chosen is null
                            ? state with
                            {
                                Accepted = state.Accepted! with { Proposal = value },
                            }
                            : state with
                            {
                                Chosen = value,
                            }
                    )
                );
            else if (BackupPages.IsBackedUp(key))
                return null;
        return digests with { Registers = rows, Upto = StorePage.EndOf([digests, whole]) };
    }
}
