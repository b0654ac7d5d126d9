using System.Globalization;
using System.Runtime.InteropServices;
using Actors.Bench.Systems;
using Microsoft.Win32.SafeHandles;

namespace Actors.Bench.Places;

/// <summary>A network of its own on this machine. What leaves it comes to this process as IP packets (a TUN device).</summary>
internal sealed class Place
{
    private const int NewNetwork = 0x40000000,
        CreateDevice = 0x400454ca,
        PlainPackets = 0x1001,
        NameBytes = 16,
        RequestBytes = 40;
    private const string Device = "wire",
        OwnNetwork = "/proc/thread-self/ns/net",
        Maker = "/dev/net/tun";

    private readonly SafeFileHandle _network;
    private readonly FileStream _wire;
    private readonly Lock _writing = new();

    private Place(SafeFileHandle network, FileStream wire) => (_network, _wire) = (network, wire);

    /// <summary>Makes a place.</summary>
    /// <param name="address">Its only address besides 127.0.0.1; all places are in 10.77.0.0/24.</param>
    /// <param name="cancellationToken">Gives up.</param>
    /// <exception cref="BenchException">The system does not allow it, or lacks what it needs.</exception>
    public static async Task<Place> OpenAsync(string address, CancellationToken cancellationToken)
    {
        // A network belongs to a thread, and to what the thread opens. The thread ends, and the network stays while its file is open.
        var place = await Task.Factory.StartNew(Open, cancellationToken, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        var setUp = $"ip link set lo up && ip address add {address}/24 dev {Device} && ip link set {Device} up";
        await Tool.RunAsync("nsenter", place.Within("sh", ["-c", setUp]), "util-linux", "apt-get install iproute2", cancellationToken);
        return place;
    }

    /// <summary>The arguments of <c>nsenter</c> that start a program here.</summary>
    public IReadOnlyList<string> Within(string program, IEnumerable<string> arguments) =>
        [
            string.Create(CultureInfo.InvariantCulture, $"--net=/proc/{Environment.ProcessId}/fd/{_network.DangerousGetHandle()}"),
            "--",
            program,
            .. arguments,
        ];

    /// <summary>The same server in this place.</summary>
    public ServerSpec Around(ServerSpec server) =>
        server with
        {
            Program = "nsenter",
            Arguments = Within(server.Program, server.Arguments),
        };

    /// <summary>Waits for the next packet that leaves this place.</summary>
    /// <returns>Its length.</returns>
    public int Read(Span<byte> packet) => _wire.Read(packet);

    /// <summary>Delivers a packet to this place.</summary>
    public void Write(ReadOnlySpan<byte> packet)
    {
        lock (_writing)
            _wire.Write(packet);
    }

    private static Place Open()
    {
        using var home = File.OpenHandle(OwnNetwork);
        if (Unshare(NewNetwork) != 0)
            throw new BenchException("This user may make no networks. Run bench/run as root.");
        if (!File.Exists(Maker))
            throw new BenchException($"There is no {Maker}. Load the module that makes it: modprobe tun.");
        var wire = File.OpenHandle(Maker, FileMode.Open, FileAccess.ReadWrite, FileShare.ReadWrite);
        var request = new byte[RequestBytes];
        System.Text.Encoding.ASCII.GetBytes(Device, request);
        MemoryMarshal.Write(request.AsSpan(NameBytes), (short)PlainPackets);
        if (Control(wire, CreateDevice, request) != 0)
            throw new BenchException($"{Maker} makes no device: error {Marshal.GetLastPInvokeError()}.");
        var place = new Place(File.OpenHandle(OwnNetwork), new FileStream(wire, FileAccess.ReadWrite, bufferSize: 0));
        // The caller continues on this thread, and may start threads of the pool, which would inherit the network.
        return Enter(home, NewNetwork) == 0 ? place : throw new BenchException("This process cannot return to its network.");
    }

    [DllImport("libc", EntryPoint = "unshare")]
    private static extern int Unshare(int what);

    [DllImport("libc", EntryPoint = "setns")]
    private static extern int Enter(SafeFileHandle network, int what);

    [DllImport("libc", EntryPoint = "ioctl", SetLastError = true)]
    private static extern int Control(SafeFileHandle device, nuint request, byte[] argument);
}
