using System.Reflection;

namespace Actors.Acceptance;

/// <summary>Names a check: a static iterator that gets the running <see cref="Cluster"/>, and yields each fault that it waits for. All
/// checks of a host run at the same time, so each uses keys of its own.</summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class CheckAttribute(string name) : Attribute
{
    public static IReadOnlyDictionary<string, MethodInfo> All =>
        typeof(CheckAttribute)
            .Assembly.GetTypes()
            .SelectMany(type => type.GetMethods())
            .Where(method => method.IsDefined(typeof(CheckAttribute)))
            .ToDictionary(method => method.GetCustomAttribute<CheckAttribute>()!.Name);

    public string Name => name;
}

/// <param name="Fault">The check continues after this fault.</param>
/// <param name="JustBefore">Runs at the last moment, so that the fault hits the work that this begins.</param>
/// <param name="JustAfter">Runs before any check continues, so that no other work delays this.</param>
internal sealed record Await(Fault Fault, Func<Task>? JustBefore = null, Func<Task>? JustAfter = null);
