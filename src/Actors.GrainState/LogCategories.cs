namespace Actors.GrainState;

/// <summary>Applications filter their logs by these names, so they do not follow the namespaces.</summary>
internal static class LogCategories
{
    public const string Codec = "Actors.Log.GrainStorage.StateCodec",
        Json = "Actors.Log.GrainStorage.Json.StateJson",
        Move = "Actors.Log.Moves.MovingGrainStorage";
}
