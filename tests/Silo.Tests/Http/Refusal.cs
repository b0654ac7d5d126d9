using Actors.Node.Configuration;
using Actors.Silo.Configuration;
using Microsoft.Extensions.Configuration;

namespace Actors.Silo.Tests;

/// <summary>What the server says of a command line that it refuses. A process of its own says the same, and takes a second.</summary>
internal static class Refusal
{
    public static async Task<string> OfAsync(params string[] arguments)
    {
        var command = new SiloCommand();
        if (command.Root.Parse(arguments).Errors is [_, ..] errors)
            return string.Join('\n', errors.Select(error => error.Message));
        var refused = await Assert.ThrowsAsync<SettingsException>(() =>
            command.RunAsync(arguments, settings => Task.FromResult(Read(settings)))
        );
        return refused.Message;
    }

    public static string Of(params KeyValuePair<string, string?>[] settings) =>
        Assert.Throws<SettingsException>(() => Read(settings)).Message;

    private static int Read(IEnumerable<KeyValuePair<string, string?>> settings)
    {
        var read = SiloSettings.From(new ConfigurationBuilder().AddInMemoryCollection(settings).Build());
        OpenAddresses.RefusePorts(read);
        return 0;
    }
}
