namespace Actors.Silo.Http.Login;

/// <summary>Marks the endpoints of <c>MapWriteOnceApi</c>. They ask <see cref="Refuse"/> for each key that a writer changes, because a
/// body may name several.</summary>
internal sealed class WritableKeys
{
    /// <summary>Why the caller may not write a key; null if it may.</summary>
    public static string? Refuse(HttpContext context, string key)
    {
        var reason = Caller.Of(context.User)!.ProblemOfWriting(key);
        if (reason is not null)
            context.RequestServices.GetRequiredService<Audit>().Denied(context, Denials.Forbidden(reason));
        return reason;
    }
}
