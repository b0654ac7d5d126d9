using System.Globalization;
using System.Text;
using System.Text.Unicode;
using Actors.Log.KeyValues;
using Actors.Pages.Desk;
using Actors.Server.Maps;
using Microsoft.AspNetCore.Components;

namespace Actors.Pages.Maps;

/// <summary>Shows the map as it changes, sets and removes items.</summary>
public sealed partial class MapPage
{
    private const int ShownMax = 100,
        ChangesMax = 12,
        TextMax = 200;

    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    private readonly List<(DateTimeOffset At, KeyValueChange Change)> _changes = [];
    private MapCopy? _copy;
    private string _prefix = "",
        _key = "",
        _value = "";
    private string? _problem;
    private int _expiresAfter;
    private long _seen;
    private bool _isChanging;

    [Inject]
    private KeyValueMap Map { get; set; } = null!;

    protected override void OnInitialized()
    {
        if (RendererInfo.IsInteractive)
            Show("");
    }

    private void Seek(ChangeEventArgs change) => Show($"{change.Value}");

    private void Show(string prefix)
    {
        Turn(null);
        (_prefix, _copy) = (prefix, null);
        _changes.Clear();
        _ = FollowAsync(prefix, Shown);
    }

    private async Task FollowAsync(string prefix, CancellationToken shown)
    {
        while (!shown.IsCancellationRequested)
            try
            {
                var copy = new MapCopy(Map, prefix);
                await foreach (var changes in copy.FollowAsync(shown))
                    if (!shown.IsCancellationRequested)
                        Show(copy, changes);
            }
            catch (Exception) when (shown.IsCancellationRequested)
            {
                // The page is closed, or shows other keys.
            }
            catch (Exception exception)
            {
                // Whatever it is, the page begins again with what is there.
                _problem = DeskWords.Problem(exception);
                StateHasChanged();
                await Task.Delay(Pause, Time, shown)
                    .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
            }
    }

    private void Show(MapCopy copy, IReadOnlyList<KeyValueChange> changes)
    {
        if (_copy is null)
            _seen = copy.Items.Values.Max(item => (long?)item.Version) ?? 0;
        (_copy, _problem) = (copy, null);
        _changes.InsertRange(0, changes.Reverse().Take(ChangesMax).Select(change => (Time.GetUtcNow(), change)));
        if (_changes.Count > ChangesMax)
            _changes.RemoveRange(ChangesMax, _changes.Count - ChangesMax);
        StateHasChanged();
    }

    private Task SetAsync() =>
        ChangeAsync(() =>
            _expiresAfter == 0
                ? Map.SetAsync(_key, Encoding.UTF8.GetBytes(_value), "text/plain; charset=utf-8", cancellationToken: Closed)
                : Map.SetAsync(
                    _key,
                    Encoding.UTF8.GetBytes(_value),
                    TimeSpan.FromSeconds(_expiresAfter),
                    "text/plain; charset=utf-8",
                    cancellationToken: Closed
                )
        );

    private Task RemoveAsync(string key) => ChangeAsync(() => Map.RemoveAsync(key, cancellationToken: Closed));

    private async Task ChangeAsync(Func<Task> change)
    {
        (_isChanging, _problem) = (true, null);
        _problem = await DeskWords.ProblemOfAsync(change, Closed);
        _isChanging = false;
    }

    private static string TextOf(KeyValueItem item) =>
        !Utf8.IsValid(item.Value) ? $"{item.Value.Length} bytes"
        : Encoding.UTF8.GetString(item.Value) is var text && text.Length > TextMax ? $"{text[..TextMax]}…"
        : text;

    private static string DetailOf(KeyValueItem item) =>
        string.Create(CultureInfo.InvariantCulture, $"version {item.Version}")
        + (item.ExpiresAfter is { } time ? string.Create(CultureInfo.InvariantCulture, $", for {time.TotalSeconds:0.#} s") : "");

    private static string WordOf(KeyValueChangeKind kind) =>
        kind switch
        {
            KeyValueChangeKind.Removed => "removed",
            KeyValueChangeKind.Expired => "expired",
            _ => "set",
        };

    private static string CssOf(KeyValueChangeKind kind) =>
        kind switch
        {
            KeyValueChangeKind.Removed => "tone-bad",
            KeyValueChangeKind.Expired => "tone-odd",
            _ => "tone-good",
        };
}
