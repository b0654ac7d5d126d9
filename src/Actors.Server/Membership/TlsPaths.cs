using Actors.ClusterClient.Tls;
using Actors.Settings;

namespace Actors.Server.Membership;

/// <summary>The paths among the settings of TLS.</summary>
internal static class TlsPaths
{
    /// <summary>Warns of those that do not lead where they seem to.</summary>
    public static void CheckPaths(this SettingWarnings warnings, ClusterTlsOptions? tls)
    {
        warnings.CheckPath($"Tls:{nameof(tls.CaFile)}", tls?.CaFile);
        warnings.CheckPath($"Tls:{nameof(tls.CertificateFile)}", tls?.CertificateFile);
        warnings.CheckPath($"Tls:{nameof(tls.KeyFile)}", tls?.KeyFile);
    }
}
