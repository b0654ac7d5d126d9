using Actors.Node.Http;

namespace Actors.Silo.Http.Login;

/// <summary>Callers with a certificate of the cluster. Nodes and operators are operators. A client is a writer, unless there is a list that
/// says what it is.</summary>
/// <param name="listed">The clients that may call; null for all.</param>
internal sealed class CertifiedCallers(CallerFile? listed) : ICallers
{
    public Caller? Find(HttpContext context) =>
        context.GetClusterCaller() is not { } shown ? null
        : CertifiedRoles.Of(shown.Role) is var role && (role == CallerRole.Operator || listed is null) ? new Caller(shown.Name, role)
        : listed!.Find(shown.Name);
}
