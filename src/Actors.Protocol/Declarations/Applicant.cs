namespace Actors.Protocol.Declarations;

/// <summary>A silo that asks to be on the <see cref="Roster"/>, and the rules that refuse it.</summary>
/// <param name="Id">The silo.</param>
/// <param name="IsNode">Whether it is a node.</param>
/// <param name="Declaration">What it is.</param>
/// <param name="FormerServiceId">The ServiceId whose data it may leave behind; null if there is none.</param>
internal sealed record Applicant(SiloId Id, bool IsNode, SiloDeclaration Declaration, string? FormerServiceId)
{
    /// <summary>The scopes for which the roster has no ServiceId yet. An earlier release may have left data in them.</summary>
    public List<ServiceScope> NewScopes(Roster roster) =>
        ServiceScope.Of(Declaration).FindAll(scope => !roster.ServiceIds.ContainsKey(scope.Name));

    /// <summary>The silos on the roster that it cannot run beside: they look for the activations of one of its classes in another
    /// directory.</summary>
    public IEnumerable<SiloId> Rivals(Roster roster) =>
        from silo in roster.Silos()
        where !Id.Replaces(silo.Id, IsNode) && ClassElsewhere(silo.Declaration) is not null
        select silo.Id;

    /// <summary>Why it must not start, with the remedy; null if it may.</summary>
    /// <param name="roster">The roster.</param>
    /// <param name="logs">The names of the logs in its <see cref="NewScopes"/>.</param>
    /// <param name="running">Its <see cref="Rivals"/> that run.</param>
    public string? Refusal(Roster roster, IReadOnlyCollection<string> logs, IReadOnlyCollection<SiloId> running) =>
        ServiceIdRefusal(roster, logs) ?? MoveRefusal(roster) ?? DirectoryRefusal(roster, running);

    /// <summary>The roster with it, in place of its earlier start and of the rules that were kept for its classes.</summary>
    /// <param name="roster">The roster.</param>
    /// <param name="logs">The names of the logs in its <see cref="NewScopes"/>.</param>
    public Roster Enter(Roster roster, IReadOnlyCollection<string> logs)
    {
        var ids = new SortedDictionary<string, IReadOnlyList<string>>(roster.ServiceIds.ToDictionary(), StringComparer.Ordinal);
        foreach (var scope in ServiceScope.Of(Declaration))
            ids[scope.Name] = [.. UsedIn(scope, roster, logs).Where(id => id != FormerServiceId).Union([Declaration.ServiceId])];
        return roster.Without(silo => Id.Replaces(silo, IsNode)).With(Id, Declaration).CoveredBy([Declaration]) with
        {
            ServiceIds = ids,
            Moves = [.. roster.Moves.UnionBy(Moves(), move => (move.Storage, move.From))],
        };
    }

    /// <inheritdoc cref="Refusal"/>
    public string? ServiceIdRefusal(Roster roster, IReadOnlyCollection<string> logs)
    {
        var own = Declaration.ServiceId;
        foreach (var scope in ServiceScope.Of(Declaration))
        {
            var used = UsedIn(scope, roster, logs);
            if (used.Count == 0 || used.Contains(own) || used.Contains(FormerServiceId))
                continue;
            var others = roster.Silos().Where(silo => silo.Declaration.ServiceId == used[0] && !Id.Replaces(silo.Id, IsNode));
            return $"Its ServiceId is '{own}', and the {scope.Name} of this cluster are stored under '{used[0]}'"
                + (Names.Of(others.Select(silo => silo.Id.Name)) is { Length: > 0 } names ? $", the ServiceId of {names}" : "")
                + $". It would not find them. Set ClusterOptions.ServiceId (Orleans:ServiceId) to '{used[0]}'. To leave them behind on "
                + $"purpose, set FormerServiceId (Orleans:Clustering:FormerServiceId) to '{used[0]}'.";
        }
        return null;
    }

    /// <summary>Logs count only once: a silo that is refused after it has joined may leave its own.</summary>
    private IReadOnlyList<string> UsedIn(ServiceScope scope, Roster roster, IReadOnlyCollection<string> logs) =>
        roster.ServiceIds.GetValueOrDefault(scope.Name)
        ?? [.. logs.Select(log => scope.ServiceIdIn(log, Declaration.ServiceId)).OfType<string>().Distinct()];

    private IEnumerable<Move> Moves() =>
        from storage in Declaration.Storages()
        let other = storage.ValueOf(SettingNames.MoveFrom)
        where other is not null
        select new Move(storage.Name, other, Purged: []);

    private string? MoveRefusal(Roster roster) =>
        roster.Moves.FirstOrDefault(move =>
            move.Purged.Any(Declaration.HasClass) && Moves().Any(own => (own.Storage, own.From) == (move.Storage, move.From))
        )
            is { } ended
            ? $"Its storage '{ended.Storage}' has MoveFrom = '{ended.From}', and the other silos have none. They have erased states of "
                + $"{Names.Of(ended.Purged.Where(Declaration.HasClass))} since, which would move in again. Remove MoveFrom. To move again "
                + $"on purpose, add the old storage under another name than '{ended.From}'."
            : null;

    private string? DirectoryRefusal(Roster roster, IReadOnlyCollection<SiloId> running)
    {
        var rivals = roster.Silos().Where(silo => running.Contains(silo.Id)).ToList();
        if (rivals is not [var (_, first), ..] || ClassElsewhere(first) is not { } type)
            return null;
        var (own, other) = (Declaration.Classes[type], first.Classes[type]);
        var names = Names.Of(rivals.Where(silo => silo.Declaration.Classes.GetValueOrDefault(type) == other).Select(silo => silo.Id.Name));
        return $"Its grain class '{type}' has the directory '{own}', and on {names} it has '{other}'. A grain could be active on both "
            + "sides. Stop these silos first, or give the class a new type name.";
    }

    private string? ClassElsewhere(SiloDeclaration other) =>
        Declaration.Classes.FirstOrDefault(own => other.Classes.TryGetValue(own.Key, out var directory) && directory != own.Value).Key;
}
