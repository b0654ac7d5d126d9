using Actors.Protocol.Node.Tables;
using Actors.Protocol.Register;
using Actors.Server.Clustering;

namespace Actors.Server.Membership;

/// <summary>
/// The versions of one cluster's membership table: version n is slot n of the log <c>membership/{cluster}</c>. Versions have no
/// gaps, because a silo proposes n + 1 only after it has learned that n is decided. <see cref="VersionLog{TTable}"/> decides what
/// to learn and what to forget.
/// </summary>
internal sealed class TableVersions(string clusterId, RetryingRegisters registers)
{
    /// <summary>How many versions a node's acceptor keeps when it forgets older ones.</summary>
    public const int KeptMin = 64;

    /// <summary>How many versions accumulate before it forgets some again.</summary>
    public const int KeptMax = 2 * KeptMin;

    private readonly Lock _lock = new();
    private readonly VersionLog<MemberTable> _log = new(
        KeySpace.MembershipLog(clusterId),
        MemberTable.Empty,
        MemberTableCodec.Decode,
        KeptMin,
        KeptMax
    );
    private volatile MemberTable? _last;
    private volatile bool _isLeaving;

    /// <summary>The latest version that this node knows. Other nodes may have written later ones.</summary>
    public MemberTable Known
    {
        get
        {
            lock (_lock)
                return _last ?? _log.Known;
        }
    }

    /// <summary>From now on there are no calls to the registers: the known silos count as the latest, and every change seems to succeed but
    /// has no effect.</summary>
    /// <remarks>Orleans tells the other silos of each change, under the next version. They would take it for the real one, and miss that
    /// this silo is declared dead. So the table goes on under a version that is older than what they know, and they ignore it.</remarks>
    public void Abandon()
    {
        lock (_lock)
            _last ??= new MemberTable(_log.Known.Version - 2, _log.Known.Rows);
    }

    /// <summary>The silo is stopping. If no quorum answers from now on, the silo is abandoned (see <see cref="Abandon"/>), because Orleans
    /// would otherwise try for minutes to leave. The other silos are stopped, too, or detect that it is gone.</summary>
    public void BeginLeaving() => _isLeaving = true;

    /// <summary>The cluster no longer exists. Like <see cref="Abandon"/>, but the latest version now has no silos, so
    /// Orleans ends this one.</summary>
    public void End() => _last = new MemberTable(Known.Version + 1, []);

    /// <summary>The register of a version.</summary>
    public RegisterKey Key(int version) => _log.SlotOf(version).Key;

    /// <summary>A version that was the latest at some moment during the call: see <see cref="VersionSearch"/>.</summary>
    /// <exception cref="ClusteringException">No quorum answered in time.</exception>
    public Task<MemberTable> LatestAsync(CancellationToken cancellationToken) => LatestAsync(registers, cancellationToken);

    /// <inheritdoc cref="LatestAsync(CancellationToken)"/>
    /// <param name="through">The registers for reading. Callers with their own registers do not delay the silo's reads and changes.</param>
    public async Task<MemberTable> LatestAsync(RetryingRegisters through, CancellationToken cancellationToken)
    {
        if (_last is { } last)
            return last;
        MemberTable latest;
        try
        {
            latest = await SearchAsync(through, cancellationToken);
        }
        catch (InvariantException exception)
        {
            throw new ClusteringException($"The membership table cannot be read: {exception.Message}", exception);
        }
        catch (ClusteringException) when (_isLeaving)
        {
            Abandon();
            return Known;
        }
        await ForgetAsync();
        return latest;
    }

    /// <summary>Asks a quorum for the latest version. Unlike <see cref="LatestAsync(CancellationToken)"/>, it never answers from memory.
    /// </summary>
    /// <returns>Null if this node asks no quorum any more, because its silo was abandoned or its cluster has ended.</returns>
    /// <exception cref="ClusteringException">No quorum answered in time.</exception>
    /// <exception cref="InvariantException">The table cannot be read.</exception>
    public async Task<MemberTable?> AskAsync(CancellationToken cancellationToken) =>
        _last is null ? await SearchAsync(registers, cancellationToken) : null;

    private async Task<MemberTable> SearchAsync(RetryingRegisters through, CancellationToken cancellationToken)
    {
        MemberTable latest;
        VersionSearch search;
        lock (_lock)
            (latest, search) = (_log.Known, _log.BeginSearch());
        while (search.Next is { } version)
        {
            var winner = await through.ReadAsync(Key(version), cancellationToken);
            lock (_lock)
                latest = _log.OnRead(search, winner) ?? latest;
        }
        return latest;
    }

    /// <summary>Claims a version that is not written yet. This binds no silo: see <see cref="JoinTurns"/>.</summary>
    /// <param name="attempt">How many of its claims were not used.</param>
    /// <returns>Whether no other caller has claimed it in this attempt.</returns>
    /// <exception cref="ClusteringException">No quorum answered in time.</exception>
    public async Task<bool> TryClaimAsync(int version, int attempt, CancellationToken cancellationToken)
    {
        var claim = new Proposal(ProposalId.New(), new RegisterValue(default, ""));
        return _last is not null || await registers.ProposeAsync(ClaimKey(version, attempt), claim, cancellationToken) == claim;
    }

    /// <summary>Makes <paramref name="next"/> the version after the one from which it was derived. False if another change has
    /// become that version.</summary>
    /// <exception cref="ClusteringException">The outcome is unknown: no quorum answered in time, and the change may still win; or the
    /// version has been forgotten meanwhile.</exception>
    public async Task<bool> TryAppendAsync(MemberTable next, CancellationToken cancellationToken)
    {
        if (_last is not null)
            return true;
        var proposal = new Proposal(ProposalId.New(), MemberTableCodec.Encode(next));
        Proposal winner;
        try
        {
            winner = await registers.ProposeAsync(Key(next.Version), proposal, cancellationToken);
        }
        catch (ClusteringException) when (_isLeaving)
        {
            Abandon();
            return true;
        }
        bool? won;
        lock (_lock)
            won = _log.OnProposed(next.Version, proposal, winner);
        await ForgetAsync();
        return won
            ?? throw new ClusteringException(
                $"Version {next.Version} of the membership table has been decided and "
                    + "forgotten since: whether it is this change is unknown. Read the table again."
            );
    }

    private RegisterKey ClaimKey(int version, int attempt) => new($"{KeySpace.Turns}{clusterId}/{version}/{attempt}");

    private Task ForgetAsync()
    {
        SlotKey? below;
        lock (_lock)
            below = _log.TryForget();
        return below is { } slot ? registers.ForgetAsync(slot) : Task.CompletedTask;
    }
}
