namespace Actors.Operations;

/// <summary>Tells backups that belong to another user from backups that are damaged.</summary>
internal static class FileRights
{
    private const string Remedy = "Give the files with chown to the user that makes the backups, and run the command again as that user.";

    public static bool AreMissing(Exception exception) =>
        exception is UnauthorizedAccessException or { InnerException: UnauthorizedAccessException };

    /// <summary>The exception's message, with the remedy if rights are missing.</summary>
    public static string Explain(Exception exception) => AreMissing(exception) ? $"{exception.Message} {Remedy}" : exception.Message;
}
