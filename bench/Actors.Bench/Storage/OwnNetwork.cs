using Actors.Bench.Places;

namespace Actors.Bench.Storage;

/// <summary>A network, and a directory for the sockets of orders, for the silos of a second build.</summary>
internal sealed record OwnNetwork(Place Network, string Temp) : IDisposable
{
    public static async Task<OwnNetwork> OpenAsync(CancellationToken cancellationToken) =>
        new(await Place.OpenAsync(DelayedNetwork.Addresses[0], cancellationToken), Directory.CreateTempSubdirectory().FullName);

    public void Dispose() => Directory.Delete(Temp, recursive: true);
}
