using System.IO.Compression;
using Actors.Upgrade.Tests.Stored;

namespace Actors.Upgrade.Tests.Keeping;

/// <summary>The data directories that a release has left in one situation, as a zip file. A release up to 0.8 has only those that its
/// format treats in its own way.</summary>
/// <param name="Name">Names the file.</param>
/// <param name="WriteAsync">Fills a directory, in a process with the assemblies of the release. The process is then killed.</param>
internal sealed record KeptCluster(string Name, Func<Release, string, Task> WriteAsync)
{
    /// <summary>The file that <see cref="Stopped"/> writes beside its nodes.</summary>
    public const string Backup = "backup";

    /// <summary>The least that the callers of <see cref="Killed"/> have counted.</summary>
    public const int Counted = 100;

    /// <summary>Three nodes that were stopped.</summary>
    public static KeptCluster Stopped { get; } = new("stores", WriteStoppedAsync);

    /// <summary>Four nodes that were killed while callers counted. Since 0.6 with a <see cref="StoredHistory"/>.</summary>
    public static KeptCluster Killed { get; } = new("killed", WriteKilledAsync);

    /// <summary>Four nodes of which n4 is being removed. n3 was down, and so has inherited nothing.</summary>
    public static KeptCluster Changing { get; } = new("changing", WriteChangingAsync);

    /// <summary>Three nodes with <c>AddWriteOnce</c> alone.</summary>
    public static KeptCluster Alone { get; } = new("alone", (_, data) => WriteAloneAsync(data));

    /// <summary>Three nodes with only <see cref="ManyReminders"/>.</summary>
    public static KeptCluster Reminders { get; } = new("reminders", ManyReminders.WriteAsync);

    public static IReadOnlyList<KeptCluster> All { get; } = [Stopped, Killed, Changing, Alone, Reminders];

    public string File => $"{Name}.zip";

    /// <summary>The names of the releases that have it.</summary>
    public IEnumerable<string> Releases => from release in Release.All where Path.Exists(release.PathOf(File)) select release.Name;

    public TempDirectory Unpack(Release release)
    {
        var data = new TempDirectory();
        Unpack(release, data.Path);
        return data;
    }

    public void Unpack(Release release, string data) => ZipFile.ExtractToDirectory(release.PathOf(File), data);

    private static async Task WriteStoppedAsync(Release release, string data)
    {
        await using var application = await StoredApplication.StartAsync(release, data);
        await application.WriteAsync();
        await application.BackUpAsync(Path.Combine(data, Backup));
    }

    private static async Task WriteKilledAsync(Release release, string data)
    {
        using var ports = await KeptPorts.ClaimAsync();
        var application = await StoredApplication.StartAsync(release, data, KeptPorts.Nodes);
        await (release.Has("0.6") ? StoredHistory.WriteAsync(application, data) : application.WriteAsync());
        var counter = UpgradeNode.Counter(application.Services);
        var enough = new TaskCompletionSource();
        await await Task.WhenAny(enough.Task, CountAsync(), CountAsync());

        async Task CountAsync()
        {
            while (true)
                if (await counter.ExecuteAsync(1) >= Counted)
                    enough.TrySetResult();
        }
    }

    private static async Task WriteChangingAsync(Release release, string data)
    {
        using var ports = await KeptPorts.ClaimAsync();
        await using var application = await StoredApplication.StartAsync(release, data, KeptPorts.Nodes);
        await application.WriteAsync();
        await application.StopAsync("n3");
        Assert.Null(await application.Operator.RemoveAsync("n4", othersMayBeDown: true));
    }

    private static async Task WriteAloneAsync(string data)
    {
        await using var application = await StoredApplication.StartAloneAsync(data);
        await application.WriteAsync();
    }
}
