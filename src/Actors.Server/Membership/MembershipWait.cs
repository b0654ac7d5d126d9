using Actors.Operations;
using Actors.Server.Clustering;
using Actors.Server.Clustering.Hosting;
using Microsoft.Extensions.Options;

namespace Actors.Server.Membership;

/// <summary>Limits how long a silo waits for its membership to start.</summary>
internal sealed class MembershipWait(ISiloMembership membership, IOptions<WriteOnceClusteringOptions> options, [OwnClock] TimeProvider time)
{
    /// <exception cref="ClusteringException">The start has taken longer than its timeout.</exception>
    public async Task WaitAsync(Task started, CancellationToken cancellationToken)
    {
        // A node that joins waits until an operator adds it.
        var timeout = options.Value.Join ? TimeSpan.Zero : options.Value.StartTimeout;
        try
        {
            await (timeout > TimeSpan.Zero ? started.WaitAsync(timeout, time, cancellationToken) : started);
        }
        // An operator may start the nodes one after the other.
        catch (TimeoutException) when (membership.AwaitsBackup)
        {
            await started.WaitAsync(cancellationToken);
        }
        catch (TimeoutException exception)
        {
            throw new ClusteringException(
                ShellText.Append(
                    $"'{membership.Name}' has not met a majority of the nodes within {timeout.TotalSeconds:0.#} s: it "
                        + (membership.WaitsBecause ?? "is still opening its stores."),
                    "Start the nodes at the same time, or set "
                        + $"{nameof(WriteOnceClusteringOptions)}.{nameof(WriteOnceClusteringOptions.StartTimeout)}; zero waits as long as "
                        + "it takes."
                ),
                exception
            );
        }
    }
}
