using System.Diagnostics.CodeAnalysis;
using System.Reflection;

namespace Actors.Server.Reminders;

/// <summary>
/// What Orleans' reminder service has in place of the ring of all silos. It says that the whole ring is this silo's, and the table gives
/// the service only the reminders of the silo's share. A notice that the ring has changed makes the service read them again.
/// </summary>
[SuppressMessage("Performance", "CA1852", Justification = "DispatchProxy derives from it.")]
internal class WholeRing : DispatchProxy
{
    private static readonly IRingRange Whole = RangeFactory.CreateFullRange();

    private static readonly Type Ring = TypeOf("IConsistentRingProvider");

    private static readonly MethodInfo Notify = TypeOf("IRingRangeListener").GetMethod("RangeChangeNotification")!;

    private volatile object? _service;

    /// <summary>An <c>IConsistentRingProvider</c>, which Orleans does not make public.</summary>
    public static WholeRing For(ReminderShare share)
    {
        var ring = (WholeRing)Create(Ring, typeof(WholeRing));
        share.Changed += ring.OnChanged;
        return ring;
    }

    protected override object? Invoke(MethodInfo? targetMethod, object?[]? args)
    {
        if (targetMethod!.Name == "GetMyRange")
            return Whole;
        _service = targetMethod.Name switch
        {
            "SubscribeToRangeChangeEvents" => args![0],
            "UnSubscribeFromRangeChangeEvents" => null,
            _ => throw new MissingMethodException(nameof(WholeRing), targetMethod.Name),
        };
        return true;
    }

    private static Type TypeOf(string name) => typeof(Silo).Assembly.GetType($"Orleans.Runtime.ConsistentRing.{name}", throwOnError: true)!;

    private void OnChanged()
    {
        if (_service is { } service)
            Notify.Invoke(service, [Whole, Whole, true]);
    }
}
