using System.Collections.Immutable;
using System.Globalization;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Feeds.Tests;

/// <summary>SQL over the table agrees with LINQ over the objects. Each order is drawn from the seed in its key.</summary>
public sealed class PlainQueryTests(PostgresServer server)
{
    private static readonly string[] Words = ["a", "book", "Paris", "$id", "$ref", "$values", "$value", "0", "", "ü\"'\\😀"];

    private static readonly (string Sql, Func<Order, decimal> Linq)[] Questions =
    [
        ("select sum((l ->> 'Euros')::numeric) from jsonb_array_elements(s -> 'Lines') l", o => o.Lines.Sum(line => line.Euros)),
        ("select sum(value::int) from jsonb_each(s -> 'Stock')", o => o.Stock.Values.Sum()),
        ("select count(*) from jsonb_each(s -> 'Reserved')", o => o.Reserved.Count),
        ("select sum((value ->> 'Euros')::numeric) from jsonb_each(s -> 'ByName')", o => o.ByName.Values.Sum(line => line.Euros)),
        ("s -> 'ShipTo' ->> 'City' = 'Paris'", o => o.ShipTo?.City == "Paris" ? 1 : 0),
        ("s -> 'ShipTo' = s -> 'Billing'", o => o.ShipTo == o.Billing ? 1 : 0),
        ("s -> 'Tags' ? 'book'", o => o.Tags.Contains("book") ? 1 : 0),
        ("(s ->> 'Total')::numeric < 100", o => o.Total < 100 ? 1 : 0),
        ("jsonb_array_length(s -> 'Tags')", o => o.Tags.Count),
        ("s -> 'Extra' = '7'", o => o.Extra is 7 or 7m or 7L ? 1 : 0),
        ("select count(*) from jsonb_array_elements(s -> 'Lines') l where l -> 'Order' ? '$cycle'", o =>
            o.Lines.Count(line => line.Order == o)
        ),
        (
            $"select count(*) from jsonb_array_elements(s -> 'Lines') l "
                + $"where l ->> '$type' = '{typeof(Gift)}' and l -> 'To' ->> 'City' = 'a'",
            o => o.Lines.OfType<Gift>().Count(gift => gift.To?.City == "a")
        ),
    ];

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Each_query_gets_the_answer_of_the_objects()
    {
        var database = await server.NewDatabaseAsync();
        await using var cluster = await TestClusters.DeployAsync(
            silo => silo.UseTransactions().Services.AddPostgreSqlStateFeed("states", "", database.Connection),
            silos: 1
        );
        List<Order> orders = [.. Enumerable.Range(0, 300).Select(seed => Draw(new(seed)))];
        await Parallel.ForAsync(0, orders.Count, (seed, _) => new(cluster.SetAsync($"order/{seed}", orders[seed])));
        await cluster.Grains("n1").GetGrain<ITally>(GrainId.Parse("account/ada")).AddAsync(5);
        await cluster.Feeds().WaitAsync("states", TestContext.Current.CancellationToken);
        await Assert.AllAsync(Questions, async question =>
        {
            var answers = await database.QueryAsync(
                $"select ({question.Sql})::text from (select id, plain_state s from states where type = 'order') o order by id::int"
            );
            Assert.Contains(orders, order => question.Linq(order) > 0);
            Assert.Equal(orders.Select(question.Linq), answers.Select(NumberOf));
        });
        Assert.Equal(["""{"Sum": 5}"""], await database.QueryAsync("select plain_state from states where state ? 'CommittedState'"));
    }

    private static decimal NumberOf(string answer) =>
        answer switch
        {
            "" or "false" => 0,
            "true" => 1,
            _ => decimal.Parse(answer, CultureInfo.InvariantCulture),
        };

    private static Order Draw(Random random)
    {
        var order = new Order();
        Address?[] addresses = [null, new(Any(Words)), new(Any(Words))];
        Line[] lines = [new(), new() { Order = order }, new Gift { To = Any(addresses) }];
        Array.ForEach(lines, line => line.Euros = random.Next(10_000) / Any(1m, 100m));
        (order.Billing, order.ShipTo, order.Lines, order.Tags) = (Any(addresses), Any(addresses), ListOf(lines), ListOf(Words));
        (order.Stock, order.ByName, order.Extra) = (MapOf(0, 2, 5), MapOf(lines), Any<object?>(7, 7m, 7L, "7", Guid.Empty, lines[0], null));
        order.Reserved = Any(order.Stock, MapOf(1));
        return order;

        T Any<T>(params T[] choices) => choices[random.Next(choices.Length)];

        IReadOnlyList<T> ListOf<T>(T[] choices)
        {
            var items = random.GetItems(choices, random.Next(5));
            return Any<IReadOnlyList<T>>(items, items.ToList(), items.ToImmutableList(), items.AsReadOnly(), [.. items]);
        }

        IReadOnlyDictionary<string, T> MapOf<T>(params T[] values)
        {
            var map = ListOf(Words).Distinct().ToDictionary(key => key, _ => Any(values));
            return Any<IReadOnlyDictionary<string, T>>(map, new SortedDictionary<string, T>(map), map.ToImmutableDictionary());
        }
    }

    [GenerateSerializer]
    public sealed record Address(string City);

    [GenerateSerializer]
    public class Line
    {
        [Id(0)]
        public decimal Euros { get; set; }

        [Id(1)]
        public object? Order { get; set; }
    }

    [GenerateSerializer]
    public sealed class Gift : Line
    {
        [Id(0)]
        public Address? To { get; set; }
    }

    public sealed class Order
    {
        public Address? Billing { get; set; }
        public Address? ShipTo { get; set; }
        public IReadOnlyList<Line> Lines { get; set; } = null!;
        public IReadOnlyList<string> Tags { get; set; } = null!;
        public IReadOnlyDictionary<string, int> Stock { get; set; } = null!;
        public IReadOnlyDictionary<string, int> Reserved { get; set; } = null!;
        public IReadOnlyDictionary<string, Line> ByName { get; set; } = null!;
        public object? Extra { get; set; }

        public decimal Total => Lines.Sum(line => line.Euros);
    }
}
