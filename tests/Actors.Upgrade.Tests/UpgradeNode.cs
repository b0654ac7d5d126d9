using System.Globalization;
using System.Text;
using Actors.Log.Machines;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Server.Clustering;
using Actors.Server.Node;
using Actors.Upgrade.Tests.Reminders;
using Actors.Upgrade.Tests.Stored;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Actors.Upgrade.Tests;

/// <summary>An application with a node of the cluster. It serves HTTP as soon as its silo runs.</summary>
internal static class UpgradeNode
{
    /// <param name="args">Its name, all nodes, its directory, its URL, the latest format that it reads (0 for that of its build),
    /// the release against which the application is written, whether it gets a <see cref="Load"/>, and optionally the text of a
    /// <see cref="Stall"/>.</param>
    public static async Task RunAsync(string[] args)
    {
        var (name, nodes, data, url, format) = (args[0], args[1], args[2], args[3], int.Parse(args[4], CultureInfo.InvariantCulture));
        var release = new Release(args[5]);
        var builder = WebApplication.CreateBuilder();
        builder.Logging.SetMinimumLevel(LogLevel.Warning).AddFilter("Actors.Server", LogLevel.Information);
        if (args is [_, _, _, _, _, _, _, { Length: > 0 } text])
            builder.Logging.AddProvider(new Stall(text));
        builder.WebHost.UseUrls(url);
        StoredApplication.Configure(builder, release, name, nodes, data);
        if (release.Has("0.4"))
        {
            Ongoing.Add(builder.Services, hasLoad: bool.Parse(args[6]));
            HungJob.Add(builder.Services);
        }
        builder.Services.AddSingleton(Counter);
        await using var app = builder.Build();
        app.UseDeveloperExceptionPage();
        app.MapPut("/registers/{key}/{value}", ProposeAsync);
        app.MapPost("/counter/{id:guid}", CountAsync);
        app.MapGet("/counter", async (ReplicatedStateMachine<long, long, long> counter) => (await counter.QueryAsync()).State);
        app.MapGet("/format", (HttpContext context) => FormatOf(context.RequestServices));
        app.MapPost("/format/hold", (HttpRequest request) => HoldAsync(request.HttpContext.RequestServices));
        app.MapPost("/format/begin", (HttpContext context, bool despiteClients) => BeginAsync(context.RequestServices, despiteClients));
        app.MapPut("/stored", (HttpContext context, string kind = "") => StoredThing.WriteAllAsync(release, context.RequestServices, kind));
        app.MapGet("/stored", (HttpContext context, string kind = "") =>
            StoredThing.FindAllAsync(release, context.RequestServices, kind: kind)
        );
        if (release.Has("0.4"))
        {
            Ongoing.Map(app);
            HungJob.Map(app);
        }
        HeldLocks.Map(app);
        TorturedMap.Map(app);
        ReminderCalls.Map(app);
        app.MapGet("/reminders/rows", () => ManyReminders.ReadAllAsync(app.Services));
        StateCalls.Map(app);
        if (format > 0)
            ReadUpTo(app.Services, format);
        await app.RunAsync();
    }

    /// <summary>The machine that callers count with.</summary>
    public static ReplicatedStateMachine<long, long, long> Counter(IServiceProvider services) =>
        new(services.GetRequiredService<IRegisters>(), "calls", 0, (sum, add) => (sum + add, sum + add), new() { SnapshotDistance = 64 });

    private static async Task<string> ProposeAsync(string key, string value, IRegisters registers)
    {
        var register = new RegisterKey(key);
        var proposal = new Proposal(ProposalId.New(), new RegisterValue(Encoding.UTF8.GetBytes(value), "text/plain"));
        return Encoding.UTF8.GetString((await registers.ProposeAsync(register, proposal)).Winner(register)!.Value.Bytes.Span);
    }

    private static async Task<long> CountAsync(Guid id, ReplicatedStateMachine<long, long, long> counter) =>
        await counter.ExecuteAsync(1, await counter.NewIdAsync(id));

    private static int FormatOf(IServiceProvider services) => services.GetRequiredService<MembershipHost>().Configuration.Format;

    private static async Task HoldAsync(IServiceProvider services) =>
        Assert.Null(await services.GetRequiredService<IClusterOperator>().HoldFormatAsync());

    private static async Task BeginAsync(IServiceProvider services, bool despiteClients) =>
        Assert.Null(await services.GetRequiredService<IClusterOperator>().BeginFormatAsync(despiteClients));

    /// <summary>Makes this build one with another latest format. Only tests can.</summary>
    private static void ReadUpTo(IServiceProvider services, int format) =>
        services.GetRequiredService<MembershipHost>().Formats = new FormatRange(FormatRange.Present.Min, format);
}
