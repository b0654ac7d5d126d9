using Actors.Protocol.Declarations;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Listing;
using Actors.Server.Declarations;
using Actors.Server.Hosting;
using Actors.Server.Node;
using Actors.Server.Transport;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Actors.Server.Census;

/// <summary>Puts this silo on the roster, or finds out why it is refused: see <see cref="Protocol.Declarations.Applicant"/>.</summary>
internal sealed partial class Admission(
    IServiceProvider services,
    OwnDeclaration own,
    RosterStore store,
    SiloRegisters silo,
    LiveNodes nodes,
    ILocalSiloDetails local,
    IClusterMembershipService members,
    IOptions<WriteOnceOptions> options,
    [OwnClock] TimeProvider time,
    ILogger<Admission> logger
)
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(250);

    public Applicant Applicant =>
        field ??= new(new(local.Name, local.SiloAddress.ToParsableString()), options.Value.Votes, own.Value, options.Value.FormerServiceId);

    /// <summary>Asks until the cluster answers, and never fails.</summary>
    /// <param name="onFailure">Is called after each attempt without an answer.</param>
    public async Task RepeatAsync(Action onFailure, CancellationToken stopping)
    {
        while (!stopping.IsCancellationRequested)
            try
            {
                await AskAsync(stopping);
                return;
            }
            catch (Exception exception)
            {
                LogNoAnswer(exception.Message);
                onFailure();
                await Task.Delay(Pause, time, stopping).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
    }

    /// <summary>Asks once. It changes nothing if the silo is on the roster.</summary>
    /// <exception cref="RegisterException">There was no answer.</exception>
    public async Task AskAsync(CancellationToken cancellationToken)
    {
        // A guest reaches the registers through silos, and would wait for one.
        if (silo.Host is null && !nodes.Names.Any())
            throw new NoQuorumException("No node is a member of the cluster.", "Start the nodes.");
        string? refusal = null;
        await store.ChangeAsync(EnterAsync, cancellationToken);
        refusal = refusal is null ? null : $"The cluster refuses silo {local.Name}. {refusal}";
        if (refusal is not null && own.Refusal is null)
            LogRefused(refusal);
        own.OnVerdict(refusal);

        async Task<Roster> EnterAsync(Roster roster)
        {
            refusal = null;
            if (roster.Has(Applicant.Id))
                return roster;
            (refusal, var logs) = await JudgeAsync(Applicant, roster, cancellationToken);
            return refusal is null ? Applicant.Enter(roster, logs) : roster;
        }
    }

    /// <summary>Why a roster refuses a silo, or null; and the logs in the silo's new scopes. It changes nothing.</summary>
    /// <exception cref="RegisterException">There was no answer.</exception>
    public async Task<(string? Refusal, List<string> Logs)> JudgeAsync(
        Applicant applicant,
        Roster roster,
        CancellationToken cancellationToken
    )
    {
        var logs = await ListLogsAsync(applicant.NewScopes(roster), cancellationToken);
        return (applicant.Refusal(roster, logs, await RunningAsync([.. applicant.Rivals(roster)], cancellationToken)), logs);
    }

    private async Task<List<string>> ListLogsAsync(List<ServiceScope> scopes, CancellationToken cancellationToken)
    {
        var logs = new List<string>();
        foreach (var prefix in scopes.Select(scope => scope.Prefix).Distinct())
            for (LogPage? page = null; page is not { Next: null }; logs.AddRange(page.Names))
                page = await LogListing.ReadAsync(ReadAsync, prefix, page?.Next, limit: 1000);
        return logs;

        // A list needs nodes that have joined, and by then their features have begun logs under their own ServiceId. So nodes that start
        // together look at their own stores.
        async Task<StorePage> ReadAsync(RangeRequest request)
        {
            if (silo.Host is not { Node: var node } host || node.Layout.Covers(nodes.Names.Append(host.Name).Intersect(host.Nodes)))
                return await silo.Registers.ReadRangeAsync(request, cancellationToken);
            await node.RollCall.WaitAsync(cancellationToken);
            return (await host.Ranges.Source.ReadAsync(node, request, node.Layout.Epoch, node.Layout.Fingerprint)).Page;
        }
    }

    /// <summary>The membership still lists silos that were killed together.</summary>
    private async Task<List<SiloId>> RunningAsync(List<SiloId> silos, CancellationToken cancellationToken)
    {
        var declared = services.GetRequiredService<DeclaredSilos>();
        var asked =
            from member in members.CurrentSnapshot.Members.Values
            where member.Status == SiloStatus.Active && silos.Contains(new(member.Name, member.SiloAddress.ToParsableString()))
            select declared.FindAsync(member, 3 * options.Value.MessageTimeout, cancellationToken);
        return [.. (await Task.WhenAll(asked)).Where(each => each.HasAnswered).Select(each => each.Id)];
    }

    [LoggerMessage(Level = LogLevel.Debug, Message = "This silo is not on the roster yet: {Reason}")]
    private partial void LogNoAnswer(string reason);

    [LoggerMessage(Level = LogLevel.Error, Message = "{Refusal}")]
    private partial void LogRefused(string refusal);
}
