using Actors.Node.Configuration;
using Actors.Silo.Configuration;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;

namespace Actors.Silo.Http.Callers;

/// <summary>Decides whether to serve the parts without a login: the switches and the dashboard.</summary>
/// <remarks>The real addresses of the server count, not a setting. Until the server listens, these parts are not served.</remarks>
internal sealed class OwnMachine(IServer server, IHostEnvironment environment, SiloSettings settings)
{
    /// <summary>Why they are not served; null if callers log in, if only this machine reaches HTTP, or if this is a developer's
    /// environment.</summary>
    public string? Refusal =>
        settings.Login.Kind != LoginKind.None || environment.IsDevelopment() || (Bound.Count > 0 && Bound.All(HttpAddress.IsLoopback))
            ? null
            : "it has no login, and HTTP listens where other machines reach it "
                + $"({string.Join(", ", Bound.Where(address => !HttpAddress.IsLoopback(address)))})";

    private ICollection<string> Bound => server.Features.Get<IServerAddressesFeature>()?.Addresses ?? [];
}
