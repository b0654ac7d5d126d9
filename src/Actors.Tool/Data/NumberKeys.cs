using System.Globalization;
using Actors.Operations;

namespace Actors.Tool;

/// <summary>Orleans writes a number in hexadecimal, so <c>cart/42</c> is cart 66, and a person may mean cart 42. <c>cart/0x42</c> has only
/// one reading.</summary>
internal sealed class NumberKeys(IStoredData data, CancellationToken cancellationToken)
{
    private const int DigitsMax = 16;

    private GrainClass[]? _classes;

    /// <summary>The id that Orleans gives a grain whose key is this number with <c>0x</c>; null for any other key.</summary>
    public static string? WithoutPrefix(string typed, GrainClass? known = null) =>
        Split(typed, known) is (var type, ['0', 'x', .. var digits], var extension)
        && long.TryParse(digits, NumberStyles.AllowHexSpecifier, null, out var number)
            ? $"{type}{number:X}{extension}"
            : null;

    /// <summary>The id or prefix as Orleans writes it. A text key may begin with <c>0x</c> too.</summary>
    public async Task<string> ResolveAsync(string typed)
    {
        if (!typed.Contains("/0x", StringComparison.Ordinal) || data is BackupReader { IsPipe: true })
            return typed;
        var known = await ClassOfAsync(typed);
        if (WithoutPrefix(typed, known) is not { } number)
            return typed;
        var isNumber = known is null ? !await HasDataAsync(typed) : known.Key is GrainKeyKind.Number;
        return isNumber ? number : typed;
    }

    /// <inheritdoc cref="ResolveAsync(string)"/>
    public async Task<StateQuery> ResolveAsync(StateQuery typed) => typed with { Prefix = await ResolveAsync(typed.Prefix) };

    /// <summary>The same for a command that changes data.</summary>
    /// <exception cref="RefusedException">The id may mean two grains.</exception>
    public async Task<string> RequireOneAsync(string typed)
    {
        await RefuseRivalAsync(typed, HasDataAsync);
        return await ResolveAsync(typed);
    }

    /// <inheritdoc cref="RequireOneAsync(string)"/>
    public async Task<StateQuery> RequireOneAsync(StateQuery typed) => typed with { Prefix = await RequireOneAsync(typed.Prefix) };

    /// <summary>The grain that an id means if its key is read as a decimal number; null if the id has no such second reading.</summary>
    public async Task<string?> FindDecimalAsync(string typed)
    {
        if (!typed.Any(char.IsAsciiDigit))
            return null;
        var known = await ClassOfAsync(typed);
        var (type, first, extension) = Split(typed, known);
        var isDecimal = type != "" && first is [not '0', _, ..] && first.Length <= DigitsMax && first.All(char.IsAsciiDigit);
        return isDecimal && known?.Key is null or GrainKeyKind.Number ? $"{type}{GrainKeys.OfNumber(first)}{extension}" : null;
    }

    /// <summary>With integer keys, missing data decides nothing: the grain that is meant may just have been erased. Without a class, the
    /// keys may be texts, so both readings must have data.</summary>
    /// <exception cref="RefusedException">The id may mean two grains.</exception>
    public async Task RefuseRivalAsync(string typed, Func<string, Task<bool>> hasData)
    {
        if (await FindDecimalAsync(typed) is not { } other)
            return;
        var known = await ClassOfAsync(typed);
        if (known is null && !(await hasData(other) && await hasData(typed)))
            return;
        var (type, digits, extension) = Split(typed, known);
        throw new RefusedException(
            VisibleText.InLine(
                $"{typed} may mean two grains, because Orleans writes numbers in hexadecimal. Nothing was changed. For the number "
                    + $"{digits}, write {type}0x{other[type.Length..]}. For the number "
                    + $"{long.Parse(digits, NumberStyles.AllowHexSpecifier, null)}, write {type}0x{digits}{extension}."
                    + (known is null ? " No running silo has the class: if its keys are texts, the second form is right too." : "")
            )
        );
    }

    /// <summary>The type with its slash, the key up to a plus, and the rest.</summary>
    private static (string Type, string First, string Extension) Split(string grain, GrainClass? known)
    {
        var key = GrainNames.KeyOf(grain, known);
        var (first, extension) = GrainKeys.Split(key);
        return (grain[..^key.Length], first, extension);
    }

    private async Task<GrainClass?> ClassOfAsync(string grain) =>
        GrainClass.Of(grain, _classes ??= data is ILiveData live ? await live.ListClassesAsync(cancellationToken) : []);

    private async Task<bool> HasDataAsync(string grain)
    {
        if ((await data.Of(new() { Prefix = grain, IsExact = true }, withBytes: false).TakeAsync(1, cancellationToken)).Items.Count > 0)
            return true;
        if (data is not ILiveData live)
            return false;
        try
        {
            // A grain comes before all others whose ids begin with its id.
            return (await ReminderCommands.Of(live, grain).TakeAsync(1, cancellationToken)).Items is [var first] && first.Grain == grain;
        }
        catch (RefusedException refusal) when (refusal.IsNotFound)
        {
            // No silo has ever kept reminders in the registers.
            return false;
        }
    }
}
