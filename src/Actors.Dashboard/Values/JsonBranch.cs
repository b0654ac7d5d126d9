using System.Runtime.InteropServices;
using System.Text;
using System.Text.Json;

namespace Actors.Dashboard.Values;

/// <summary>A part of a JSON value as one page shows it. The page has a bounded number of rows, however large the value is: what is left
/// out has a page of its own.</summary>
internal sealed class JsonBranch
{
    /// <summary>The most members or items of one branch on a page.</summary>
    public const int ChildrenMax = 100;

    private const int RowsMax = 1_500,
        OpenRowsMax = 30,
        LevelsMax = 20,
        TextMax = 200,
        OwnPageTextMax = 50_000;

    private readonly JsonElement _value;

    private JsonBranch(JsonElement value, string name, string path, JsonBranch? parent) =>
        (_value, Name, Path, Parent) = (value, ShownText.Visible(ShownText.Cut(name, TextMax)), path, parent);

    /// <summary>The name of the member, or the index of the item.</summary>
    public string Name { get; }

    /// <summary>The positions that lead here from the root, as in <c>3.17</c>.</summary>
    public string Path { get; }

    public JsonBranch? Parent { get; }

    public JsonValueKind Kind => _value.ValueKind;

    /// <summary>The number of its members or items.</summary>
    public int Count =>
        Kind switch
        {
            JsonValueKind.Object => _value.GetPropertyCount(),
            JsonValueKind.Array => _value.GetArrayLength(),
            _ => 0,
        };

    /// <summary>A single value, or the beginning of a branch.</summary>
    public string Text { get; private set; } = "";

    /// <summary>Whether <see cref="Text"/> lacks the end of a single value.</summary>
    public bool IsCut { get; private set; }

    /// <summary>The members or items on this page.</summary>
    public IReadOnlyList<JsonBranch> Children { get; private set; } = [];

    /// <summary>The position of the first of <see cref="Children"/>.</summary>
    public int From { get; private set; }

    /// <summary>Whether it is unfolded at first.</summary>
    public bool IsOpen { get; private set; }

    /// <summary>The branch at a path, or the last one that exists on the way there. Upper levels get their rows first.</summary>
    /// <param name="root">The whole value. The result needs its document.</param>
    /// <param name="path">See <see cref="Path"/>.</param>
    /// <param name="from">The position of its first child to show.</param>
    public static JsonBranch Of(JsonElement root, string path, int from)
    {
        var top = new JsonBranch(root, "", "", null);
        foreach (var step in path.Split('.'))
        {
            if (!int.TryParse(step, out var position) || position < 0 || position >= top.Count)
                break;
            top = top.ChildrenFrom(position).First();
        }
        top.From = from > 0 && from < top.Count ? from : 0;
        top.Describe(OwnPageTextMax);
        var (rows, next) = (0, new Queue<(JsonBranch Branch, int Depth)>([(top, 0)]));
        while (next.TryDequeue(out var each) && rows < RowsMax && each.Depth < LevelsMax)
        {
            var branch = each.Branch;
            branch.Children = [.. branch.ChildrenFrom(branch.From).Take(ChildrenMax)];
            rows += branch.Children.Count;
            branch.IsOpen = rows <= OpenRowsMax;
            foreach (var child in branch.Children)
            {
                child.Describe(TextMax);
                next.Enqueue((child, each.Depth + 1));
            }
        }
        return top;
    }

    private IEnumerable<JsonBranch> ChildrenFrom(int from) =>
        Kind switch
        {
            JsonValueKind.Object => _value
                .EnumerateObject()
                .Index()
                .Skip(from)
                .Select(each => Child(each.Item.Value, NameOf(each.Item), each.Index)),
            JsonValueKind.Array => _value.EnumerateArray().Index().Skip(from).Select(each => Child(each.Item, $"{each.Index}", each.Index)),
            _ => [],
        };

    private JsonBranch Child(JsonElement value, string name, int position) => new(value, name, $"{Path}.{position}".TrimStart('.'), this);

    private void Describe(int max)
    {
        if (Count > 0)
        {
            Text = ShownText.Preview(JsonMarshal.GetRawUtf8Value(_value));
            return;
        }
        var text = Kind == JsonValueKind.String ? Unescaped(() => $"\"{_value.GetString()}\"") ?? _value.GetRawText() : _value.GetRawText();
        (Text, IsCut) = (ShownText.Visible(ShownText.Cut(text, max)), text.Length > max);
    }

    private static string NameOf(JsonProperty member) =>
        Unescaped(() => member.Name) ?? Encoding.UTF8.GetString(JsonMarshal.GetRawUtf8PropertyName(member));

    /// <summary>Null if the text has an unpaired surrogate.</summary>
    private static string? Unescaped(Func<string> read)
    {
        try
        {
            return read();
        }
        catch (InvalidOperationException)
        {
            return null;
        }
    }
}
