namespace Carts;

public interface ICart : IGrainWithStringKey
{
    Task<decimal> AddAsync(string item, decimal euros);

    Task ClearAsync();
}

/// <summary>An ordinary grain, which knows nothing of PostgreSQL.</summary>
public sealed class Cart : Grain<CartState>, ICart
{
    public async Task<decimal> AddAsync(string item, decimal euros)
    {
        State.Items.Add(item);
        State.Total += euros;
        await WriteStateAsync();
        return State.Total;
    }

    public Task ClearAsync() => ClearStateAsync();
}

public sealed class CartState
{
    public List<string> Items { get; set; } = [];

    public decimal Total { get; set; }
}
