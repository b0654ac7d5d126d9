using Orleans.DurableJobs;
using Orleans.Journaling;

public interface IDepot : IGrainWithStringKey
{
    Task OrderAsync(string parcel);

    Task<string> TrackAsync(string parcel);
}

/// <summary>A journaled grain. A durable job ships each parcel, and fails until the file "packed-PARCEL" exists.</summary>
public sealed class Depot([FromKeyedServices("parcels")] IDurableDictionary<string, string> parcels, ILocalDurableJobManager jobs)
    : DurableGrain,
        IDepot,
        IDurableJobHandler
{
    public async Task OrderAsync(string parcel)
    {
        parcels.TryAdd(parcel, "ordered");
        await WriteStateAsync(CancellationToken.None);
        var shipment = new ScheduleJobRequest
        {
            Target = this.GetGrainId(),
            JobName = parcel,
            DueTime = DateTimeOffset.UtcNow,
        };
        await jobs.ScheduleJobAsync(shipment, CancellationToken.None);
    }

    public Task<string> TrackAsync(string parcel) => Task.FromResult(parcels.TryGetValue(parcel, out var status) ? status : "unknown");

    public async Task ExecuteJobAsync(IJobRunContext context, CancellationToken attemptCancellationToken)
    {
        if (!File.Exists($"packed-{context.Job.Name}"))
            throw new InvalidOperationException($"Parcel {context.Job.Name} is not packed yet.");
        parcels[context.Job.Name] = "shipped";
        await WriteStateAsync(attemptCancellationToken);
    }
}
