using Actors.Log;
using Actors.Log.Locks;
using Actors.Protocol.Register;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Actors.Tool.Tests;

/// <summary>The commands against an application with grains, and against its backup.</summary>
public sealed class RealDataTests(RealDataTests.Application application) : DataTests, IClassFixture<RealDataTests.Application>
{
    [Fact]
    public async Task A_state_is_corrected_and_comes_back_from_a_backup()
    {
        var (cart, backup) = (Connect().GetGrain<ICartGrain>(42), PathOf("backup"));
        await cart.AddAsync("tea");
        await ExpectAsync(1, "state get cart/42", "Do you mean cart/2A?");
        await ExpectAsync(0, $"backup {backup}");
        await ExpectAsync(1, "state set cart/2A {\"Items\":7}", "refused");
        await ExpectAsync(0, "state set cart/2A {\"Items\":[\"coffee\"]}", "active:");
        await HasAsync("coffee");

        Assert.Equal(0, await Tool.PipeAsync(["state", "get", "cart/2A", "--backup", backup], "state", "set", "cart/2A"));
        await HasAsync("tea");
        await ExpectAsync(0, "state clear cart/2A");
        await HasAsync("");
        Assert.Equal(
            0,
            await Tool.PipeAsync(["state", "export", "cart/2A", "--exact", "--backup", backup], "state", "import", "--bring-back")
        );
        await HasAsync("tea");

        Task HasAsync(string items) => Eventually.IsAsync($"the cart has '{items}'", async () => await cart.ListAsync() == items);
    }

    [Fact]
    public async Task A_backup_answers_as_its_cluster_does_and_a_cut_one_does_not()
    {
        var (grains, backup) = (Connect(), PathOf("backup"));
        foreach (var number in (int[])[0xA1, 0xA2, 0xA3])
            await grains.GetGrain<ICartGrain>(number).AddAsync(new string('x', number == 0xA2 ? 200_000 : 1));
        await ExpectAsync(0, $"backup {backup}");
        string[] questions = ["state list cart/A", "state get cart/A2", "state export cart/A"];
        var answers = new List<string>();
        foreach (var question in questions)
        {
            await ExpectAsync(0, question);
            answers.Add(Tool.Output + Tool.RawText);
        }
        await ExpectAsync(0, "usage --count");
        Assert.Contains("cart/A2", Tool.Output, StringComparison.Ordinal);

        Tool.Nodes = [];
        foreach (var (question, answer) in questions.Zip(answers))
        {
            await ExpectAsync(0, $"{question} --backup {backup}");
            Assert.Equal(answer, Tool.Output + Tool.RawText);
        }
        var next = (await Tool.RunJsonAsync("state", "list", "cart/A", "--limit", "2", "--backup", backup)).Json.GetProperty("next");
        var rest = (await Tool.RunJsonAsync("state", "list", "cart/A", "--after", $"{next}", "--backup", backup)).Json.GetProperty(
            "states"
        );
        Assert.Equal("cart/A3", Assert.Single(rest.EnumerateArray()).GetProperty("grain").GetString());
        await ExpectAsync(1, $"state get CartGrain/161 --backup {backup}", "in the backup. Do you mean cart/A1?");
        await ExpectAsync(0, $"state types --backup {backup}");
        Assert.Matches(@"^Counted in the backup of [^\n]+\n\ntype .*\ncart +items +Default ", Tool.Output);
        Tool.Input = (await File.ReadAllBytesAsync(backup))[..^1];
        await ExpectAsync(1, "usage --backup -", "is incomplete");
    }

    [Fact]
    public async Task An_import_undoes_an_erasure_only_on_request()
    {
        var cart = Connect().GetGrain<ICartGrain>(0xE1);
        await cart.AddAsync("tea");
        await ExpectAsync(0, $"state export cart/E1 --output {PathOf("export")}");
        await ExpectAsync(0, "state clear cart/E1");

        await File.WriteAllTextAsync(PathOf("edited"), """{"grain":"cart/E1","state":"items","value":{"Items":["milk"]}}""");
        foreach (var import in (string[])[PathOf("export"), $"{PathOf("export")} --overwrite", PathOf("edited")])
            await ExpectAsync(1, $"state import {import}", "cleared: 1 state", "--bring-back");
        await ExpectAsync(0, $"state import {PathOf("export")} --keep-newer", "cleared: 1 state", "stay absent");
        await ExpectAsync(0, $"state import {PathOf("export")} --keep-newer --create-uncertain", "cleared: 1 state", "stay absent");
        await ExpectAsync(0, "compact");
        await ExpectAsync(0, $"state import {PathOf("export")} --keep-newer", "uncertain: 1 state", "stay absent");
        await ExpectAsync(1, $"state import {PathOf("export")}", "uncertain: 1 state", "stay absent");

        Assert.Equal("", await cart.ListAsync());
        await ExpectAsync(0, $"state import {PathOf("export")} --bring-back", "undoes an erasure");
        Assert.Equal("tea", await cart.ListAsync());
    }

    [Fact]
    public async Task An_import_creates_what_the_cluster_never_had_although_another_state_was_purged()
    {
        await Connect().GetGrain<ICartGrain>(0xF00).AddAsync("tea");
        await ExpectAsync(0, "state export cart/F00");
        var line = Tool.RawText;
        await File.WriteAllLinesAsync(PathOf("export"), Enumerable.Range(0xF00, 21).Select(key => line.Replace("/F00", $"/{key:X}")));
        await ExpectAsync(0, "state clear cart/F00");
        await ExpectAsync(1, "state clear cart/F01", "has no state");
        await ExpectAsync(0, "compact");

        await ExpectAsync(0, $"state import {PathOf("export")} --keep-newer");

        Assert.Equal("imported: 20 created, 0 replaced, 1 uncertain left, 0 unchanged\n", Tool.Output);
        await ExpectAsync(1, "state get cart/F00");
    }

    [Theory, InlineData("cart", "", true), InlineData("crat", " --state items", false)]
    public async Task The_clear_of_a_missing_state_decides_its_open_slot_unless_the_type_is_unknown(
        string type,
        string options,
        bool decides
    )
    {
        await Connect().GetGrain<ICartGrain>(0xD0).AddAsync("tea");

        await ExpectAsync(1, $"state clear {type}/D1{options}", "has no state");

        var slot = new SlotKey($"grains/Default/items/{type}%2FD1", 0).Key;
        var read = await application.Services.GetRequiredService<IRegisters>().ReadAsync(slot, TestContext.Current.CancellationToken);
        Assert.Equal(decides, read.Proposal is not null);
        Assert.Equal(decides, Tool.Error.Contains("run 'actors compact'", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_change_with_nothing_to_do_ends_the_activation_that_holds_an_unwritten_value()
    {
        // No grain of this type has a state yet, so only the class tells the state's name.
        var note = Connect().GetGrain<IUnsavedNoteGrain>("ada");
        await note.HoldAsync("failed");
        await ExpectAsync(1, "state clear unsavednote/ada", "has no state");
        Assert.Equal("", await note.SaveAsync());

        await note.HoldAsync("failed");
        await ExpectAsync(0, "state set unsavednote/ada []", "active:");
        Assert.StartsWith("unchanged:", Tool.Output, StringComparison.Ordinal);
        Assert.Equal("", await note.SaveAsync());
    }

    [Fact]
    public async Task An_erasure_shows_its_plan_asks_and_spares_the_grain_whose_id_only_looks_like_the_key()
    {
        var (meant, other) = (Connect().GetGrain<ICartGrain>(900), application.Grains.GetGrain<ICartGrain>(0x900));
        await Task.WhenAll(meant.AddAsync("tea"), meant.RemindAsync("expire"), other.AddAsync("milk"));
        await ExpectAsync(2, "erase", "Name a grain");
        await ExpectAsync(2, "erase 900", "not a grain id");
        await ExpectAsync(1, "erase CartGrain/2304 --dry-run", "Do you mean cart/900?");
        (Tool.IsTerminal, Tool.Input) = (true, "n\n"u8.ToArray());
        await ExpectAsync(1, "erase --key 900 --type cart", "declined");
        Assert.Matches("cart/384 +state +items +Default\ncart/384 +reminder +expire", Tool.Output);
        Assert.Equal("tea", await meant.ListAsync());

        Tool.Input = "y\n"u8.ToArray();
        await ExpectAsync(0, "erase --key 900 --type cart", "Run 'actors compact'");

        Assert.Equal(("", "milk"), (await meant.ListAsync(), await other.ListAsync()));
        var (code, json) = await Tool.RunJsonAsync("erase", "cart/0x384", "--yes");
        Assert.Equal((1, "missing", 0), (code, json.GetProperty("error").GetString(), json.GetProperty("items").GetArrayLength()));
    }

    [Fact]
    public async Task An_erasure_refuses_an_id_that_looks_decimal_and_fails_for_a_padded_key()
    {
        await Connect().GetGrain<ICartGrain>(0x7100).AddAsync("milk");

        await ExpectAsync(1, "erase cart/7100 --dry-run", "number 7100, write cart/0x1BBC", "number 28928, write cart/0x7100");
        await ExpectAsync(1, "erase --key 28928 --key ada\r --type cart --dry-run", "left:", "ends with white space (U+000D)");
        Assert.DoesNotContain("warning:", Tool.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_erasure_names_the_locks_that_are_held_or_still_in_the_log()
    {
        Connect();
        var token = TestContext.Current.CancellationToken;
        await using var locks = new LockService(application.Services.GetRequiredService<IRegisters>());
        await (await locks.AcquireAsync("export/zoe", cancellationToken: token)).DisposeAsync();
        await using var held = await locks.AcquireAsync("zoe:mail", cancellationToken: token);

        await ExpectAsync(1, "erase --key zoe --dry-run", "left: The locks export/zoe, zoe:mail ");
    }

    [Fact]
    public async Task An_erasure_names_the_logs_of_the_application()
    {
        Connect();
        await using var log = application.Services.GetRequiredService<IRegisters>().Log<string>("orders/uma");
        await log.AppendAsync("placed", TestContext.Current.CancellationToken);

        await ExpectAsync(1, "erase --key uma --dry-run", "left: The log orders/uma contains ");
    }

    [Fact]
    public async Task A_dry_run_shows_the_refusal_for_an_unfinished_transaction()
    {
        Connect();
        await ExpectAsync(0, """state set till/open {"PendingStates":[{"TransactionManager":{}}]} --state money --if-absent""");
        await File.WriteAllLinesAsync(
            PathOf("import"),
            [
                """{"grain":"till/new","state":"money","value":{"Euros":1}}""",
                """{"grain":"till/open","state":"money","value":{"Euros":2}}""",
            ]
        );

        await ExpectAsync(1, "erase till/open --dry-run", "left: ", "unfinished transaction");
        await ExpectAsync(1, "erase till/open --yes", "left: ", "unfinished transaction");
        foreach (var options in (string[])[" --dry-run", ""])
            await ExpectAsync(1, $"state import {PathOf("import")} --overwrite{options}", "unfinished transaction");
        await ExpectAsync(1, "state get till/new");
        // An import that leaves the state does not disturb its transaction.
        await ExpectAsync(0, $"state import {PathOf("import")} --keep-newer");
        await ExpectAsync(0, "state get till/new");
    }

    [Fact]
    public async Task Reminders_and_registers_are_listed()
    {
        var grains = Connect();
        await grains.GetGrain<ICartGrain>(7).RemindAsync("expire");
        await ExpectAsync(0, "reminder list cart");
        Assert.Matches("cart/7 +expire .* 1d", Tool.Output);
        await ExpectAsync(0, "reminder remove cart/7 expire");
        await ExpectAsync(1, "reminder remove cart/7 expire", "missing");
        await ExpectAsync(0, "register set orders/17 shipped");
        await ExpectAsync(0, "register list orders/");
        Assert.Equal("key        value\norders/17  shipped\n", Tool.Output);
    }

    private IGrainFactory Connect()
    {
        (Tool.Nodes, Tool.Options) = (null, ["--connect-timeout", "60", "--timeout", "60", "--node", $"127.0.0.1:{application.Port}"]);
        return application.Grains;
    }

    public sealed class Application : IAsyncLifetime
    {
        private readonly TempDirectory _directory = new();
        private readonly IHost _host;

        public Application()
        {
            var builder = Host.CreateEmptyApplicationBuilder(null);
            builder.UseOrleans(silo => silo.UseWriteOnceLocalhost(Port, _directory.Path).UseWriteOnceReminders());
            // Only "compact" may purge: the tests tell a cleared state from a purged one.
            builder.Services.Remove(builder.Services.Single(service => service.ImplementationType?.Name == "SweepService"));
            _host = builder.Build();
        }

        public int Port { get; } = FreePorts.Consecutive(3);

        public IServiceProvider Services => _host.Services;

        public IGrainFactory Grains => _host.Services.GetRequiredService<IGrainFactory>();

        public async ValueTask InitializeAsync() => await _host.StartAsync();

        public async ValueTask DisposeAsync()
        {
            await _host.StopAsync();
            _host.Dispose();
            _directory.Dispose();
        }
    }
}

public interface ICartGrain : IGrainWithIntegerKey
{
    Task AddAsync(string item);

    Task<string> ListAsync();

    Task RemindAsync(string name);
}

public sealed class CartGrain([PersistentState("items")] IPersistentState<CartGrain.Cart> cart) : Grain, ICartGrain, IRemindable
{
    public Task AddAsync(string item)
    {
        cart.State.Items.Add(item);
        return cart.WriteStateAsync();
    }

    public Task<string> ListAsync() => Task.FromResult(string.Join(' ', cart.State.Items));

    public Task RemindAsync(string name) => this.RegisterOrUpdateReminder(name, TimeSpan.FromDays(1), TimeSpan.FromDays(1));

    public Task ReceiveReminder(string reminderName, TickStatus status) => Task.CompletedTask;

    public sealed class Cart
    {
        public List<string> Items { get; set; } = [];
    }
}

public interface IUnsavedNoteGrain : IGrainWithStringKey
{
    /// <summary>Leaves a line in memory, as a failed write does.</summary>
    Task HoldAsync(string line);

    Task<string> SaveAsync();
}

public sealed class UnsavedNoteGrain([PersistentState("lines")] IPersistentState<List<string>> lines) : Grain, IUnsavedNoteGrain
{
    public Task HoldAsync(string line)
    {
        lines.State.Add(line);
        return Task.CompletedTask;
    }

    public async Task<string> SaveAsync()
    {
        await lines.WriteStateAsync();
        return string.Join(' ', lines.State);
    }
}
