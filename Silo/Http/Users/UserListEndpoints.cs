using System.ComponentModel;
using Actors.Demo;
using Actors.Node.Http;
using Actors.Server.Http;
using Actors.Silo.Http.Login;
using Actors.Silo.Http.Problems;

namespace Actors.Silo.Http.Users;

/// <summary>The list that the user of the day is picked from.</summary>
internal static class UserListEndpoints
{
    private const string Advice = "The change may still take effect. It is safe to ask again.";

    public static void MapUserList(this IEndpointRouteBuilder routes)
    {
        var users = routes
            .MapGroup("/users")
            .WithTags("User of the day")
            .ProducesProblem(StatusCodes.Status503ServiceUnavailable)
            .ProducesProblem(StatusCodes.Status504GatewayTimeout);
        users
            .MapGet("", async (UserList list, CancellationToken cancellationToken) =>
                new UserListModel([.. (await list.ReadAsync(cancellationToken)).Select(user => new UserModel(user))])
            )
            .For(CallerRole.Reader)
            .WithSummary("Shows the list that the user of the day is picked from")
            .WithDescription("Linearizable.");
        users
            .MapPost("", AddAsync)
            .For(CallerRole.Writer)
            .WithWriteOnceProblems(Advice)
            .WithSummary("Adds a user to the list")
            .WithDescription("The list has at most 1000 users. A user that is already on it keeps the place.")
            .Produces<UserModel>(StatusCodes.Status201Created)
            .Produces<UserModel>()
            .ProducesProblem(StatusCodes.Status400BadRequest)
            .ProducesProblem(StatusCodes.Status409Conflict);
        users
            .MapDelete("/{name}", RemoveAsync)
            .For(CallerRole.Writer)
            .WithWriteOnceProblems(Advice)
            .WithSummary("Removes a user from the list")
            .WithDescription("The users of earlier days stay.")
            .Produces(StatusCodes.Status204NoContent)
            .ProducesProblem(StatusCodes.Status404NotFound);
    }

    private static async Task<IResult> AddAsync(UserModel user, UserList list, CancellationToken cancellationToken)
    {
        if (UserList.ProblemOf(user.Name) is { } problem)
            throw new ProblemException(StatusCodes.Status400BadRequest, DemoProblems.InvalidUser, "The user is invalid", problem);
        return await list.AddAsync(user.Name!, cancellationToken) switch
        {
            UserListResult.Changed => TypedResults.Created($"/users/{Uri.EscapeDataString(user.Name!)}", user),
            UserListResult.Unchanged => TypedResults.Ok(user),
            _ => throw new ProblemException(
                StatusCodes.Status409Conflict,
                DemoProblems.UsersFull,
                "The list is full",
                $"The list has {UserList.CountMax} users. DELETE /users/NAME makes room."
            ),
        };
    }

    private static async Task<IResult> RemoveAsync(
        [Description("Percent-encoded; '/' and %2F are the same.")] string name,
        UserList list,
        CancellationToken cancellationToken
    ) =>
        UserList.ProblemOf(name) is null && await list.RemoveAsync(name, cancellationToken) == UserListResult.Changed
            ? TypedResults.NoContent()
            : throw new ProblemException(
                StatusCodes.Status404NotFound,
                DemoProblems.UserNotFound,
                "There is no such user",
                $"'{name}' is not on the list. GET /users shows it."
            );
}
