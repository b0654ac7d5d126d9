using System.Text.Json;

namespace Actors.Protocol.Declarations.Tests;

/// <summary>See <see cref="Silos"/> for the notation.</summary>
public sealed class RosterTests
{
    [Theory]
    [InlineData("n1 cart Default=30", 30)]
    // Only silos with the class count, the longest value wins, and none means never.
    [InlineData("n1 cart Default=none; g1 other Default=2", null)]
    [InlineData("n1 cart Default=30; g1 other Default=2", 30)]
    [InlineData("n1 cart Default=30; n2 cart Default=2", 30)]
    [InlineData("n1 cart Default=2; g1 cart Default=none", null)]
    [InlineData("n1 Default=none; g1 cart Default=2", 2)]
    [InlineData("n1 cart Default=2; g1 cart Default=<old", null)]
    // A silo without our storage has no rule for it.
    [InlineData("n1 cart; g1 cart Default=2", 2)]
    [InlineData("n1 cart Default=redis; g1 cart Default=2", 2)]
    [InlineData("n1 cart; g1 other Default=2", null)]
    // A later start replaces the earlier one.
    [InlineData("n1 cart Default=30; n2 cart Default=30; n1 cart Default=2", 30)]
    [InlineData("n1 cart Default=30; n2 cart Default=30; n1 cart Default=2; n2 cart Default=2", 2)]
    [InlineData("g1 cart Default=30; g1 cart Default=2", 2)]
    // A type that no silo has keeps its rule, until a silo has it again.
    [InlineData("n1 cart Default=30; n1 basket Default=2", 30)]
    [InlineData("n1 cart Default=none; n1 basket Default=2", null)]
    [InlineData("n1 Default=none; g1 cart Default=2; g1 gone", 2)]
    [InlineData("g1 cart Default=30; g2 cart Default=2; g1 gone; g2 gone", 30)]
    [InlineData("g1 cart Default=30; g1 gone; g2 cart Default=2", 2)]
    // A stored guest of 0.5 may have had any rule.
    [InlineData("n1 cart Default=2; g1 cart #0.5", null)]
    [InlineData("n1 Default=2; g1 cart #0.5", null)]
    [InlineData("n1 cart Default=2; g1 other #0.5", 2)]
    [InlineData("n1 cart Default=2; g1 cart #0.5; g1 gone", 2)]
    // A type that none has ever had may be of any.
    [InlineData("n1 Default=30; g1 other Default=2", 30)]
    [InlineData("n1 Default=none; g1 other Default=2", null)]
    [InlineData("", null)]
    public void A_state_expires_by_the_silos_with_its_class(string history, int? seconds) =>
        Assert.Equal(seconds, (int?)Silos.Roster(history).RuleOf("Default", "cart")?.ExpireAfter?.TotalSeconds);

    [Theory]
    [InlineData("box`1[[int]]", 30)]
    [InlineData("box`1[[System.Collections.Generic.List`1[[int]]]]", 30)]
    [InlineData("odd[name]", 2)]
    public void A_generic_type_has_the_rule_of_its_class(string type, int seconds) =>
        Assert.Equal(
            seconds,
            Silos
                .Roster("n1 box`1 Default=30; n2 odd[name] Default=2; n3 odd Default=99")
                .RuleOf("Default", type)
                ?.ExpireAfter?.TotalSeconds
        );

    [Theory]
    [InlineData("n1 cart Default=3000; g1 cart Default=2", "Default 00:50:00")]
    [InlineData("n1 cart Default=none; g1 cart Default=2", "")]
    [InlineData("n1 cart Default=none; g1 other Default=2; g1 gone", "Default 00:00:02")]
    public void Passes_follow_the_rules_that_count(string history, string expected) =>
        Assert.Equal(expected, string.Join(", ", Silos.Roster(history).Expiring().Select(each => $"{each.Key} {each.Value}")));

    [Theory]
    [InlineData("n1 reminders @shop", "g1 reminders @shop", null)]
    [InlineData(
        "n1 reminders @shop",
        "g1 reminders @other",
        "ServiceId is 'other', and the reminders of this cluster are stored under 'shop', the ServiceId of n1."
    )]
    [InlineData("n1 ~events @shop", "n1 ~events @other", "the events of 'events' of this cluster are stored under 'shop'. It would not")]
    [InlineData("g1 reminders @shop; g1 gone", "g2 reminders @other", "FormerServiceId) to 'shop'")]
    [InlineData("n1 reminders @shop", "n1 reminders @other -shop", null)]
    [InlineData("n1 reminders @shop", "n1 reminders @other -third", "stored under 'shop'")]
    [InlineData("n1 reminders @shop; n1 reminders @other -shop", "n2 reminders @shop", "stored under 'other'")]
    // A quorum may need a node, so only a node restarts unchanged with a ServiceId that was left behind.
    [InlineData("n1 reminders @shop; g1 reminders @next -shop", "n1 reminders @shop", null)]
    [InlineData("n1 reminders @shop; g1 reminders @next -shop; n1 reminders @shop", "g2 reminders @shop", "under 'next'")]
    [InlineData("g2 reminders @shop; g1 reminders @next -shop", "g2 reminders @shop", "under 'next'")]
    [InlineData("n1 reminders @shop; n1 reminders @next -shop", "n1 reminders @shop", "under 'next'")]
    [InlineData("n1 cart @shop; g1 reminders @next", "n1 cart reminders @shop", "under 'next'")]
    [InlineData("n1 reminders @shop; g1 reminders @next -shop; n1 reminders @shop -next", "g2 reminders @shop", null)]
    // States have no ServiceId, and two applications may each have their own streams.
    [InlineData("n1 cart Default=none @shop", "n1 cart Default=none @other", null)]
    [InlineData("n1 reminders ~orders @shop", "g1 ~clicks @other", null)]
    [InlineData("n1 cart; n2 cart", "g1 cart:strong", "'cart' has the directory 'strong', and on n1, n2 it has 'default'")]
    [InlineData("n1 cart", "n1 cart:strong", null)]
    [InlineData("n1 cart", "g1 basket:strong", null)]
    public void What_cannot_work_is_refused(string history, string silo, string? refusal)
    {
        var (roster, applicant) = (Silos.Roster(history), Silos.Parse(silo, start: 99));
        AssertRefusal(refusal, applicant.Refusal(roster, logs: [], [.. applicant.Rivals(roster)]));
    }

    [Theory]
    [InlineData("n1 reminders @shop; g1 reminders @next -shop; g1 gone", "reminders", "")]
    [InlineData("g1 reminders @shop; g1 reminders @next -shop", "reminders", "reminders/next reminders/shop")]
    [InlineData("g1 reminders @shop; g1 gone; g2 ~clicks @next", "reminders ~clicks", "")]
    public void A_refusal_names_the_data_that_another_ServiceId_would_strand(string history, string features, string logs)
    {
        var refusal = Silos.Parse($"g9 {features} @shop").ServiceIdRefusal(Silos.Roster(history), logs.Split(' '));
        AssertRefusal("To keep the reminders under 'shop', keep the ServiceId", refusal);
        Assert.DoesNotContain("Set ClusterOptions.ServiceId", refusal, StringComparison.Ordinal);
    }

    [Fact]
    public void A_silo_that_is_not_admitted_shortens_no_kept_rule()
    {
        var refused = Silos.Parse("g2 cart Default=2");
        var roster = Silos.Roster("g1 cart Default=30; g1 gone").With(refused.Id, refused.Declaration);
        Assert.Equal(TimeSpan.FromSeconds(30), roster.RuleOf("Default", "cart")?.ExpireAfter);
    }

    [Theory]
    [InlineData("b", null)]
    [InlineData("c", "stored under 'a'")]
    public void All_ServiceIds_of_an_earlier_release_go_on_and_a_later_log_adds_none(string id, string? refusal)
    {
        var roster = Silos.Parse("g1 reminders @a").Enter(Roster.Empty, ["reminders/a", "reminders/b"]);
        AssertRefusal(refusal, Silos.Parse($"g2 reminders @{id}").ServiceIdRefusal(roster, [$"reminders/{id}"]));
    }

    [Fact]
    public void Silos_that_have_stopped_do_not_hold_a_directory() =>
        Assert.Null(Silos.Parse("n2 cart:strong").Refusal(Silos.Roster("n1 cart"), logs: [], running: []));

    [Theory]
    [InlineData("reminders @shop", "reminders/shop", null)]
    [InlineData("reminders @shop", "reminders/shop2 reminders/shop2/snapshots", "under 'shop2'")]
    [InlineData("reminders @shop", "reminders/old reminders/shop", null)]
    [InlineData("reminders @a/b", "reminders/a/b/snapshots", null)]
    [InlineData("reminders @shop -old", "reminders/old", null)]
    [InlineData("~events @shop", "streams/a%2Fb/events/0", "under 'a/b'")]
    [InlineData("~events @shop", "streams/old/clicks/0 streams/old/clicks/events/1 streams/old/events2/0 reminders/old", null)]
    public void The_logs_of_an_earlier_release_tell_its_ServiceId(string silo, string logs, string? refusal) =>
        AssertRefusal(refusal, Silos.Parse($"n1 {silo}").ServiceIdRefusal(Roster.Empty, logs.Split(' ')));

    [Theory]
    [InlineData("g1 cart Default=<old; n1 cart Default=none", "g2 cart Default=<old", true, null)]
    [InlineData("g1 cart Default=<old; g1 gone", "g2 cart Default=<old", true, null)]
    [InlineData("g1 cart Default=<old; g1 gone; n1 cart Default=none", "g2 cart Default=<old", false, "erased states of cart")]
    [InlineData("g1 cart Default=<old; g1 gone; n1 cart Default=none", "g2 cart Default=<older", false, null)]
    [InlineData("g1 other Default=<old; g1 gone; n1 cart Default=none", "g2 other Default=<old", false, null)]
    [InlineData("n1 cart Default=none", "g1 cart Default=<old", false, null)]
    public void A_tombstone_stays_or_the_silo_that_needs_it_is_refused(string history, string silo, bool stays, string? refusal)
    {
        var roster = Silos.Roster(history).Purging([("Default", "cart")]);
        Assert.Equal(stays, roster.IsMoving("Default", "cart"));
        AssertRefusal(refusal, Silos.Parse(silo, start: 99).Refusal(roster, logs: [], running: []));
    }

    [Theory]
    [InlineData("n1 cart Default=30; n2 cart Default=30", "")]
    [InlineData("n1 Default=30; n2 Default=30; g1 Default=2", "storage 'Default': ExpireAfter = 00:00:02 on g1; 00:00:30 on n1, n2!")]
    [InlineData("n1 Default=none; n2 Default=redis", "storage 'Default': Provider = WriteOnce on n1; another on n2!")]
    [InlineData("n1; n2 #0.7", "release = 0.6 on n1; 0.7 on n2!")]
    [InlineData("n1; g1 @other", "ServiceId = 'default' on n1; 'other' on g1")]
    [InlineData("n1 reminders; g1 reminders @other", "ServiceId = 'default' on n1; 'other' on g1!")]
    [InlineData("n1 cart; g1 cart a b", "grain classes a, b = missing on n1; present on g1")]
    [InlineData("n1 cart reminders; g1 cart", "reminders = missing on g1; present on n1!")]
    [InlineData("n1 ~events; g1 ~events reminders", "reminders = missing on n1; present on g1")]
    [InlineData("n1 Default=none; g1 cart Default=30 reminders @shop #0.7", "")]
    [InlineData("n1; n2 #0.7; g1 cart", "servers: release = 0.6 on n1; 0.7 on n2!")]
    [InlineData("n1 cart; n2 cart:strong", "grain class cart: directory = default on n1; strong on n2!")]
    [InlineData(
        "n1 cart; n2 cart; g1 mail reminders",
        "kinds of silo = grain classes cart on n1, n2; grain classes mail + reminders on g1"
    )]
    [InlineData("n1 ~events; g1 ~events mail reminders", "kinds of silo = grain classes mail + reminders on g1; nothing extra on n1")]
    [InlineData("n1 a; g1 b #0.7", "release = 0.6 on n1; 0.7 on g1!|kinds of silo = grain classes a on n1; grain classes b on g1")]
    public void Differences_are_named_and_some_must_not_last(string history, string expected)
    {
        var differences = Difference.Among([.. history.Split("; ").Select(Silos.Parse).Select(silo => (silo.Id, silo.Declaration))]);
        Assert.Equal(expected, string.Join('|', differences.Select(each => $"{each.Subject} = {each}{(each.MayLast ? "" : "!")}")));
    }

    [Fact]
    public void The_roster_does_not_grow_with_the_guests_that_have_come()
    {
        static int SizeAfter(int guests) =>
            JsonOf(
                Silos.Roster(
                    string.Concat(Enumerable.Range(0, guests).Select(each => $"g{each} cart Default=9 reminders #{each}; g{each} gone; "))
                )
            ).Length;

        Assert.Equal(SizeAfter(1), SizeAfter(500));
    }

    /// <summary>Later releases read this.</summary>
    [Fact]
    public void The_stored_form_stays()
    {
        const string stored = """
            {"entries":[{"declaration":{"release":"0.6","format":11,"serviceId":"shop","classes":{"cart":"default"},"features":[
            {"kind":"reminders","name":"","settings":{}}]},"silos":[{"name":"n1","address":"n1:1@2"}]}],
            "kept":[{"storage":"S","type":"old","rule":{"expireAfter":"00:00:09","moves":false}}],
            "serviceIds":{"reminders":["shop"]},"moves":[{"storage":"S","from":"x","purged":["old"]}]}
            """;
        var roster = Silos.Roster("n1 old S=<x; n1 old S=9; n1 cart reminders @shop").Purging([("S", "old")]);
        Assert.Equal(stored.ReplaceLineEndings(""), JsonOf(roster));
        Assert.Equal(JsonOf(roster), JsonOf(JsonSerializer.Deserialize(stored, DeclarationJson.Default.Roster)!));
    }

    /// <summary>Each pass asks, and another roster would be stored.</summary>
    [Fact]
    public void A_purge_that_is_noted_already_leaves_the_roster_as_it_is()
    {
        var roster = Silos.Roster("n1 old S=<x; n1 old S=9").Purging([("S", "old")]);
        Assert.Same(roster, roster.Purging([("S", "old")]));
    }

    private static string JsonOf(Roster roster) => JsonSerializer.Serialize(roster, DeclarationJson.Default.Roster);

    private static void AssertRefusal(string? expected, string? refusal)
    {
        if (expected is null)
            Assert.Null(refusal);
        else
            Assert.Contains(expected, refusal, StringComparison.Ordinal);
    }
}
