using Actors.Protocol.Register;
using Actors.Server.Calls;
using Actors.Server.Hosting;
using Actors.Server.Node;
using Actors.Server.Transport;
using Microsoft.Extensions.Options;
using Orleans.Configuration;

namespace Actors.Server.Health;

/// <summary>A guest serves once the registers have answered it. If nodes fail later it still serves, because removing the
/// guest would not help.</summary>
internal sealed class GuestServing(
    SiloRegisters registers,
    LiveNodes nodes,
    IOptions<SiloOptions> silo,
    IOptions<WriteOnceOptions> options,
    [OwnClock] TimeProvider time,
    FilterCheck filters
) : IServing
{
    /// <summary>A node reads this register and never remembers the answer, because the register is never decided.</summary>
    private static readonly RegisterKey Sample = new("cluster/quorum");

    private volatile bool _hasAnswered;

    public string Who => $"Guest {silo.Value.SiloName}";

    public async Task<string?> FindProblemAsync() =>
        nodes.Find(silo.Value.SiloName) is null ? $"{Who} is not an active member of the cluster."
        : _hasAnswered ? null
        : await FindQuorumProblemAsync();

    public Task<string?> FindStartProblemAsync() => FindQuorumProblemAsync();

    public async Task<string?> FindQuorumProblemAsync()
    {
        using var deadline = new CancellationTokenSource(options.Value.MessageTimeout, time);
        try
        {
            var outcome = await registers.Registers.ReadAsync(Sample, deadline.Token);
            if (outcome.Kind is not (OutcomeKind.Undecided or OutcomeKind.Decided))
                return $"{Who} reached a node, and too few nodes vote.";
            _hasAnswered = true;
            return null;
        }
        // Orleans knows the class only from a node whose silo has started.
        catch (ArgumentException exception) when (exception.Source?.StartsWith(nameof(Orleans), StringComparison.Ordinal) == true)
        {
            return $"{Who} finds no node that serves: the nodes may be starting, or wait for a backup. 'actors status' shows the cause.";
        }
        catch (Exception exception)
        {
            var cause = filters.Refusal is { } refusal ? $" {refusal.Detail} {refusal.Remedy}" : "";
            return $"The registers do not answer {Who}: {exception.Message}{cause}";
        }
    }
}
