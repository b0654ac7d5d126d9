using Actors.Server.Diagnostics;

namespace Actors.Dashboard.Cluster;

/// <summary>What the application has done on each silo in the last seconds.</summary>
public sealed class ApplicationNow
{
    /// <summary>A single second has too few calls for a percentile.</summary>
    internal static readonly TimeSpan Window = TimeSpan.FromSeconds(10);

    private Dictionary<SiloAddress, List<ApplicationFigures>> _looks = [];

    /// <summary>The latest reports of the active silos.</summary>
    internal IReadOnlyList<SiloReport> Silos { get; private set; } = [];

    /// <summary>All silos together; null if none has answered twice.</summary>
    internal ApplicationRates? Rates => ApplicationRates.Of(Silos.Select(WindowOf));

    /// <summary>Null unless the silo has answered the latest look and an earlier one.</summary>
    internal ApplicationRates? RatesOf(SiloReport silo) => ApplicationRates.Of(WindowOf(silo));

    internal void Add(IReadOnlyList<SiloReport> reports)
    {
        // A silo that has restarted has a new address.
        _looks = reports.ToDictionary(silo => silo.Address, silo => _looks.GetValueOrDefault(silo.Address) ?? []);
        foreach (var silo in reports)
        {
            if (silo.Figures is not { } latest)
                continue;
            var looks = _looks[silo.Address];
            looks.Add(latest);
            while (looks.Count > 2 && latest.Span - looks[0].Span > Window)
                looks.RemoveAt(0);
        }
        Silos = reports;
    }

    private ApplicationFigures? WindowOf(SiloReport silo) => silo.Figures?.Since(_looks[silo.Address][0]);
}
