using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Admitting;

/// <summary>One call of the application, with all its rounds and parts.</summary>
/// <param name="bytes">The size of what it writes; 0 for a read.</param>
/// <param name="waitMax">How long it may wait: the same for all calls of a flow.</param>
/// <param name="finishesWork">Whether it goes first, as the write of a grain that has just read.</param>
internal class AdmissionCall(AdmissionFlow flow, int bytes, TimeSpan waitMax, bool finishesWork = false)
{
    public AdmissionFlow Flow => flow;

    /// <summary>The size of its value.</summary>
    public int Bytes => bytes;

    public bool FinishesWork => finishesWork;

    public TimeSpan ArrivedAt { get; set; }

    public TimeSpan ExpiresAt => ArrivedAt + waitMax;

    public TimeSpan AdmittedAt { get; set; }

    /// <summary>Whether its end shows that a quorum answers.</summary>
    public bool IsAnswered { get; set; } = true;

    /// <summary>What it takes of the window.</summary>
    public int Charge { get; set; }

    /// <summary>A large value travels in parts, one after the other.</summary>
    public int Steps => 1 + (Bytes / RegisterValue.MaxBytes);

    /// <summary>Its place in its line; null unless it waits.</summary>
    public LinkedListNode<AdmissionCall>? Place { get; set; }
}

/// <summary>Divides a call's time between the wait for admission and the work.</summary>
/// <param name="Timeout">The timeout of calls.</param>
/// <param name="IsDefault">Whether the wait is extra. A configured timeout includes the wait.</param>
internal readonly record struct CallTime(TimeSpan Timeout, bool IsDefault)
{
    /// <summary>An admitted call must have time left to finish.</summary>
    public TimeSpan WaitMax => Total - TimeSpan.FromSeconds(Math.Min(2, Total.TotalSeconds / 2));

    /// <summary>Orleans gives up after 30 s.</summary>
    private TimeSpan Total => IsDefault ? TimeSpan.FromSeconds(25) : Timeout;

    /// <summary>The time for the work of an admitted call.</summary>
    public TimeSpan LeftOf(AdmissionCall call) => Total - (call.AdmittedAt - call.ArrivedAt) is var left && left < Timeout ? left : Timeout;
}
