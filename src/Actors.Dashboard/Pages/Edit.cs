using Microsoft.AspNetCore.Http;

namespace Actors.Dashboard.Pages;

/// <summary>What became of a change that the visitor has just asked for.</summary>
/// <param name="Status">The status of the answer.</param>
/// <param name="Message">The same in words.</param>
/// <param name="Text">The typed state, if it may not be stored.</param>
/// <param name="ETag">The version that the text was to replace.</param>
public sealed record Edit(int Status, string Message, string? Text = null, string? ETag = null)
{
    internal bool IsDone => Status == StatusCodes.Status200OK;

    internal bool IsConflict => Status == StatusCodes.Status409Conflict;
}
