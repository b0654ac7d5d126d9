using System.Reflection;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;
using Orleans.Metadata;
using Orleans.Serialization.Configuration;
using Orleans.Serialization.TypeSystem;

namespace Actors.Server.Tests;

/// <summary>
/// What Orleans calls our grains, their interfaces, their methods and our types on the wire. A file or a namespace may move; none of these
/// names may change with it, or nodes of two versions do not understand each other.
/// </summary>
public sealed class WireNamesTests
{
    [Fact]
    public void Names_on_the_wire_stay()
    {
        using var host = NodeSet.Build(builder => builder.UseOrleans(silo => silo.UseWriteOnce(o => o.Node = "n1")));
        var manifest = host.Services.GetRequiredService<IOptions<TypeManifestOptions>>().Value;
        var types = host.Services.GetRequiredService<TypeConverter>();
        var interfaces = host.Services.GetRequiredService<GrainInterfaceTypeResolver>();
        var grains = host.Services.GetRequiredService<GrainTypeResolver>();
        var names = new SortedSet<string>(StringComparer.Ordinal);
        foreach (var type in manifest.Interfaces.Where(IsOurs))
            names.UnionWith(
                type.GetMethods()
                    .Select(method => $"method {interfaces.GetGrainInterfaceType(type)} {IdOf(method)}")
                    .Prepend($"interface {interfaces.GetGrainInterfaceType(type)}")
            );
        names.UnionWith(manifest.InterfaceImplementations.Where(IsOurs).Select(type => $"grain {grains.GetGrainType(type)}"));
        names.UnionWith(manifest.Serializers.SelectMany(SerializedBy).Where(IsOurs).Select(type => $"type {types.Format(type)}"));
        Assert.Equal(File.ReadAllLines(Path.Combine(AppContext.BaseDirectory, "Golden", "wire-names.txt")), names);
    }

    [Fact]
    public void Filters_can_recognize_each_internal_interface()
    {
        using var host = NodeSet.Build(builder => builder.UseOrleans(silo => silo.UseWriteOnce(o => o.Node = "n1")));
        var interfaces = host.Services.GetRequiredService<IOptions<TypeManifestOptions>>().Value.Interfaces.Where(IsOurs);
        Assert.All(interfaces, type => Assert.Equal(type.IsNotPublic, Infrastructure.SystemCalls.IsInternal(type)));
    }

    /// <summary>Orleans derives the address of a grain service from it, whatever its alias is.</summary>
    [Theory]
    [InlineData(typeof(Data.IDataService), "Actors.Server.Data.IDataService")]
    [InlineData(typeof(Declarations.IDeclarationService), "Actors.Server.Declarations.IDeclarationService")]
    [InlineData(typeof(Diagnostics.IFiguresService), "Actors.Server.Diagnostics.IFiguresService")]
    [InlineData(typeof(Features.IFeatureService), "Actors.Server.Features.IFeatureService")]
    [InlineData(typeof(Feeds.IFeedService), "Actors.Server.Feeds.IFeedService")]
    [InlineData(typeof(Handover.IHandoverService), "Actors.Server.Handover.IHandoverService")]
    [InlineData(typeof(Reminders.IFirstTickService), "Actors.Server.Reminders.IFirstTickService")]
    [InlineData(typeof(Reminders.IReminderNoticeService), "Actors.Server.Reminders.IReminderNoticeService")]
    [InlineData(typeof(Reminders.IReminderOwnerService), "Actors.Server.Reminders.IReminderOwnerService")]
    public void A_grain_service_keeps_its_full_name(Type service, string name) => Assert.Equal(name, service.FullName);

    /// <summary>The types that a serializer is for.</summary>
    private static IEnumerable<Type> SerializedBy(Type serializer) =>
        serializer.GetInterfaces().Where(type => type.IsGenericType).Select(type => type.GetGenericArguments()[0]);

    private static string IdOf(MethodInfo method) =>
        method.GetCustomAttribute<AliasAttribute>()?.Alias ?? method.GetCustomAttribute<IdAttribute>()?.Id.ToString() ?? method.ToString()!;

    private static bool IsOurs(Type type) =>
        type.Assembly.GetName().Name is { } name
        && name.StartsWith("Actors.", StringComparison.Ordinal)
        && !name.EndsWith(".Tests", StringComparison.Ordinal)
        && !type.IsGenericParameter;
}
