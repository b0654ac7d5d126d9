using Actors.Settings;
using Microsoft.Extensions.Configuration;

namespace Actors.Server.Settings;

/// <summary>Warns if the path of a copy of the settings does not lead where it seems to.</summary>
internal sealed class CopyPathCheck(SettingWarnings warnings, IConfiguration? configuration = null) : IConfigurationValidator
{
    public void ValidateConfiguration()
    {
        foreach (var copy in MapSettingsProvider.In(configuration).Select(provider => provider.Start.Copy))
            // The default path has the prefix in URL encoding, which can look like a variable of Windows.
            if ($"{copy}" != SettingsCopy.PathOf(copy.Prefix))
                warnings.CheckPath($"The copy of the settings '{copy.Prefix}'", $"{copy}");
    }
}
