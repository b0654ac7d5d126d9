using System.Globalization;
using Actors.GrainState.Json;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Newtonsoft.Json;
using Newtonsoft.Json.Serialization;
using Orleans.Serialization;
using Orleans.Storage;
using static Actors.Log.Tests.StateSilos;

namespace Actors.Log.Tests;

/// <summary>An upgrade of an unchanged application, whose serializer settings, classes and values are drawn from a seed. The variable
/// <c>STATE_ZOO_SETUPS</c> asks for more seeds.</summary>
public sealed class ReleasedStateTests
{
    private const int ClassesOfEach = 6,
        ValuesOfEach = 3;

    private static readonly KeyValuePair<string, Action<JsonSerializerSettings>>[] Settings =
    [
        .. SerializerChangeTests.Settings,
        new("exact, day first", json => json.DateFormatString = "dd/MM/yyyy HH:mm:ss.FFFFFFFK"),
        new("German", json => (json.DateFormatString, json.Culture) = ("d/M/yyyy H:mm:ss.FFFFFFFK", German())),
        new("offsets", json => json.DateParseHandling = DateParseHandling.DateTimeOffset),
        new("symbols", json => json.FloatFormatHandling = FloatFormatHandling.Symbol),
        new("strict", json => json.MissingMemberHandling = MissingMemberHandling.Error),
        new("types of objects", json => json.TypeNameHandling = TypeNameHandling.Objects),
    ];

    private static readonly (string Name, Action<IServiceCollection> Add)[] Serializers =
    [
        ("default", _ => { }),
        ("default", _ => { }),
        ("compressed", SerializerChangeTests.Opaque["compressed"]),
        ("default", _ => { }),
        ("System.Text.Json", SerializerChangeTests.SystemTextJson),
        ("default", _ => { }),
        ("inside JSON", SerializerChangeTests.Opaque["inside JSON"]),
    ];

    [Fact]
    public void What_a_release_has_written_and_read_back_equal_reads_equal_and_is_written_again()
    {
        var setups = int.TryParse(Environment.GetEnvironmentVariable("STATE_ZOO_SETUPS"), out var asked) ? asked : Settings.Length;
        var (failures, compared) = (new List<string>(), 0);
        for (var seed = 0; seed < setups; seed++)
            compared += Upgrade(seed, failures);
        Assert.True(failures is [], $"{failures.Count} of {compared} states:\n{string.Join('\n', failures)}");
        Assert.True(compared > setups * ClassesOfEach * ValuesOfEach, $"The releases have kept only {compared} states.");
    }

    private static int Upgrade(int seed, List<string> failures)
    {
        var (random, serializer, compared) = (new Random(seed), Serializers[seed % Serializers.Length], 0);
        var settings = random.GetItems(Settings, random.Next(3)).Append(Settings[seed % Settings.Length]).ToList();
        var (zoo, present) = (new StateZoo(random), PresentOf(Services()));
        (string, IGrainStorageSerializer)[] releases = [("0.6", Serializer06(Services())), ("0.7", Serializer07(Services()))];
        var classes = Enumerable.Range(0, ClassesOfEach).Select(each => zoo.NextClass(depth: 1 + each % 3)).Append(zoo.NextCalendar());
        // Json.NET writes into a shared initializer, and so changes every later state.
        foreach (var type in classes.Where(type => !$"{type}".Contains("SharedInitializer")))
            for (var number = 0; number < ValuesOfEach; number++)
            {
                var state = (Drawn)Activator.CreateInstance(typeof(Drawn<>).MakeGenericType(type), zoo.Next(type, mayBeNull: false))!;
                foreach (var (version, release) in releases)
                {
                    BinaryData? stored = null;
                    if (state.FindLoss(release, ref stored, writes: true) is not null)
                        continue;
                    compared++;
                    var loss = state.FindLoss(present, ref stored, writes: false);
                    if ((loss ?? state.FindLoss(present, ref stored, writes: true)) is { } failure)
                        failures.Add(
                            $"Seed {seed}, {version}, {serializer.Name}, {string.Join(" + ", settings.Select(each => each.Key))}, "
                                + $"{(loss is null ? "write" : "read")} of {type}: {failure} in {stored}"
                        );
                }
            }
        return compared;

        ServiceProvider Services()
        {
            var services = new ServiceCollection();
            serializer.Add(
                services.AddSingleton<OrleansJsonSerializer>().AddSingleton<IGrainStorageSerializer, JsonGrainStorageSerializer>()
            );
            services.Configure<OrleansJsonSerializerOptions>(options =>
            {
                // As if each class had [GenerateSerializer].
                options.JsonSerializerSettings.SerializationBinder = new DefaultSerializationBinder();
                settings.ForEach(each => each.Value(options.JsonSerializerSettings));
            });
            return services.BuildServiceProvider();
        }
    }

    private static IGrainStorageSerializer PresentOf(IServiceProvider services)
    {
        var setup = new StateSetup("Default", new Dictionary<string, Type>(), [], int.MaxValue, () => false);
        var serializers = new StateSerializers(setup, SettingsOf(services), NullLogger.Instance);
        var shared = services.GetRequiredService<IGrainStorageSerializer>();
        return shared is JsonGrainStorageSerializer ? serializers.Json() : serializers.Around(shared);
    }

    private static CultureInfo German() =>
        new("")
        {
            DateTimeFormat = { DateSeparator = ".", ShortDatePattern = "dd.MM.yyyy" },
            NumberFormat = { NumberDecimalSeparator = ",", NumberGroupSeparator = "." },
        };

    private abstract class Drawn
    {
        public abstract string? FindLoss(IGrainStorageSerializer serializer, ref BinaryData? stored, bool writes);
    }

    private sealed class Drawn<T>(T state) : Drawn
    {
        public override string? FindLoss(IGrainStorageSerializer serializer, ref BinaryData? stored, bool writes)
        {
            try
            {
                if (writes)
                    stored = serializer.Serialize(state);
                var (expected, read) = (Facts.Of(state), Facts.Of(serializer.Deserialize<T>(stored!)));
                return expected.Except(read).FirstOrDefault() is { } lost ? $"{lost}, not {read.Except(expected).FirstOrDefault()}" : null;
            }
            catch (Exception refusal)
            {
                return refusal.Message;
            }
        }
    }
}
