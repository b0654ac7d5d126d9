using System.Text.Json;
using Actors.GrainState.Fences;
using Actors.GrainState.Storage;
using Actors.GrainState.Versions;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Orleans.Serialization;
using Orleans.Serialization.Serializers;
using Orleans.Storage;

namespace Actors.GrainState.Tests;

/// <summary>The storage of one cart, on registers in memory.</summary>
/// <param name="registers">The registers as this silo sees them.</param>
/// <param name="time">The clock. Default: the system's.</param>
internal sealed class CartStorage(IRegisters registers, TimeProvider? time = null)
{
    public static readonly GrainId Grain = GrainId.Create("cart", "17");
    public static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);

    private static readonly IActivatorProvider Activators = new ServiceCollection()
        .AddSerializer()
        .BuildServiceProvider()
        .GetRequiredService<IActivatorProvider>();

    public GrainLogs Logs { get; } = new(() => registers, Timeout, time ?? TimeProvider.System);

    public StateProblems Problems { get; init; } = new(TimeProvider.System);

    public StateMemory? Memory { get; init; }

    public WriteOnceGrainStorage Open(
        string name = "registers",
        int stateBytesMax = 1024 * 1024,
        ActivationFence? fence = null,
        bool isMoving = false
    ) => new(name, Logs, Codec(name, stateBytesMax), () => fence) { IsMoving = isMoving, Memory = Memory };

    public StateCodec Codec(string name, int stateBytesMax) =>
        new(name, new JsonStates(), stateBytesMax, Activators, Problems, TimeProvider.System, NullLoggerFactory.Instance);

    private sealed class JsonStates : IGrainStorageSerializer
    {
        public BinaryData Serialize<T>(T? input) => new(JsonSerializer.SerializeToUtf8Bytes(input));

        public T Deserialize<T>(BinaryData input) => JsonSerializer.Deserialize<T>(input.ToMemory().Span)!;
    }
}
