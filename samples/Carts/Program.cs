using Carts;
using Npgsql;

// One silo, and a PostgreSQL: dotnet run -- --ConnectionStrings:shop "Host=localhost;Username=postgres;Password=..."
var builder = WebApplication.CreateBuilder(args);
if (builder.Configuration.GetConnectionString("shop") is not { } shop)
{
    Console.Error.WriteLine("The connection string of PostgreSQL is missing. Give --ConnectionStrings:shop.");
    return 2;
}
builder.WebHost.UseUrls("http://127.0.0.1:5151");
builder.UseOrleans(silo => silo.UseWriteOnceLocalhost());

// The states of the grain type "cart" go to the table "carts".
builder.Services.AddPostgreSqlStateFeed("carts", "cart", shop);
builder.Services.AddSingleton(_ => NpgsqlDataSource.Create(shop)).AddSingleton<CartSearch>();

var app = builder.Build();
app.MapPost("/carts/{id}/{item}", (string id, string item, decimal euros, IGrainFactory grains) =>
    grains.GetGrain<ICart>(id).AddAsync(item, euros)
);
app.MapDelete("/carts/{id}", (string id, IGrainFactory grains) => grains.GetGrain<ICart>(id).ClearAsync());
app.MapPut("/index", (CartSearch search, CancellationToken aborted) => search.CreateIndexAsync(aborted));
app.MapGet("/carts", (decimal over, CartSearch search, CancellationToken aborted) => search.OverAsync(over, aborted));
app.Run();
return 0;
