namespace Actors.Silo.Http.Login;

/// <summary>Marks the endpoints for programs, whose changes are in the audit log.</summary>
internal sealed class ApiEndpoint;
