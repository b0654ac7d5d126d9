// The smallest application with a grain that stores its state. Actors.Bench.OneSilo.Memory compiles this file without our packages.
var builder = WebApplication.CreateBuilder(args);
#if MEMORY
builder.UseOrleans(silo => silo.UseLocalhostClustering(siloPort: 7100, gatewayPort: 7101).AddMemoryGrainStorageAsDefault());
#else
builder.UseOrleans(silo => silo.UseWriteOnceLocalhost());
#endif

var app = builder.Build();
app.MapGet("/health/ready", (IGrainFactory grains) => grains.GetGrain<IVisits>("home").CountAsync());
app.Run();

public interface IVisits : IGrainWithStringKey
{
    Task<int> CountAsync();
}

public sealed class Visits : Grain<int>, IVisits
{
    public async Task<int> CountAsync()
    {
        State++;
        await WriteStateAsync();
        return State;
    }
}
