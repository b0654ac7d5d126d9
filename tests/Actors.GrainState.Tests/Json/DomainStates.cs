using System.Collections.ObjectModel;
using System.Net;
using System.Runtime.Serialization;
using static Actors.GrainState.Tests.OddStates;

namespace Actors.GrainState.Tests;

/// <summary>Classes that have code beside their data: they compute, cache, look up and listen.</summary>
internal static class DomainStates
{
    public static readonly Dictionary<string, StateCase> All = new()
    {
        ["a counter of a collection's events"] = Whole(new Counting { Items = { "a", "b" } }),
        ["a total that a callback adds up"] = Whole(new Summed().Add(5)),
        ["a private setter that another setter calls"] = Whole(new Job { Text = "daily" }),
        ["a member that the constructor parses"] = Whole(new ParsedJob("daily")),
        ["a policy that a callback makes"] = Lost(new Discounted().Choose()),
        ["computed members beside stored ones"] = Lost((new Summed().Add(5), new Discounted().Choose(), new Account().Pay(1))),
        ["a getter that keeps its first answer"] = Whole(new Session().Open()),
        ["an object that is also the initializer's"] = Whole(Selection.OfFirst()),
        ["a null against what the constructor makes"] = Lost(new Peer("a") { Address = null }),
        ["collections that a guarded constructor makes"] = Whole(new Team("a").Join(1)),
        ["a struct with an optional argument"] = Whole(new Paging("a", 0)),
    };

    internal sealed class Counting
    {
        public Counting() => Items.CollectionChanged += (_, change) => Added += change.NewItems?.Count ?? 0;

        public int Added { get; private set; }
        public ObservableCollection<string> Items { get; } = [];
    }

    internal sealed class Summed
    {
        public List<int> Items { get; } = [];
        public int Total { get; private set; }

        public Summed Add(int item)
        {
            Items.Add(item);
            Total += item;
            return this;
        }

        [OnDeserialized]
        private void OnRead(StreamingContext context) => Total += Items.Sum();
    }

    /// <summary>As a library's class may be: all its data is private.</summary>
    internal sealed class Cron
    {
        private int _days;

        private Cron() { }

        public static Cron Parse(string text) => new() { _days = text.Length };

        public override string ToString() => $"{_days}";
    }

    internal sealed class Job
    {
        public Cron? Cron { get; private set; }

        public string Text
        {
            get;
            set => (field, Cron) = (value, Cron.Parse(value));
        } = "";
    }

    internal sealed class ParsedJob(string text)
    {
        public string Text { get; } = text;
        public Cron Cron { get; } = Cron.Parse(text);
    }

    internal sealed class Discounted
    {
        public object? Policy { get; private set; }

        public Discounted Choose()
        {
            Policy = new Line("rebate", 1);
            return this;
        }

        [OnDeserialized]
        private void OnRead(StreamingContext context) => Choose();
    }

    internal sealed class Session
    {
        public string Token => field ??= Guid.NewGuid().ToString();

        public Session Open() => Token.Length > 0 ? this : new();
    }

    internal sealed class Selection
    {
        public Holder<Animal> First { get; set; } = new();
        public Animal Current { get; private set; } = new();

        public static Selection OfFirst()
        {
            var selection = new Selection();
            selection.First.Value = selection.Current;
            return selection;
        }
    }

    internal sealed class Peer(string? name)
    {
        public string? Name { get; } = name;
        public IPAddress? Address { get; set; } = name is null ? null : IPAddress.Loopback;
    }

    internal sealed class Team
    {
        private readonly List<int> _members;

        public Team(string name)
        {
            Name = name.Trim();
            (_members, Guests) = ([], new HashSet<int>());
        }

        public string Name { get; }
        public IList<int> Members => _members;
        public ICollection<int> Guests { get; }

        public Team Join(int member)
        {
            _members.Add(member);
            Guests.Add(member);
            return this;
        }
    }

    internal readonly struct Paging(string text, int page = -1)
    {
        public string Text { get; } = text;
        public int Page { get; } = page;
    }
}
