using System.CommandLine;
using Actors.Operations;

namespace Actors.Tool;

/// <summary>How a program's commands for operators are typed, and reach a cluster.</summary>
/// <param name="Name">The name of the program.</param>
/// <param name="Prefix">What is typed between that and a command; empty, or it ends with a space.</param>
/// <param name="Elsewhere">For examples: the option that names a node on another machine, or at another port.</param>
/// <param name="Options">The options with which each command finds a node; none if they are global.</param>
/// <param name="Open">Opens the way to the cluster that is meant.</param>
internal sealed record OperatorProgram(
    string Name,
    string Prefix,
    string Elsewhere,
    IReadOnlyList<Option> Options,
    Func<ParseResult, IClusterAccess> Open
)
{
    /// <summary>Reads a variable of the environment; null for a program whose options have no variables.</summary>
    public Func<string, string?>? Environment { get; init; }

    /// <summary>An option of a chart's job. The job sets its variable, which the tool of an earlier release ignores.</summary>
    public Option<T> JobOption<T>(string name, string description, string variable, Func<string, T> read)
    {
        var option = new Option<T>(name) { Description = Environment is null ? description : $"{description} Also from {variable}." };
        if (Environment?.Invoke(variable) is { Length: > 0 } value)
            option.DefaultValueFactory = _ => read(value);
        return option;
    }

    /// <summary>What an operator types, for messages.</summary>
    public string CommandOf(string command) => $"{Name} {Prefix}{command}";
}

/// <summary>The way of an operator to a cluster.</summary>
internal interface IClusterAccess : IDisposable
{
    /// <summary>Asks a node; and another one if that does not answer.</summary>
    /// <param name="call">The call. It may run twice.</param>
    /// <param name="cancellationToken">Ends the search for a node.</param>
    /// <exception cref="UnreachableException">No node answers.</exception>
    Task<T> AskAsync<T>(Func<OperatorClient, Task<T>> call, CancellationToken cancellationToken);

    /// <summary>Has any node carry out an operation.</summary>
    Task<TResult> CallAsync<TRequest, TResult>(Operation<TRequest, TResult> operation, TRequest request, CancellationToken token)
        where TRequest : notnull => AskAsync(node => node.CallAsync(operation, request, token), token);

    /// <summary>The known nodes: first one that answers.</summary>
    /// <exception cref="UnreachableException">No node answers.</exception>
    Task<IReadOnlyList<OperatorClient>> FindAsync(CancellationToken cancellationToken);
}
