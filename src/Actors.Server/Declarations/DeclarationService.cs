using System.Text.Json;
using Actors.Protocol.Declarations;
using Microsoft.Extensions.Logging;
using Orleans.Services;

namespace Actors.Server.Declarations;

/// <summary>Tells what one silo is. It answers before the silo has joined.</summary>
/// <remarks>Orleans derives the address of a service from the full name of its interface: do not rename or move it.</remarks>
[Alias(DeclarationService.Name), GrainInterfaceType(DeclarationService.Name)]
internal interface IDeclarationService : IGrainService
{
    /// <summary>A <see cref="SiloDeclaration"/> as JSON.</summary>
    [Alias("tell")]
    Task<byte[]> TellAsync();
}

/// <inheritdoc cref="IDeclarationService"/>
internal sealed class DeclarationService(GrainId id, Silo silo, ILoggerFactory loggers, OwnDeclaration own)
    : GrainService(id, silo, loggers),
        IDeclarationService
{
    public const string Name = "actors.declaration";

    public static GrainInterfaceType Interface { get; } = GrainInterfaceType.Create(Name);

    public Task<byte[]> TellAsync() =>
        Task.FromResult(JsonSerializer.SerializeToUtf8Bytes(own.Value, DeclarationJson.Default.SiloDeclaration));
}
