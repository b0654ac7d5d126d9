namespace Actors.Protocol.Declarations.Tests;

/// <summary>Silos in a few words: <c>n1 cart Default=30 reminders @shop</c> is node n1 with the class <c>cart</c>, 30 s of
/// <c>ExpireAfter</c> in the storage <c>Default</c>, reminders, and the ServiceId <c>shop</c>.</summary>
/// <remarks>A storage may also be <c>=none</c>, <c>=redis</c>, or <c>=&lt;old</c> if it moves. <c>cart:strong</c> has a directory,
/// <c>~events</c> is a stream provider, <c>#0.5</c> a release, and <c>-shop</c> the
/// former ServiceId. Names with <c>n</c> are nodes.</remarks>
internal static class Silos
{
    public static Applicant Parse(string text, int start = 0)
    {
        var (name, words) = (text.Split(' ')[0], text.Split(' ')[1..]);
        var classes = words
            .Where(word => char.IsLower(word[0]) && word != "reminders" && !word.Contains('='))
            .Select(word => word.Split(':'));
        var declaration = new SiloDeclaration(
            Marked('#') ?? "0.6",
            11,
            Marked('@') ?? "default",
            classes.ToDictionary(type => type[0], type => type.ElementAtOrDefault(1) ?? "default"),
            [.. words.Select(FeatureOf).OfType<Feature>()]
        );
        if (Marked('#') == "0.5")
            declaration = declaration with { Format = 0, ServiceId = "", Features = [] };
        return new(new(name, $"{name}:1@{start}"), name[0] == 'n', declaration, Marked('-'));

        string? Marked(char mark) => Array.Find(words, word => word[0] == mark)?[1..];
    }

    /// <summary>Silos that start in this order, with "; " between them. <c>g1 gone</c> no longer counts.</summary>
    public static Roster Roster(string history) =>
        history
            .Split("; ", StringSplitOptions.RemoveEmptyEntries)
            .Select(Parse)
            .Aggregate(Declarations.Roster.Empty, (roster, silo) =>
                silo.Declaration.HasClass("gone") ? roster.Without(each => each.Name == silo.Id.Name) : silo.Enter(roster, logs: [])
            );

    private static Feature? FeatureOf(string word) =>
        word.Split('=') switch
        {
            ["reminders"] => Feature.Of(FeatureKinds.Reminders),
            [['~', .. var provider]] => Feature.Of(FeatureKinds.Streams, provider),
            [var name, "redis"] => Feature.Of(FeatureKinds.Storage, name, (SettingNames.Provider, "another")),
            [var name, var rule] => Feature.Of(
                FeatureKinds.Storage,
                name,
                (SettingNames.Provider, SettingNames.OurProvider),
                (SettingNames.ExpireAfter, int.TryParse(rule, out var seconds) ? TimeSpan.FromSeconds(seconds) : null),
                (SettingNames.MoveFrom, rule[0] == '<' ? rule[1..] : null)
            ),
            _ => null,
        };
}
