namespace Actors.Streaming.Tests;

public sealed class FailingLoopTests
{
    [Fact(Timeout = Hang.AfterMs)]
    public async Task The_loops_beside_an_agent_run_again_after_an_exception()
    {
        await using var nodes = new NodeSet(1);
        var clock = new FailingClock();
        clock.Fail("StreamQueue", "Departures", "DeadAgents");
        await nodes.StartAsync(
            (silo, node) =>
            {
                silo.UseWriteOnce(options =>
                {
                    nodes.Fill(options, node);
                    options.Acceptors = 1;
                });
                silo.AddWriteOnceStreams("events", options => options.Queues = 1);
                clock.AddTo(silo.Services);
            }
        );
        await clock.RecoverAsync();
    }
}
