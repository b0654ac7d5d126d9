using System.Runtime.CompilerServices;

namespace Parity;

internal sealed partial class Scenarios
{
    private const int Sleepers = 20;

    public Task<string> CallsWithoutTenant()
    {
        RequestContext.Remove(TenantFilter.Tenant);
        return TallyAsync(Grains<ISleeper>(Sleepers), sleeper => sleeper.ReadAsync());
    }

    public Task<string> FrequentTicksAfterFailedActivations() => TicksAfterFailedActivationsAsync(Period);

    public Task<string> YearlyTicksAfterFailedActivations() => TicksAfterFailedActivationsAsync(TimeSpan.FromDays(365));

    public Task<string> PlainStates() =>
        TallyAsync(Grains<ISleeper>(Sleepers, nameof(FrequentTicksAfterFailedActivations)), sleeper => sleeper.ReadAsync());

    /// <summary>Each grain fails to activate for a tick. Then all activations succeed again.</summary>
    private async Task<string> TicksAfterFailedActivationsAsync(TimeSpan period, [CallerMemberName] string group = "")
    {
        var sleepers = Grains<ISleeper>(Sleepers, group);
        await Task.WhenAll(sleepers.Select(sleeper => sleeper.SleepAsync("saved", period)));
        await AllAsync("sleeps");
        Sleeper.IsIll[group] = true;
        Counters.Add($"{group} is set");
        await AllAsync("has failed");
        Sleeper.IsIll[group] = false;
        await AllAsync("has ticked");
        return await TallyAsync(sleepers, sleeper => sleeper.ReadAsync());

        Task AllAsync(string what) => Task.WhenAll(sleepers.Select(sleeper => Counters.ReachedAsync($"{sleeper.GetGrainId()} {what}")));
    }
}
