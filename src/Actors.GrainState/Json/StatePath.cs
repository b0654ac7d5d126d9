using System.Runtime.CompilerServices;
using System.Runtime.ExceptionServices;
using System.Runtime.InteropServices;
using Newtonsoft.Json;

namespace Actors.GrainState.Json;

/// <summary>Where a walk through a state is, such as <c>Lines[3].Sku</c>. After an exception it shows where that was thrown.</summary>
internal sealed class StatePath
{
    /// <summary>The most members and items above a value. It ends a walk through properties that make new objects endlessly.</summary>
    public const int DepthMax = 10_000;

    private const int ShownAtEachEnd = 8;
    private const int IsName = -1,
        IsKey = -2;

    private readonly List<(object? Step, int Index)> _steps = [];

    public int Depth => _steps.Count;

    /// <summary>Whether this thread's stack is nearly used up. Its overflow would end the process.</summary>
    public bool NeedsStack => Depth > 8 && !RuntimeHelpers.TryEnsureSufficientExecutionStack();

    /// <summary>The members on the way.</summary>
    public IEnumerable<Member> Members => _steps.Select(each => each.Step).OfType<Member>();

    /// <summary>For each step a member, the name of one, the index of an item, or null for a key.</summary>
    public IEnumerable<object?> Steps => _steps.Select(each => each.Index is IsKey ? null : each.Step ?? each.Index);

    /// <summary>The name of the innermost member; empty if there is none.</summary>
    public string LastName =>
        _steps.FindLast(each => each.Index is IsName).Step is var step && step is Member member ? member.Name : $"{step}";

    public void Enter(Member member) => Enter(member, IsName);

    public void Enter(string name) => Enter(name, IsName);

    public void Enter(int index) => Enter(null, index);

    public void EnterKey(object key) => Enter(key, IsKey);

    public void Leave() => ReturnTo(Depth - 1);

    public void ReturnTo(int depth) => CollectionsMarshal.SetCount(_steps, depth);

    public override string ToString()
    {
        var steps = _steps.Select(each =>
            each.Index is IsName ? $".{(each.Step as Member)?.Name ?? each.Step}" : $"[{each.Step ?? each.Index}]"
        );
        return Depth == 0 ? "The state"
            : Depth <= 2 * ShownAtEachEnd ? $"Member '{string.Concat(steps).TrimStart('.')}'"
            : $"Member '{string.Concat(steps.Take(ShownAtEachEnd)).TrimStart('.')} … {string.Concat(steps.TakeLast(ShownAtEachEnd))}'";
    }

    /// <summary>Goes on with the walk on another thread, and waits for it.</summary>
    public static TResult OnNewStack<TResult>(Func<TResult> walk)
    {
        (TResult Value, ExceptionDispatchInfo? Failure) result = default;
        var thread = new Thread(
            () =>
            {
                try
                {
                    result.Value = walk();
                }
                catch (Exception exception)
                {
                    result.Failure = ExceptionDispatchInfo.Capture(exception);
                }
            },
            maxStackSize: 16 * 1024 * 1024
        );
        thread.Start();
        thread.Join();
        result.Failure?.Throw();
        return result.Value!;
    }

    private void Enter(object? step, int index)
    {
        if (Depth == DepthMax)
            throw new JsonSerializationException(
                $"The state is more than {DepthMax} levels deep. Keep a chain in a list, and mark a property that makes new objects with "
                    + "[JsonIgnore]."
            );
        _steps.Add((step, index));
    }
}
