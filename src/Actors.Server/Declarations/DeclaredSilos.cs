using System.Collections.Concurrent;
using System.Text.Json;
using Actors.Protocol.Declarations;
using Actors.Server.Calls;
using Orleans.Metadata;

namespace Actors.Server.Declarations;

/// <summary>An active silo.</summary>
/// <param name="Name">Its name. Guests may share one.</param>
/// <param name="Manifest">Its grain classes and interfaces; null if it has not answered.</param>
/// <param name="Declaration">Null if it has not answered, or has no part of this library.</param>
internal sealed record RunningSilo(string Name, SiloAddress Address, GrainManifest? Manifest, SiloDeclaration? Declaration)
{
    public SiloId Id => new(Name, Address.ToParsableString());

    public bool HasAnswered => Manifest is not null;

    /// <summary>Why the silo has not answered; null if it has.</summary>
    public string? SilentBecause { get; init; }

    /// <summary>Whether it has declared that it runs no application.</summary>
    public bool IsServer => Declaration?.IsServer() == true;

    /// <summary>Makes a call to this silo.</summary>
    /// <exception cref="UnknownOutcomeException">The silo does not answer.</exception>
    public async Task<T> AskAsync<T>(Func<Task<T>> call, CancellationToken cancellationToken)
    {
        try
        {
            return await call().WaitAsync(cancellationToken);
        }
        catch (Exception exception) when (exception is TimeoutException or OrleansException)
        {
            throw new UnknownOutcomeException(
                $"Silo '{Name}' has not confirmed the call: {NodeCalls.ReasonOf(Name, exception)}",
                "The call may still take effect. Retry the call.",
                exception
            );
        }
    }
}

/// <summary>Finds out what the active silos are. Each is asked once, and no answer needs a quorum.</summary>
internal sealed class DeclaredSilos(
    SiloService<IDeclarationService> service,
    OwnDeclaration own,
    ILocalSiloDetails local,
    IClusterMembershipService members,
    IClusterManifestProvider manifests,
    [OwnClock] TimeProvider time
)
{
    private static readonly TimeSpan ManifestPause = TimeSpan.FromMilliseconds(20);

    private readonly ConcurrentDictionary<SiloAddress, RunningSilo> _known = new();

    /// <summary>The declaration of this silo.</summary>
    public SiloDeclaration Own => own.Value;

    /// <summary>All active silos, in the order of their names.</summary>
    /// <param name="timeout">How long to wait for a silo that has never answered.</param>
    public Task<RunningSilo[]> AllAsync(TimeSpan timeout, CancellationToken cancellationToken) =>
        Task.WhenAll(
            members
                .CurrentSnapshot.Members.Values.Where(member => member.Status == SiloStatus.Active)
                .OrderBy(member => member.Name, StringComparer.Ordinal)
                .Select(member => FindAsync(member, timeout, cancellationToken))
        );

    /// <summary>One active silo.</summary>
    /// <param name="member">Its row in the membership.</param>
    /// <param name="timeout">How long to wait if it has never answered.</param>
    public async Task<RunningSilo> FindAsync(ClusterMember member, TimeSpan timeout, CancellationToken cancellationToken)
    {
        var address = member.SiloAddress;
        if (address.Equals(local.SiloAddress))
            return new(member.Name, address, manifests.LocalGrainManifest, Own);
        if (_known.TryGetValue(address, out var known))
            return known;
        ForgetDead();
        var reply = await NodeCalls.AskAsync(member.Name, AskAsync, timeout, time, cancellationToken);
        return reply.Value ?? new(member.Name, address, Manifest: null, Declaration: null) { SilentBecause = ReasonOf(reply.Failure!) };

        async Task<RunningSilo> AskAsync(CancellationToken token)
        {
            var manifest = await ManifestOfAsync(address, token);
            var told = service.RunsIn(manifest) ? await service.At(address).TellAsync() : null;
            var declaration = told is null ? null : JsonSerializer.Deserialize(told, DeclarationJson.Default.SiloDeclaration);
            return _known[address] = new(member.Name, address, manifest, declaration);
        }
    }

    private static string ReasonOf(Exception failure) =>
        failure is not JsonException && FilterCheck.RefusalOf(failure) is { } refusal
            ? $"{refusal.Detail} {refusal.Remedy}"
            : NodeCalls.CauseOf(failure);

    /// <summary>Waits for that of a silo that has just joined.</summary>
    private async Task<GrainManifest> ManifestOfAsync(SiloAddress silo, CancellationToken cancellationToken)
    {
        GrainManifest? manifest;
        while (!manifests.Current.Silos.TryGetValue(silo, out manifest))
            await Task.Delay(
                members.CurrentSnapshot.GetSiloStatus(silo).IsTerminating() ? throw new SiloUnavailableException() : ManifestPause,
                time,
                cancellationToken
            );
        return manifest;
    }

    private void ForgetDead()
    {
        var snapshot = members.CurrentSnapshot;
        foreach (var silo in _known.Keys.Where(silo => snapshot.GetSiloStatus(silo) is SiloStatus.Dead or SiloStatus.None))
            _known.TryRemove(silo, out _);
    }
}
