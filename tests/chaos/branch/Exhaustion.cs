/// <summary>The bugs of a bad version.</summary>
public static class Exhaustion
{
    /// <summary>Takes all that DOTNET_GCHeapHardLimit allows, and then whatever becomes free.</summary>
    public static void Leak()
    {
        List<byte[]> kept = new(100_000);
        while (true)
            try
            {
                kept.Add(new byte[4000]);
            }
            catch (OutOfMemoryException)
            {
                Thread.Sleep(200);
            }
    }

    /// <summary>Blocks threads faster than the pool adds them, so the silo's own work still runs, but later and later.</summary>
    public static void Block()
    {
        for (var isNoted = false; ; Thread.Sleep(50))
        {
            var queued = Environment.TickCount64;
            ThreadPool.QueueUserWorkItem(_ =>
            {
                if (Environment.TickCount64 - queued > 5000 && !Interlocked.Exchange(ref isNoted, true))
                    Events.Note("exhausted threads");
                Thread.Sleep(3000);
            });
        }
    }
}
