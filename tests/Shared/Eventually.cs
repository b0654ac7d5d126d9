namespace Actors.Testing;

/// <summary>Waits for conditions.</summary>
internal static class Eventually
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    /// <param name="what">Names the condition in the message if it never holds.</param>
    /// <param name="condition">Checked again and again.</param>
    public static async Task IsAsync(string what, Func<Task<bool>> condition)
    {
        var deadline = DateTime.UtcNow + Hang.OfWait;
        while (!await condition())
        {
            Assert.True(DateTime.UtcNow < deadline, $"Still not: {what}.");
            await Task.Delay(Pause);
        }
    }
}
