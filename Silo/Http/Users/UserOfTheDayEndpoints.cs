using System.ComponentModel;
using System.Globalization;
using Actors.Demo;
using Actors.Node.Http;
using Actors.Server.Http;
using Actors.Silo.Http.Login;
using Actors.Silo.Http.Problems;

namespace Actors.Silo.Http.Users;

/// <summary>One user a day. The first request of a day proposes a random user of the list, and every request gets the winner.</summary>
internal static class UserOfTheDayEndpoints
{
    private const string DateFormat = "yyyy-MM-dd";

    public static void MapUserOfTheDay(this IEndpointRouteBuilder routes) =>
        routes
            .MapGet("/user-of-the-day", FindAsync)
            .For(CallerRole.Writer)
            .WithTags("User of the day")
            .WithWriteOnceProblems("The user of a day never changes. It is safe to ask again.")
            .WithSummary("Tells the user of a day")
            .WithDescription(
                "Today's, in UTC, if no date is given. The first request for a day "
                    + "from 2000-01-01 on picks one of /users, and the pick stays."
            )
            .Produces<DayUser>()
            .ProducesProblem(StatusCodes.Status400BadRequest)
            .ProducesProblem(StatusCodes.Status409Conflict);

    private static async Task<DayUser> FindAsync(
        [Description("yyyy-MM-dd")] string? date,
        UserOfTheDay users,
        CancellationToken cancellationToken
    )
    {
        var day = date is null ? users.Today : Parse(date);
        if (day > users.Today)
            throw new ProblemException(
                StatusCodes.Status409Conflict,
                DemoProblems.FutureDate,
                "That day has not come yet",
                $"Today is {Format(users.Today)} in UTC. Ask again on the day."
            );
        return await GetAsync(day, users, cancellationToken)
            ?? throw (
                day < UserOfTheDay.First
                    ? new ProblemException(
                        StatusCodes.Status409Conflict,
                        DemoProblems.PastDate,
                        "That day is too long ago",
                        $"Users are picked for days from {Format(UserOfTheDay.First)} on."
                    )
                    : new ProblemException(
                        StatusCodes.Status409Conflict,
                        DemoProblems.NoUsers,
                        "There is no user to pick",
                        $"The list of users is empty, and {Format(day)} has no user yet. POST /users adds one; then ask again."
                    )
            );
    }

    private static async Task<DayUser?> GetAsync(DateOnly day, UserOfTheDay users, CancellationToken cancellationToken)
    {
        try
        {
            return await users.GetAsync(day, cancellationToken);
        }
        catch (InvalidDataException)
        {
            var key = UserOfTheDay.KeyOf(day);
            throw new ProblemException(
                StatusCodes.Status409Conflict,
                DemoProblems.NotAUser,
                "The stored value is not a user",
                $"The day's register holds a value that is not a user's name. GET /registers/{key} shows it."
            );
        }
    }

    private static DateOnly Parse(string date) =>
        DateOnly.TryParseExact(date, DateFormat, CultureInfo.InvariantCulture, DateTimeStyles.None, out var day)
            ? day
            : throw new ProblemException(
                StatusCodes.Status400BadRequest,
                DemoProblems.MalformedDate,
                "The date is malformed",
                $"'{date}' is not a date; write one as {Format(new DateOnly(2025, 12, 31))}."
            );

    private static string Format(DateOnly day) => day.ToString(DateFormat, CultureInfo.InvariantCulture);
}
