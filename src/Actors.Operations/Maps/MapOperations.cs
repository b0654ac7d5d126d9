namespace Actors.Operations;

/// <summary>Reads and writes the application's map. Values, conditions and watches travel as in the HTTP API.</summary>
internal static class MapOperations
{
    public static readonly Operation<Items, MapList> List = new("GET kv");
    public static readonly Operation<Named, Nothing> Set = Write("PUT", "set");
    public static readonly Operation<Named, Nothing> Remove = Write("DELETE", "remove");

    /// <summary>The client sends an Idempotency-Key, which makes a retry safe.</summary>
    private static Operation<Named, Nothing> Write(string method, string action) =>
        new($"{method} kv/{{*name}}")
        {
            Role = OperationRole.Editor,
            Subject = key => $"{action} key '{key.Name}'",
            IsRetrySafe = true,
        };

    public sealed record Items(string Prefix = "", int? Limit = null);
}
