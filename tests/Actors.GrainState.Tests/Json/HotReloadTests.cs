using System.Reflection;
using System.Reflection.Metadata;
using Actors.GrainState.Json;
using Newtonsoft.Json.Converters;
using Newtonsoft.Json.Serialization;
using static Actors.GrainState.Tests.OddStates;

namespace Actors.GrainState.Tests;

/// <summary>A reload makes all serializers of the process repeat their warnings, so no other test runs beside these.</summary>
[CollectionDefinition(DisableParallelization = true)]
[Collection<HotReloadTests>]
public sealed class HotReloadTests
{
    /// <summary>A test cannot add a member. It changes the converter of a type, which is remembered in the same place.</summary>
    [Fact]
    public void What_is_known_of_a_class_is_forgotten()
    {
        using var silos = new StateSilos();
        var names = new LateNames();
        var json = silos.SerializerOf(each => each.WithJson(settings => settings.Converters.Add(names)));
        Assert.DoesNotContain("Friday", json.Serialize(Hold(DayOfWeek.Friday)).ToString(), StringComparison.Ordinal);

        names.IsOn = true;
        Reload();

        Assert.Contains("Friday", json.Serialize(Hold(DayOfWeek.Friday)).ToString(), StringComparison.Ordinal);
        Assert.Empty(silos.Warnings);
    }

    [Fact]
    public void A_resolver_of_the_application_is_named_because_it_does_not_forget()
    {
        using var silos = new StateSilos();
        var json = silos.SerializerOf(each => each.WithJson(settings => settings.ContractResolver = new DefaultContractResolver()));
        Reload();
        json.Serialize(Hold(1));
        Assert.Contains("Restart the application", Assert.Single(silos.Warnings), StringComparison.Ordinal);
        Assert.Contains(silos.Log.All, line => line.Category == "Actors.Log.GrainStorage.Json.StateJson");
    }

    /// <summary>As <c>dotnet watch</c> does it.</summary>
    private static void Reload()
    {
        foreach (var step in new[] { "ClearCache", "UpdateApplication" })
        foreach (var handler in typeof(StateJson).Assembly.GetCustomAttributes<MetadataUpdateHandlerAttribute>())
            handler.HandlerType.GetMethod(step, [typeof(Type[])])!.Invoke(null, [null]);
    }

    private sealed class LateNames : StringEnumConverter
    {
        public bool IsOn { get; set; }

        public override bool CanConvert(Type objectType) => IsOn && base.CanConvert(objectType);
    }
}
