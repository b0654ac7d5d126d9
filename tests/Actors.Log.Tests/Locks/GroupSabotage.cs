namespace Actors.Log.Tests;

/// <summary>What is made wrong in a <see cref="GroupWorld"/>.</summary>
internal enum GroupSabotage
{
    None,

    /// <summary>A holder counts the leases of a group from the answer.</summary>
    CountsFromTheAnswer,

    /// <summary>A holder takes the answer to a joint renewal for all its locks, although one may have been taken.</summary>
    BelievesInTheWholeGroup,

    /// <summary>A holder relies on a joint renewal whose outcome it does not know.</summary>
    BelievesAnUnknownOutcome,

    /// <summary>A grant ends although its group was renewed meanwhile.</summary>
    EndsWhatItsGroupRenewed,

    /// <summary>A holder renews its locks of both leases as one group, with the shorter lease.</summary>
    MixesLeases,

    /// <summary>A holder renews a group before the machine has the rules for it.</summary>
    DoesNotWaitForTheRules,

    /// <summary>A node goes on with the first rules, which ignore a joint renewal, as 0.4 would if it did not stop.</summary>
    KeepsTheFirstRules,

    /// <summary>Tokens begin anew after a restore, so a holder from before takes another's grant for its own.</summary>
    RepeatsTokensAfterARestore,
}
