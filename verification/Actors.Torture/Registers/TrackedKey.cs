using Actors.Protocol.Register;
using Actors.Testing.Histories;

namespace Actors.Torture.Registers;

/// <summary>A register in use, with the calls that bound the time of its decision. From any thread.</summary>
internal sealed class TrackedKey(RegisterKey key)
{
    private readonly Lock _lock = new();
    private readonly RegisterHistory _history = new(key, proposal => $"'{ValueText.Show(proposal.Value)}'");
    private int _pending;
    private bool _wrong;

    public RegisterKey Key => key;

    /// <summary>A call is about to be made.</summary>
    public void OnCall()
    {
        lock (_lock)
            _pending++;
    }

    /// <summary>It is over.</summary>
    /// <returns>The anomaly, reported once; null if there is none, or while a call under way could still explain it.</returns>
    public Anomaly? OnReturn(HistoryEntry call)
    {
        lock (_lock)
        {
            _history.Add(call);
            if (--_pending > 0 || _wrong || _history.Check() is not { } anomaly)
                return null;
            _wrong = true;
            return anomaly;
        }
    }
}
