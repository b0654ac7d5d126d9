using Actors.Operations;
using Actors.Server.Features;
using Actors.Server.Http;
using Actors.Server.Streaming;
using Microsoft.AspNetCore.Http;

namespace Actors.Server.Operator;

/// <summary>The handlers of <see cref="ScheduleOperations"/> and <see cref="StreamOperations"/>.</summary>
internal static class ControlHandlers
{
    public static void Add(Handlers handlers)
    {
        handlers.On(ScheduleOperations.List, async (_, silo) =>
            await Schedules(silo).ListAsync(silo.Ended) is [_, ..] schedules
                ? schedules
                : throw ProblemException.NotFound("The cluster has no schedules: no silo has called AddSchedule.")
        );
        handlers.On(ScheduleOperations.Run, async (asked, silo) =>
            await Schedules(silo).RunAsync(asked.Name, silo.Ended) ? null : Unknown(asked, ", or too many of its occurrences wait")
        );
        handlers.On(ScheduleOperations.Pause, async (asked, silo) =>
            await Schedules(silo).PauseAsync(asked.Name, silo.Ended) ? null : Unknown(asked)
        );
        handlers.On(ScheduleOperations.Resume, async (asked, silo) =>
            await Schedules(silo).ResumeAsync(asked.Name, silo.Ended) ? null : Unknown(asked)
        );
        handlers.On(ScheduleOperations.Remove, async (asked, silo) =>
            await Schedules(silo).RemoveAsync(asked.Name, silo.Ended)
                ? null
                : SeeList($"A running silo has schedule '{asked.Name}', or the cluster does not know it")
        );
        handlers.On(ScheduleOperations.Cancel, async (asked, silo) =>
            await Schedules(silo).CancelAsync(asked.Name, asked.Planned, silo.Ended)
                ? null
                : SeeList($"Schedule '{asked.Name}' has no such occurrence, or it has its result already")
        );
        handlers.OnHttp(StreamOperations.List, ListFailuresAsync);
        handlers.On(StreamOperations.Resend, (failure, silo) => EndAsync(failure, sendsAgain: true, silo));
        handlers.On(StreamOperations.Remove, (failure, silo) => EndAsync(failure, sendsAgain: false, silo));
    }

    private static IClusterSchedules Schedules(SiloCall silo) => silo.Get<IClusterSchedules>();

    private static Refusal Unknown(Named schedule, string orElse = "") =>
        SeeList($"The cluster knows no schedule '{schedule.Name}'{orElse}");

    private static Refusal SeeList(string reason) => Refusal.NotFound($"{reason}: see the list of schedules.");

    private static async Task ListFailuresAsync(StreamOperations.Selection asked, SiloCall silo, HttpContext http)
    {
        var (failures, _, gap) = await silo.Get<IClusterFailures>().ListAsync(asked.Provider, silo.Ended);
        if (gap is not null)
            http.Response.Headers[StreamOperations.GapHeader] = Uri.EscapeDataString(gap);
        await http.WriteJsonAsync(failures);
    }

    private static async Task<Refusal?> EndAsync(StreamOperations.Failure failure, bool sendsAgain, SiloCall silo)
    {
        try
        {
            return await silo.Get<IClusterFailures>().EndAsync(failure.Provider, failure.Id, sendsAgain, silo.Ended)
                ? null
                : Refusal.NotFound($"Stream provider '{failure.Provider}' has no failure {failure.Id} any more.");
        }
        catch (InvalidOperationException refusal) when (sendsAgain && refusal.GetType() == typeof(InvalidOperationException))
        {
            return new(refusal.Message);
        }
    }
}
