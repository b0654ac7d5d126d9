using NightlyJob;

// Three processes: dotnet run -- n1, dotnet run -- n2, dotnet run -- n3.
// The report is written at night, or now: actors schedule run report --node 127.0.0.1:7300.
var node = args.FirstOrDefault() ?? "n1";
if (node is not ("n1" or "n2" or "n3"))
{
    Console.Error.WriteLine($"'{node}' is not a node's name. Give n1, n2 or n3.");
    return 2;
}
var builder = WebApplication.CreateBuilder();
builder.WebHost.UseUrls($"http://127.0.0.1:{5120 + int.Parse(node[1..])}");
builder.UseOrleans(silo =>
    silo.UseWriteOnce(o =>
    {
        o.Node = node;
        for (var n = 1; n <= 3; n++)
            o.Nodes[$"n{n}"] = $"127.0.0.1:{7290 + 10 * n}";
        o.DataDirectory = $"data/{node}";
        // After the loss of all disks: see docs/backup.md.
        o.Restore = args.Contains("--restore");
    })
);
builder.Services.AddSchedule<Report>("report", "0 2 * * *");
builder.Services.AddSingleton(Directory.CreateDirectory("backups"));
builder.Services.AddSchedule<Backup>("backup", "0 3 * * *");

var app = builder.Build();
app.MapHealthChecks("/health/ready", new() { Predicate = check => check.Name == "node" });
app.Run();
return 0;
