using Actors.Node.Http;
using Actors.Server.Http;
using Actors.Silo.Http.Problems;
using Microsoft.AspNetCore.Authorization;

namespace Actors.Silo.Http.Callers;

/// <summary>Registers stay permanently, so callers could fill the disk, and a node with a full disk does not vote. While little of it is
/// free, this server lets writers only renew and release locks: otherwise they would lose what they hold.</summary>
/// <param name="free">Tells how many bytes are free.</param>
/// <param name="time">The clock.</param>
internal sealed class DiskReserve(Func<long> free, TimeProvider time)
{
    /// <summary>What writers leave to the nodes for their own records.</summary>
    private const long BytesLeast = 1L << 30;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    private long _lookedAt = time.GetTimestamp();
    private long _free = free();

    /// <summary>Looks at the disk of a directory.</summary>
    public static long FreeAt(string directory)
    {
        try
        {
            return new DriveInfo(Path.GetFullPath(directory)).AvailableFreeSpace;
        }
        catch (IOException)
        {
            // It is not there yet.
            return long.MaxValue;
        }
    }

    /// <exception cref="ProblemException">Too little is free.</exception>
    public Task CheckAsync(HttpContext context, RequestDelegate next)
    {
        if (time.GetElapsedTime(Volatile.Read(ref _lookedAt)) >= Interval)
        {
            Volatile.Write(ref _free, free());
            Volatile.Write(ref _lookedAt, time.GetTimestamp());
        }
        return Volatile.Read(ref _free) < BytesLeast && context.GetEndpoint() is { } endpoint && TakesSpace(endpoint)
            ? throw new ProblemException(
                StatusCodes.Status507InsufficientStorage,
                DemoProblems.DiskAlmostFull,
                "The disk is almost full",
                "This node keeps the last GiB of its disk for itself. Callers can still read, renew locks and release them. "
                    + "Give it a larger disk."
            )
            : next(context);
    }

    private static bool TakesSpace(Endpoint endpoint) =>
        endpoint is not RouteEndpoint { RoutePattern.RawText: "/locks/{name}/renew" or "/locks/{name}/release" }
        && endpoint.Metadata.GetOrderedMetadata<IAuthorizeData>().Any(required => required.Policy == nameof(CallerRole.Writer));
}
