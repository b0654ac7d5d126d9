namespace Actors.Simulation.Heirs;

/// <summary>A named mistake that the checkers of <see cref="HeirWorld"/> must catch. Each leaves out one guard.</summary>
/// <param name="Name">The name on the command line.</param>
/// <param name="Checker">The checker that must notice it.</param>
internal sealed record HeirSabotage(string Name, string Checker)
{
    /// <summary>Add or replace a node whose kinds of stores differ from the cluster's.</summary>
    public static readonly HeirSabotage AcceptAnyStores = new("accept-any-stores", "Refusal");

    /// <summary>Declare an inheritance finished without the store of the registers.</summary>
    public static readonly HeirSabotage SettleWithoutStore = new("settle-without-store", "Settled");

    /// <summary>Delete displaced copies although a node has never had that store.</summary>
    public static readonly HeirSabotage DeleteWithoutStore = new("delete-without-store", "Deletion");

    /// <summary>Vote with a store that was added later, whatever it has missed.</summary>
    public static readonly HeirSabotage VoteWithEmptyStore = new("vote-with-empty-store", "Agreement");

    /// <summary>Refuse the store of each former heir, also if the whole cluster adds it later.</summary>
    public static readonly HeirSabotage RefuseEveryLateStore = new("refuse-every-late-store", "Progress");

    /// <summary>Inherit only after the start.</summary>
    public static readonly HeirSabotage InheritAfterStart = new("inherit-after-start", "Progress");

    /// <summary>Give an heir pages only after the start.</summary>
    public static readonly HeirSabotage SourceAfterStart = new("source-after-start", "Progress");

    /// <summary>Step to the present format although an heir has not finished.</summary>
    public static readonly HeirSabotage StepUnsettled = new("step-unsettled", "Agreement");

    public static readonly IReadOnlyList<HeirSabotage> All =
    [
        AcceptAnyStores,
        SettleWithoutStore,
        DeleteWithoutStore,
        VoteWithEmptyStore,
        RefuseEveryLateStore,
        InheritAfterStart,
        SourceAfterStart,
        StepUnsettled,
    ];

    /// <summary>The first world in which the mistake is caught; null if it is not. Its seed is the number of worlds needed.</summary>
    public HeirWorld? Catch(int worldsMax) =>
        Enumerable
            .Range(1, worldsMax)
            .Select(seed => new HeirWorld(seed, this).Run())
            .FirstOrDefault(world => world.Violation?.Checker == Checker);
}
