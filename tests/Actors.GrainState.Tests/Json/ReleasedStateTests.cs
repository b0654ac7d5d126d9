using System.Globalization;
using System.Text.RegularExpressions;
using Actors.GrainState.Json;
using Microsoft.Extensions.DependencyInjection;
using Newtonsoft.Json;
using Newtonsoft.Json.Serialization;
using Orleans.Serialization;
using Orleans.Storage;
using static Actors.GrainState.Tests.StateSilos;

namespace Actors.GrainState.Tests;

/// <summary>An upgrade of an unchanged application, whose serializer settings, classes and values are drawn from a seed.
/// The variable <c>STATE_ZOO_SETUPS</c> asks for more seeds.</summary>
public sealed class ReleasedStateTests
{
    private const int ClassesOfEach = 6,
        ValuesOfEach = 3;

    private static readonly KeyValuePair<string, Action<JsonSerializerSettings>>[] Formats =
    [
        new("days", json => json.DateFormatString = "dd/MM/yyyy"),
        new("days, year first", json => json.DateFormatString = "yyyy-MM-dd"),
        new("exact, day first", json => json.DateFormatString = "dd/MM/yyyy HH:mm:ss.FFFFFFFK"),
        new("German", json => (json.DateFormatString, json.Culture) = ("d/M/yyyy H:mm:ss.FFFFFFFK", German())),
    ];

    private static readonly KeyValuePair<string, Action<JsonSerializerSettings>>[] Settings =
    [
        .. SerializerChangeTests.Settings,
        .. Formats,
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
    public void What_a_release_reads_back_equal_it_exchanges_with_the_present_one_in_both_directions()
    {
        var setups = int.TryParse(Environment.GetEnvironmentVariable("STATE_ZOO_SETUPS"), out var asked) ? asked : 2 * Settings.Length;
        var (failures, compared) = (new List<string>(), 0);
        for (var seed = 0; seed < setups; seed++)
            compared += Exchange(seed, failures);
        Assert.True(failures is [], $"{failures.Count} of {compared} states:\n{string.Join('\n', failures)}");
        Assert.True(compared > setups * ClassesOfEach * ValuesOfEach, $"The releases have kept only {compared} states.");
    }

    private static int Exchange(int seed, List<string> failures)
    {
        var (random, serializer, compared) = (new Random(seed), Serializers[seed % Serializers.Length], 0);
        var settings = random.GetItems(Settings, random.Next(3)).Append(Settings[seed % Settings.Length]).ToList();
        // Every second round through the settings combines each with a format of dates.
        if (seed / Settings.Length % 2 == 1)
            settings.Insert(0, random.GetItems(Formats, 1)[0]);
        var (zoo, present) = (new StateZoo(random) { Times = TimesOf(SettingsOf(Services())) }, PresentOf(Services()));
        var plain07 = Serializer07(Services(isPlain: true));
        var verbatim06 = Serializer06(Services(isPlain: true, json => json.DateParseHandling = DateParseHandling.None));
        (string, IGrainStorageSerializer)[] releases =
        [
            ("0.6", Serializer06(Services())),
            ("0.7", Serializer07(Services())),
            ("0.8", Serializer08(Services())),
        ];
        var classes = Enumerable
            .Range(0, ClassesOfEach)
            .SelectMany(each => new[] { zoo.NextClass(depth: 1 + each % 3), zoo.NextUntyped(depth: 1 + each % 2) })
            .Append(zoo.NextCalendar());
        // Json.NET writes into a shared initializer, and so changes every later state.
        foreach (var type in classes.Where(type => !$"{type}".Contains("SharedInitializer")))
            for (var number = 0; number < ValuesOfEach; number++)
            {
                var state = (Drawn)Activator.CreateInstance(typeof(Drawn<>).MakeGenericType(type), zoo.Next(type, mayBeNull: false))!;
                foreach (var (version, release) in releases)
                {
                    if (state.FindLoss(release, release, out _) is not null)
                        continue;
                    compared++;
                    if (!IsAmbiguous(version, release))
                        Require("upgrade", release, present, version is "0.8" ? FormOf(release) : null);
                    Require("write", present, present, FormOf(present));
                    Require("write without a form", present, present);

                    void Require(string step, IGrainStorageSerializer writer, IGrainStorageSerializer reader, int? recorded = null)
                    {
                        if (state.FindLoss(writer, reader, out var stored, recorded) is { } failure)
                            failures.Add(
                                $"Seed {seed}, {version}, {serializer.Name}, {string.Join(" + ", settings.Select(each => each.Key))}, "
                                    + $"{step} of {type}: {failure} in {stored}"
                            );
                    }
                }

                // The cases that docs/state.md names: 0.6 has stored a time, and 0.7 its text, as the same bytes.
                bool IsAmbiguous(string version, IGrainStorageSerializer release) =>
                    state.FindLoss(release, present, out _) is { } loss
                    && version switch
                    {
                        "0.6" => loss.Contains("= JArray") && state.FindLoss(release, releases[1].Item2, out _) is not null,
                        "0.7" => Regex.IsMatch(loss, ", not .* = DateTime")
                            && (settings.Exists(each => each.Key is "no ids") || state.IsAlsoOf(verbatim06, plain07)),
                        _ => false,
                    };
            }
        return compared;

        ServiceProvider Services(bool isPlain = false, Action<JsonSerializerSettings>? change = null)
        {
            var services = new ServiceCollection();
            services.AddSingleton<OrleansJsonSerializer>().AddSingleton<IGrainStorageSerializer, JsonGrainStorageSerializer>();
            if (!isPlain)
                serializer.Add(services);
            services.Configure<OrleansJsonSerializerOptions>(options =>
            {
                // As if each class had [GenerateSerializer].
                options.JsonSerializerSettings.SerializationBinder = new DefaultSerializationBinder();
                settings.ForEach(each => each.Value(options.JsonSerializerSettings));
                change?.Invoke(options.JsonSerializerSettings);
            });
            return services.BuildServiceProvider();
        }
    }

    private static CultureInfo German() =>
        new("")
        {
            DateTimeFormat = { DateSeparator = ".", ShortDatePattern = "dd.MM.yyyy" },
            NumberFormat = { NumberDecimalSeparator = ",", NumberGroupSeparator = "." },
        };

    /// <summary>Days before and after the twelfth, as times and as the texts that the settings make of them.</summary>
    private static object[] TimesOf(JsonSerializerSettings settings) =>
        [
            .. new DateTime[] { new(2026, 4, 3), new(2026, 4, 13), new(2026, 4, 3, 5, 6, 7, DateTimeKind.Utc) }.SelectMany(time =>
                new object[]
                {
                    time,
                    new DateTimeOffset(time.Ticks, TimeSpan.FromHours(time.Hour)),
                    DateOnly.FromDateTime(time),
                    TimeOnly.FromDateTime(time),
                    time.ToString(settings.DateFormatString, settings.Culture),
                    time.ToString("s"),
                }
            ),
            "03/04/2026",
            "2026-04-03",
            "/Date(0)/",
        ];

    private abstract class Drawn
    {
        /// <param name="form">The form that the version records.</param>
        public abstract string? FindLoss(
            IGrainStorageSerializer writer,
            IGrainStorageSerializer reader,
            out BinaryData? stored,
            int? form = null
        );

        /// <summary>Whether another release writes the writer's bytes too, for some state.</summary>
        public abstract bool IsAlsoOf(IGrainStorageSerializer other, IGrainStorageSerializer writer);
    }

    private sealed class Drawn<T>(T state) : Drawn
    {
        public override string? FindLoss(IGrainStorageSerializer writer, IGrainStorageSerializer reader, out BinaryData? stored, int? form)
        {
            stored = null;
            try
            {
                stored = writer.Serialize(state);
                var (expected, read) = (Facts.Of(state), Facts.Of(ReloadedJson.Read<T>(reader, stored, form)));
                return expected.Except(read).FirstOrDefault() is { } lost ? $"{lost}, not {read.Except(expected).FirstOrDefault()}" : null;
            }
            catch (Exception refusal)
            {
                return refusal.Message;
            }
        }

        public override bool IsAlsoOf(IGrainStorageSerializer other, IGrainStorageSerializer writer)
        {
            try
            {
                var stored = writer.Serialize(state);
                return $"{other.Serialize(state)}" == $"{stored}" || $"{other.Serialize(other.Deserialize<T>(stored))}" == $"{stored}";
            }
            catch (Exception)
            {
                return false;
            }
        }
    }
}
