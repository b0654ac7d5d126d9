using Actors.Node.Http;

namespace Actors.Silo.Http.Login;

/// <summary>Without a login every caller may do everything. Parts that need one are not served where other machines reach them:
/// <see cref="Callers.OwnMachine"/>.</summary>
internal sealed class OpenCallers : ICallers
{
    private static readonly Caller Anyone = new("anyone", CallerRole.Operator);

    public Caller? Find(HttpContext context) => Anyone;
}
