using System.Threading.Channels;
using Actors;

namespace Orders.Tests;

/// <summary>Code under test: a job at planned times.</summary>
public sealed class Invoicing(ChannelWriter<string> mail) : IScheduledJob
{
    public async Task ExecuteAsync(ScheduledAttempt attempt, CancellationToken lost) =>
        await mail.WriteAsync($"Invoices of {attempt.Planned:d}", lost);
}
