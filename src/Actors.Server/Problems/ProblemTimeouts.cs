using Actors.Server.Clustering.Hosting;
using Microsoft.Extensions.Options;

namespace Actors.Server.Problems;

/// <summary>How long each step of a question for problems may take. Each has room for the one before it.</summary>
internal sealed class ProblemTimeouts(IOptions<WriteOnceClusteringOptions> options)
{
    /// <summary>As long as a message may take, and so short that a status is there before its caller gives up.</summary>
    public TimeSpan OfSource => TimeSpan.FromSeconds(Math.Clamp(options.Value.MessageTimeout.TotalSeconds, 1, 3));

    public TimeSpan OfSilo => OfSource * 2;

    /// <summary>For a node that asks all silos.</summary>
    public TimeSpan OfCluster => OfSource * 3;
}
