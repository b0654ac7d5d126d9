namespace Orders.Tests;

public interface ICart : IGrainWithStringKey
{
    Task<int> AddAsync(string item);
}

/// <summary>Code under test: an ordinary grain with state.</summary>
public sealed class Cart : Grain<List<string>>, ICart
{
    public async Task<int> AddAsync(string item)
    {
        State.Add(item);
        await WriteStateAsync();
        return State.Count;
    }
}
