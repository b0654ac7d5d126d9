using System.Net;
using Actors.Runtime;

namespace Actors.ClusterClient.Direct;

/// <summary>Finds the addresses of a host, or throws. As a service of a silo or client, it replaces the system's lookups.</summary>
internal delegate Task<IPAddress[]> HostNames(string host);

/// <summary>The result of a lookup.</summary>
/// <param name="Addresses">Empty if the lookup has failed.</param>
/// <param name="Problem">Why the lookup has failed; null if it has not.</param>
internal sealed record HostAddresses(IPAddress[] Addresses, string? Problem = null)
{
    /// <summary>For a caller that can use only one address: the first, and IPv4 before IPv6.</summary>
    public IPAddress? Preferred => Addresses.MinBy(address => address.AddressFamily);
}

/// <summary>The lookups of one host name. All callers share the pending lookup, which outlives their deadlines.</summary>
internal sealed class HostLookups(string host, HostNames names, TimeProvider time)
{
    /// <summary>Short enough that a message to the last good address still meets its default timeout.</summary>
    public static readonly TimeSpan LagsAfter = TimeSpan.FromMilliseconds(200);

    private static readonly TimeSpan ReusedFor = TimeSpan.FromSeconds(2);

    private readonly Lock _lock = new();
    private Task<HostAddresses>? _latest;
    private long _began;
    private TimeSpan _expiresAfter;

    /// <summary>The addresses from the last lookup that has succeeded.</summary>
    public IPAddress[] LastGood { get; private set; } = [];

    /// <summary>Why the last completed lookup has failed; null if it has not.</summary>
    public string? Problem { get; private set; }

    /// <summary>The time until the latest lookup lags; zero or less from then on.</summary>
    public TimeSpan UntilLag => LagsAfter - time.GetElapsedTime(Volatile.Read(ref _began));

    public bool Lags => _latest is { IsCompleted: false } && UntilLag <= TimeSpan.Zero;

    /// <summary>Joins the current lookup, or begins one. Never throws.</summary>
    public Task<HostAddresses> FindAsync()
    {
        lock (_lock)
        {
            if (_latest is null || (_latest.IsCompleted && time.GetElapsedTime(_began) >= _expiresAfter))
            {
                _began = time.GetTimestamp();
                _latest = LookUpAsync();
            }
            return _latest;
        }
    }

    private async Task<HostAddresses> LookUpAsync()
    {
        await Detached.FromCaller();
        try
        {
            var found = await names(host).ConfigureAwait(false);
            (LastGood, Problem) = found.Length > 0 ? (found, null) : (LastGood, "no address is known");
        }
        catch (Exception exception)
        {
            Problem = exception.Message.TrimEnd('.');
        }
        // A slow result is reused briefly. Otherwise a caller that has waited for it would wait again, within its deadline, to connect.
        var took = time.GetElapsedTime(_began);
        _expiresAfter = took < LagsAfter ? TimeSpan.Zero : took + ReusedFor;
        return new(Problem is null ? LastGood : [], Problem);
    }
}
