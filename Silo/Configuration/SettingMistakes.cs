using Actors.Settings;

namespace Actors.Silo.Configuration;

/// <summary>Finds settings that do not do what they seem to. The nodes check the paths of their data and certificates.</summary>
internal static class SettingMistakes
{
    /// <summary>The sections that no other code reads.</summary>
    private static readonly string[] Sections = ["Actors", "Quotas"];

    /// <summary>A sentence for each.</summary>
    public static IEnumerable<string> In(IConfiguration configuration)
    {
        string[] known = [.. new SiloCommand().Keys, .. SiloSettings.KeysWithoutOption];
        return Sections
            .SelectMany(section => UnknownKeys.In(configuration.GetSection(section), known))
            .Append(LiteralPath.Problem(LoginSettings.CallersKey, configuration[LoginSettings.CallersKey]))
            .OfType<string>();
    }
}
