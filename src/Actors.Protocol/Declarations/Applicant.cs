namespace Actors.Protocol.Declarations;

/// <summary>A silo that asks to be on the <see cref="Roster"/>, and the rules that refuse it.</summary>
/// <param name="Id">The silo.</param>
/// <param name="IsNode">Whether it is a node.</param>
/// <param name="Declaration">What it is.</param>
/// <param name="FormerServiceId">The ServiceId whose data it may leave behind; null if there is none.</param>
internal sealed record Applicant(SiloId Id, bool IsNode, SiloDeclaration Declaration, string? FormerServiceId)
{
    /// <summary>The scopes in which the roster shows no use of its ServiceId. Only their logs tell of data that an earlier release has
    /// stored, or that <see cref="FormerServiceId"/> has left behind.</summary>
    public List<ServiceScope> NewScopes(Roster roster) => ServiceScope.Of(Declaration).FindAll(scope => !HasData(scope, roster, logs: []));

    /// <summary>The silos on the roster that it cannot run beside: they look for the activations of one of its classes in another
    /// directory.</summary>
    public IEnumerable<SiloId> Rivals(Roster roster) =>
        from silo in roster.Silos()
        where !Id.Replaces(silo.Id, IsNode) && ClassElsewhere(silo.Declaration) is not null
        select silo.Id;

    /// <summary>Why it must not start, with the remedy; null if it may.</summary>
    /// <param name="logs">The names of the logs in its <see cref="NewScopes"/>.</param>
    /// <param name="running">Its <see cref="Rivals"/> that run.</param>
    public string? Refusal(Roster roster, IReadOnlyCollection<string> logs, IReadOnlyCollection<SiloId> running) =>
        ServiceIdRefusal(roster, logs) ?? MoveRefusal(roster) ?? DirectoryRefusal(roster, running);

    /// <summary>The roster with it, in place of its earlier start and of the rules that were kept for its classes.</summary>
    /// <param name="logs">The names of the logs in its <see cref="NewScopes"/>.</param>
    public Roster Enter(Roster roster, IReadOnlyCollection<string> logs)
    {
        var ids = new SortedDictionary<string, IReadOnlyList<string>>(roster.ServiceIds.ToDictionary(), StringComparer.Ordinal);
        // A node that only restarts does not bring back a ServiceId that was left behind.
        foreach (var scope in ServiceScope.Of(Declaration).Where(scope => Fits(scope, roster, logs)))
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
        var scopes = ServiceScope.Of(Declaration);
        if (scopes.Find(each => !Fits(each, roster, logs) && !RestartsUnchanged(each, roster)) is not { } scope)
            return null;
        var (own, other) = (Declaration.ServiceId, UsedIn(scope, roster, logs)[0]);
        var others = roster.Silos().Where(silo => silo.Declaration.ServiceId == other && !Id.Replaces(silo.Id, IsNode));
        var owners = Names.Of(others.Select(silo => silo.Id.Name)) is { Length: > 0 } names ? $", the ServiceId of {names}" : "";
        return Names.Of(scopes.Where(each => HasData(each, roster, logs)).Select(each => each.Name)) is { Length: > 0 } data
            ? $"The silo's ServiceId is '{own}', and the cluster's {scope.Name} are now stored under '{other}'{owners}. Both ids have "
                + $"been in use, and no data moves between them. To keep the {data} under '{own}', keep the ServiceId, and start a silo "
                + $"with FormerServiceId (Orleans:Clustering:FormerServiceId) = '{other}': that abandons the data under '{other}'. "
                + $"Change the ServiceId to '{other}' only to abandon the data under '{own}' instead."
            : $"The silo's ServiceId is '{own}', and the {scope.Name} of this cluster are stored under '{other}'{owners}. It would not "
                + $"find them. Set ClusterOptions.ServiceId (Orleans:ServiceId) to '{other}'. To leave them behind on purpose, set "
                + $"FormerServiceId (Orleans:Clustering:FormerServiceId) to '{other}'.";
    }

    /// <summary>Whether the silo finds the present data of a scope, or may leave that data behind.</summary>
    private bool Fits(ServiceScope scope, Roster roster, IReadOnlyCollection<string> logs) =>
        UsedIn(scope, roster, logs) is var used
        && (used.Count == 0 || used.Contains(Declaration.ServiceId) || used.Contains(FormerServiceId));

    /// <summary>Such a node does what it did before its stop. Refusing it would let one guest's setting cost the quorum.</summary>
    private bool RestartsUnchanged(ServiceScope scope, Roster roster) =>
        IsNode && Peers(scope, roster).Any(silo => Id.Replaces(silo, IsNode));

    /// <summary>Whether a scope may have data under the ServiceId of this silo.</summary>
    private bool HasData(ServiceScope scope, Roster roster, IReadOnlyCollection<string> logs) =>
        UsedIn(scope, roster, logs).Contains(Declaration.ServiceId)
        || Peers(scope, roster).Any()
        || logs.Any(log => scope.ServiceIdIn(log, Declaration.ServiceId) == Declaration.ServiceId);

    /// <summary>The silos on the roster that use a scope under the ServiceId of this silo.</summary>
    private IEnumerable<SiloId> Peers(ServiceScope scope, Roster roster) =>
        roster
            .Entries.Where(entry =>
                entry.Declaration.ServiceId == Declaration.ServiceId && ServiceScope.Of(entry.Declaration).Contains(scope)
            )
            .SelectMany(entry => entry.Silos);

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
            ? $"The silo's storage '{ended.Storage}' has MoveFrom = '{ended.From}', and the other silos have none. They have erased "
                + $"states of {Names.Of(ended.Purged.Where(Declaration.HasClass))} since, which would move in again. Remove MoveFrom. "
                + $"To move again on purpose, add the old storage under another name than '{ended.From}'."
            : null;

    private string? DirectoryRefusal(Roster roster, IReadOnlyCollection<SiloId> running)
    {
        var rivals = roster.Silos().Where(silo => running.Contains(silo.Id)).ToList();
        if (rivals is not [var (_, first), ..] || ClassElsewhere(first) is not { } type)
            return null;
        var (own, other) = (Declaration.Classes[type], first.Classes[type]);
        var names = Names.Of(rivals.Where(silo => silo.Declaration.Classes.GetValueOrDefault(type) == other).Select(silo => silo.Id.Name));
        return $"The silo's grain class '{type}' has the directory '{own}', and on {names} it has '{other}'. A grain could be active on "
            + "both sides. Stop these silos first, or give the class a new type name.";
    }

    private string? ClassElsewhere(SiloDeclaration other) =>
        Declaration.Classes.FirstOrDefault(own => other.Classes.TryGetValue(own.Key, out var directory) && directory != own.Value).Key;
}
