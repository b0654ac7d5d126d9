namespace Actors.Testing.Tests;

public interface ITally : IGrainWithStringKey
{
    Task<int> AddAsync(int amount);

    /// <summary>Adds an amount that is stored when the grain deactivates.</summary>
    Task AddLaterAsync(int amount);
}

public sealed class Tally : Grain<List<int>>, ITally
{
    public async Task<int> AddAsync(int amount)
    {
        State.Add(amount);
        await WriteStateAsync();
        return State.Sum();
    }

    public Task AddLaterAsync(int amount)
    {
        State.Add(amount);
        return Task.CompletedTask;
    }

    public override Task OnDeactivateAsync(DeactivationReason reason, CancellationToken cancellationToken) => WriteStateAsync();
}
