public interface ICart : IGrainWithStringKey
{
    /// <summary>0 clears the state.</summary>
    Task SetAsync(int total);

    Task<int> ReadAsync();
}

/// <summary>The state that tests/chaos/moments restores and reverts. With the setting <c>Spoils</c>, a read damages it.</summary>
public sealed class Cart([PersistentState("cart")] IPersistentState<int> cart, IConfiguration settings) : Grain, ICart
{
    public Task SetAsync(int total)
    {
        cart.State = total;
        return total == 0 ? cart.ClearStateAsync() : cart.WriteStateAsync();
    }

    public async Task<int> ReadAsync()
    {
        if (settings.GetValue<bool>("Spoils") && cart.State > 0)
            await SetAsync(-cart.State);
        return cart.State;
    }
}
