using Orleans.Metadata;

public interface IBill : IGrainWithStringKey
{
    Task SendAsync();

    /// <summary>The name of the silo that has the activation.</summary>
    Task<string> WhereAsync();
}

/// <summary>A state, and a reminder that has a single tick.</summary>
public sealed class Bill([PersistentState("bill")] IPersistentState<int> bill, ILocalSiloDetails silo) : Grain, IBill, IRemindable
{
    public async Task SendAsync()
    {
        bill.State = int.Parse(this.GetPrimaryKeyString());
        await bill.WriteStateAsync();
        await this.RegisterOrUpdateReminder("due", TimeSpan.FromSeconds(20), TimeSpan.FromDays(1));
    }

    public Task<string> WhereAsync() => Task.FromResult(silo.Name);

    public Task ReceiveReminder(string reminderName, TickStatus status) => Events.Note($"due {bill.State}");
}

public sealed class BillVersion(int version) : IGrainInterfacePropertiesProvider
{
    public void Populate(Type interfaceType, GrainInterfaceType grainInterfaceType, Dictionary<string, string> properties)
    {
        if (interfaceType == typeof(IBill))
            properties[WellKnownGrainInterfaceProperties.Version] = $"{version}";
    }
}
