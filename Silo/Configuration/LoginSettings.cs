using System.Globalization;
using Actors.ClusterClient.Tls;
using Actors.Node.Configuration;
using Actors.Silo.Http.Login;

namespace Actors.Silo.Configuration;

/// <summary>Who may call over HTTP.</summary>
/// <param name="Kind">How callers show who they are.</param>
/// <param name="Callers">The file that lists them; null if there is none.</param>
/// <param name="Rate">How many requests each caller may send in a second; null for any number.</param>
internal sealed record LoginSettings(LoginKind Kind, string? Callers, int? Rate)
{
    public const string KindKey = "Actors:Auth",
        CallersKey = "Actors:Callers",
        RateKey = "Actors:CallerRate",
        JwtKey = "Authentication:Schemes:Bearer";
    public const int RateDefault = 1_000,
        RateMost = 1_000_000;

    /// <summary>Whether a browser can log in.</summary>
    public bool HasPage => Kind is LoginKind.Keys or LoginKind.Jwt;

    /// <param name="configuration">What was set.</param>
    /// <param name="tls">The certificates of the node.</param>
    /// <param name="urls">Where HTTP is served.</param>
    /// <exception cref="SettingsException">A setting is invalid; the message names it.</exception>
    public static LoginSettings From(IConfiguration configuration, ClusterTlsOptions? tls, IEnumerable<string> urls)
    {
        var kind =
            configuration[KindKey] is { } text ? Parse(text)
            : tls is not null && urls.Any(HttpAddress.IsHttps) ? LoginKind.Certificates
            : LoginKind.None;
        var login = new LoginSettings(kind, configuration[CallersKey], RateOf(configuration[RateKey], kind));
        return login.Problem(tls, configuration) is { } problem ? throw new SettingsException(problem) : login;
    }

    private static LoginKind Parse(string text) =>
        Enum.GetValues<LoginKind>().Cast<LoginKind?>().FirstOrDefault(kind => $"{kind}".Equals(text, StringComparison.OrdinalIgnoreCase))
        ?? throw new SettingsException($"--auth must be none, certificates, jwt or keys; it is '{text}'.");

    private static int? RateOf(string? text, LoginKind kind) =>
        text is null
            ? kind == LoginKind.None
                ? null
                : RateDefault
            : int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var rate) && rate is > 0 and <= RateMost
                ? rate
                : throw new SettingsException($"--caller-rate must be a number from 1 to {RateMost}; it is '{text}'.");

    private string? Problem(ClusterTlsOptions? tls, IConfiguration configuration) =>
        (Kind, Callers) switch
        {
            (LoginKind.Certificates, _) when tls is null => "--auth certificates needs --tls-ca, --tls-cert and --tls-key.",
            (LoginKind.Jwt, _) when !configuration.GetSection(JwtKey).Exists() =>
                $"--auth jwt needs the section {JwtKey} with Authority and ValidAudience.",
            (LoginKind.Keys, null) => "--auth keys needs --callers: a file that lists the callers and the hashes of their keys.",
            (LoginKind.None or LoginKind.Jwt, not null) => "--callers is for --auth keys or certificates.",
            (_, { } file) when CallerFile.ProblemOf(file, Kind == LoginKind.Keys) is { } wrong =>
                $"--callers: '{file}' cannot be used. {wrong}",
            _ => null,
        };
}
