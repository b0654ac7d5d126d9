using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Admitting;

/// <summary>One call of the application, with all its rounds and parts.</summary>
/// <param name="bytes">The size of what it writes; 0 for a read.</param>
/// <param name="waitMax">How long it may wait: the same for all calls of a flow.</param>
internal class AdmissionCall(AdmissionFlow flow, int bytes, TimeSpan waitMax, CallPriority priority = CallPriority.Normal)
{
    public AdmissionFlow Flow => flow;

    /// <summary>The size of its value.</summary>
    public int Bytes => bytes;

    public CallPriority Priority => priority;

    public TimeSpan ArrivedAt { get; set; }

    public TimeSpan ExpiresAt => ArrivedAt + waitMax;

    public TimeSpan AdmittedAt { get; set; }

    /// <summary>Whether its end shows that a quorum answers.</summary>
    public bool IsAnswered { get; set; } = true;

    /// <summary>What it takes of the window.</summary>
    public int Charge { get; set; }

    /// <summary>A large value travels in parts, one after the other.</summary>
    public int Steps => 1 + (Bytes / RegisterValue.MaxBytes);

    /// <summary>How many calls of its flow were waiting when it arrived.</summary>
    public int CallsAhead { get; set; }

    /// <summary>Its place in its line; null unless it waits.</summary>
    public LinkedListNode<AdmissionCall>? Place { get; set; }
}

/// <summary>Where a call waits among the calls of its flow.</summary>
internal enum CallPriority
{
    /// <summary>In order of arrival.</summary>
    Normal,

    /// <summary>The activation of a transaction's participant. A started transaction asks for its next participant after the whole burst
    /// has arrived, so in order of arrival its locks would expire first. Therefore the newest such call takes three turns of four, and is
    /// not shed early. The fourth turn keeps the oldest calls from starving.</summary>
    Participant,

    /// <summary>Finishes work in which the cluster has invested, as the write of a grain that has just read. It goes before all new
    /// work, and is shed only at its deadline or by a full queue.</summary>
    Started,

    /// <summary>A call of a grain that deactivates, and so cannot retry. It goes before started work too.</summary>
    Final,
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
