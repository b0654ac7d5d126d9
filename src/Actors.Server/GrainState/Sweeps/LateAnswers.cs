namespace Actors.Server.Sweeps;

/// <summary>A question to all acceptors waits only for <c>MessageTimeout</c>, which a healthy node exceeds now and then.</summary>
internal static class LateAnswers
{
    /// <summary>With the default timeout, a node gets about as long as for a page. One that is down or refuses fails each attempt at
    /// once.</summary>
    private const int AttemptsMax = 10;

    /// <summary>Repeats such a question until its answer is final, and returns the last answer.</summary>
    public static async Task<T> AskAsync<T>(Func<Task<T>> ask, Func<T, bool> isFinal)
    {
        for (var attempt = 1; ; attempt++)
            if (await ask() is var answer && (isFinal(answer) || attempt == AttemptsMax))
                return answer;
    }
}
