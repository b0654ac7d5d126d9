namespace Parity;

/// <summary>Refuses incoming and outgoing calls without a tenant, except the calls of Orleans and of Actors.</summary>
internal sealed class TenantFilter : IIncomingGrainCallFilter, IOutgoingGrainCallFilter
{
    public const string Tenant = "tenant";

    public Task Invoke(IIncomingGrainCallContext context) => GuardAsync(context);

    public Task Invoke(IOutgoingGrainCallContext context) => GuardAsync(context);

    private static Task GuardAsync(IGrainCallContext context) =>
        context.IsWriteOnceSystemCall()
        || RequestContext.Get(Tenant) is not null
        || context.InterfaceMethod.DeclaringType!.Namespace!.StartsWith(nameof(Orleans), StringComparison.Ordinal)
            ? context.Invoke()
            : throw new UnauthorizedAccessException($"The call of {context.MethodName} has no tenant.");
}
