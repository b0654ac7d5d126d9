using Bank;
using Orleans.Streams;
using Orleans.Streams.Core;

/// <summary>Notes every event of the bank. An inbox keeps only ten.</summary>
[ImplicitStreamSubscription("payments")]
public sealed class Ledger(IConfiguration settings) : Grain, IGrainWithStringKey, IStreamSubscriptionObserver
{
    public Task OnSubscribed(IStreamSubscriptionHandleFactory handles) =>
        handles
            .Create<Payment>()
            .ResumeAsync(
                async (payment, _) =>
                {
                    await Events.Note($"got {payment.Id}");
                    if (settings["Sabotage"] == "subscriber" && payment.Id == "c1-3")
                        throw new InvalidOperationException("Sabotage.");
                }
            );
}
