using System.Diagnostics.Metrics;
using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Architecture.Tests;

/// <summary>A metric gets its name in Prometheus by one of two ways: from the exporter for Prometheus, or from the server that receives
/// it by OTLP. The instruments are read from the source, so a new one needs no change here. <c>deploy/monitoring/check</c> asks real
/// servers.</summary>
public sealed partial class MonitoringTests
{
    private static readonly Lazy<string[]> Sources = new(() =>
        [
            .. Repository
                .Files("*.cs")
                .Where(file => file.StartsWith(Path.Combine(Repository.Root, "src"), StringComparison.Ordinal))
                .Select(File.ReadAllText),
        ]
    );

    private static readonly Lazy<Declared[]> Ours = new(() =>
        [
            .. from source in Sources.Value
            where Creation().IsMatch(source)
            from call in CSharpSyntaxTree.ParseText(source).GetRoot().DescendantNodes().OfType<InvocationExpressionSyntax>()
            let method = Creation().Match($"{(call.Expression as MemberAccessExpressionSyntax)?.Name}")
            where method.Success
            select Declared.Of(method.Groups["kind"].Value, call),
        ]
    );

    [Theory]
    [InlineData("alerts.yaml", false)]
    [InlineData("alerts.yaml", true)]
    [InlineData("dashboard.json", false)]
    [InlineData("dashboard.json", true)]
    public void Each_name_in_a_query_is_there(string file, bool byOtlp)
    {
        var instruments = Ours.Value.Concat(OfTheRuntime()).ToList();
        var attributes = Sources
            .Value.SelectMany(source => Quoted().Matches(source))
            .Select(quoted => quoted.Groups[1].Value)
            .Except(instruments.Select(instrument => instrument.Name))
            .Select(name => name.Replace('.', '_'));
        string[] known = [.. instruments.SelectMany(instrument => instrument.Series(byOtlp)), .. attributes];
        var asked = Name().Matches(File.ReadAllText(Path.Combine(Repository.Root, "deploy", "monitoring", file)));
        Assert.NotEmpty(asked);
        Assert.All(asked, pattern => Assert.Contains(known, name => Regex.IsMatch(name, $"^{pattern}$")));
    }

    [Theory]
    [InlineData(false, "write_once_peer_suspected")]
    [InlineData(true, "write_once_peer_suspected_ratio")]
    public void The_names_of_0_4_stay(bool byOtlp, string suspected)
    {
        string[] released =
        [
            "write_once_acceptor_batch_size_bucket",
            "write_once_call_duration_seconds_bucket",
            "write_once_decision_rounds_bucket",
            "write_once_decisions_total",
            "write_once_peer_batch_size_bucket",
            suspected,
            "write_once_registers_decided_total",
            "write_once_store_size_bytes",
            "write_once_store_write_duration_seconds_bucket",
            "write_once_stream_failures_total",
            "write_once_suspicions_total",
        ];
        Assert.Empty(released.Except(Ours.Value.SelectMany(instrument => instrument.Series(byOtlp))));
    }

    private static List<Declared> OfTheRuntime()
    {
        var found = new List<Declared>();
        using var listener = new MeterListener();
        listener.InstrumentPublished = (instrument, _) =>
        {
            if (instrument.Meter.Name == "System.Runtime")
                found.Add(
                    new(instrument.Name, Creation().Match($"Create{instrument.GetType().Name}").Groups["kind"].Value, instrument.Unit)
                );
        };
        listener.Start();
        return found;
    }

    [GeneratedRegex(@"\bCreate(Observable)?(?<kind>Counter|UpDownCounter|Gauge|Histogram)\b")]
    private static partial Regex Creation();

    [GeneratedRegex(@"""(write_once\.[a-z_.]+)""")]
    private static partial Regex Quoted();

    /// <summary>A query may leave the end of a name open, as in <c>NAME(_ratio)?</c>.</summary>
    [GeneratedRegex(@"\b(write_once|dotnet)_\w+(\(\w+\)\?)?")]
    private static partial Regex Name();

    private sealed record Declared(string Name, string Kind, string? Unit)
    {
        public IEnumerable<string> Series(bool byOtlp) => Endings.Select(ending => $"{Name.Replace('.', '_')}{Suffix(byOtlp)}{ending}");

        private string Suffix(bool byOtlp) =>
            Unit switch
            {
                null or ['{', .., '}'] => "",
                "s" or "seconds" => "_seconds",
                "By" => "_bytes",
                "1" when Kind == "Gauge" => byOtlp ? "_ratio" : "",
                _ => throw new InvalidOperationException($"Add here what each way makes of the unit '{Unit}' of {Name}."),
            };

        private string[] Endings =>
            Kind switch
            {
                "Counter" => ["_total"],
                "Histogram" => ["_bucket", "_count", "_sum"],
                _ => [""],
            };

        /// <summary>The unit follows the name, or the callback of an observable instrument.</summary>
        public static Declared Of(string kind, InvocationExpressionSyntax call)
        {
            var arguments = call.ArgumentList.Arguments;
            var unit = arguments.FirstOrDefault(argument => $"{argument.NameColon?.Name}" == "unit")
                ?? arguments
                    .Where(argument => argument.NameColon is null)
                    .ElementAtOrDefault($"{call.Expression}".Contains("CreateObservable", StringComparison.Ordinal) ? 2 : 1);
            return new(TextOf(arguments[0])!, kind, unit is null ? null : TextOf(unit));
        }

        private static string? TextOf(ArgumentSyntax argument) =>
            argument.Expression is LiteralExpressionSyntax literal
                ? (string?)literal.Token.Value
                : throw new InvalidOperationException($"Write the name and unit of an instrument as literals: {argument.Parent}");
    }
}
