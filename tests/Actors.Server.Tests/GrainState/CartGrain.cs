namespace Actors.Server.Tests;

public interface ICartGrain : IGrainWithStringKey
{
    Task<int> AddAsync(int items);

    Task DeactivateAsync();
}

[GenerateSerializer]
public sealed class CartState
{
    [Id(0)]
    public int Items { get; set; }
}

/// <summary>A grain as any application has it: it knows nothing of where its state is.</summary>
internal sealed class CartGrain : Grain<CartState>, ICartGrain
{
    public async Task<int> AddAsync(int items)
    {
        State.Items += items;
        await WriteStateAsync();
        return State.Items;
    }

    public Task DeactivateAsync()
    {
        DeactivateOnIdle();
        return Task.CompletedTask;
    }
}
