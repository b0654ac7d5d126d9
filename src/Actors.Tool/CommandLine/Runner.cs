using System.CommandLine;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using Actors.Operations;

namespace Actors.Tool;

/// <summary>Runs commands: connects, asks, prints the answer or the failure, and returns the exit code.</summary>
/// <param name="json">The option with which every command prints JSON.</param>
/// <param name="terminal">Where commands read and write.</param>
internal abstract class Runner(Option<bool> json, Terminal terminal, TimeProvider time)
{
    private static readonly TimeSpan ExplainsWithin = TimeSpan.FromSeconds(5),
        ReaderCheckInterval = TimeSpan.FromMilliseconds(100);

    public Terminal Terminal => terminal;

    public TimeProvider Time => time;

    /// <summary>The options with which the commands for registers choose their way to the cluster; none if all options are
    /// global.</summary>
    public virtual IReadOnlyList<Option> RegisterOptions => [];

    /// <summary>Gives a command a body that asks the registers of the cluster.</summary>
    public void Handle(Command command, Func<ParseResult, Func<Task<IRegisters>>, CancellationToken, Task<Answer>> body) =>
        Handle(command, async (parsed, cancellationToken) =>
        {
            IRegisterConnection? connection = null;
            try
            {
                var answer = await AnswerOf(parsed, () => body(parsed, OpenAsync, cancellationToken));
                return await answer.ExplainedAsync(() => AskAsync(connection, cancellationToken));
            }
            finally
            {
                if (connection is not null)
                    await connection.DisposeAsync();
            }

            async Task<IRegisters> OpenAsync() => (connection = await ConnectAsync(parsed, cancellationToken)).Registers;
        });

    /// <summary>Gives a command a body that connects as it likes.</summary>
    public void Handle(Command command, Func<ParseResult, CancellationToken, Task<Answer>> body) =>
        command.SetAction((parsed, cancellationToken) => AnswerAsync(parsed, token => body(parsed, token), cancellationToken));

    public bool AsJson(ParseResult parsed) => parsed.GetValue(json);

    /// <summary>What to do if no node answers; empty if the exception says it.</summary>
    public string RemedyOf(UnreachableException exception) =>
        exception.GetBaseException() switch
        {
            InvalidCredentialException => "",
            AuthenticationException refusal
                when refusal.Message.Contains(nameof(X509ChainStatusFlags.NotTimeValid), StringComparison.Ordinal) =>
                "The certificate of the node, or of an authority above it, has expired or is not valid yet.",
            _ => AdviceOn(exception),
        };

    /// <summary>Connects to the registers of the cluster.</summary>
    /// <exception cref="UnreachableException">No node answers.</exception>
    protected abstract Task<IRegisterConnection> ConnectAsync(ParseResult parsed, CancellationToken cancellationToken);

    /// <summary>What to do if a node does not answer; empty if the exception says it.</summary>
    protected virtual string AdviceOn(UnreachableException exception) => "";

    private static ToolCommand CommandOf(ParseResult parsed) => (ToolCommand)parsed.CommandResult.Command;

    private async Task<int> AnswerAsync(ParseResult parsed, Func<CancellationToken, Task<Answer>> body, CancellationToken cancellationToken)
    {
        var command = CommandOf(parsed);
        var answer = await AnswerOf(parsed, () => command.Output is { } output
            && parsed.GetValue(output) is { } path and not FileArguments.Standard
                ? IntoFileAsync(path, AsJson(parsed), () => body(cancellationToken))
            : command.EndsWithReader(parsed) ? WhileReadAsync(token => AnswerOf(parsed, () => body(token)), cancellationToken)
            : body(cancellationToken));
        try
        {
            answer.Write(terminal, AsJson(parsed));
        }
        catch (UnwritableException exception)
        {
            (answer = Failures.Of(exception, advice: "")).Print(terminal);
        }
        return answer.ExitCode;
    }

    /// <summary>Prints into a file. If the command fails, there is no file, and the failure is printed as usual.</summary>
    private async Task<Answer> IntoFileAsync(string path, bool asJson, Func<Task<Answer>> body)
    {
        try
        {
            return await new WholeFile(FileArguments.New(path)).WriteAsync(
                file => terminal.RedirectAsync(file, PrintAsync),
                isWhole: answer => answer.ExitCode == ExitCode.Done
            );
        }
        catch (BackupException exception)
        {
            throw new UnwritableException(exception.Message, exception);
        }

        async Task<Answer> PrintAsync()
        {
            var answer = await body();
            if (answer.ExitCode != ExitCode.Done)
                return answer;
            answer.Write(terminal, asJson);
            return Answer.Printed;
        }
    }

    /// <summary>Interrupts a command when its reader goes, also while it has nothing to print. That is no failure: the reader has what it
    /// wanted.</summary>
    private async Task<Answer> WhileReadAsync(Func<CancellationToken, Task<Answer>> body, CancellationToken cancellationToken)
    {
        using var reading = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var running = Task.Run(() => body(reading.Token), CancellationToken.None);
        while (await Task.WhenAny(running, Task.Delay(ReaderCheckInterval, CancellationToken.None)) != running)
        {
            if (!terminal.IsReaderGone())
                continue;
            await reading.CancelAsync();
            await running;
            return Answer.Printed;
        }
        return await running;
    }

    private async Task<Answer> AnswerOf(ParseResult parsed, Func<Task<Answer>> body)
    {
        try
        {
            return await body();
        }
        catch (UnreachableException exception)
        {
            return Failures.Of(exception, RemedyOf(exception));
        }
        catch (Exception exception)
        {
            return Failures.Of(exception, CommandOf(parsed).Advice);
        }
    }

    /// <summary>Has the nodes say why they do not answer; nothing if they do not say it soon.</summary>
    private async Task<string> AskAsync(IRegisterConnection? connection, CancellationToken cancellationToken)
    {
        using var limit = new CancellationTokenSource(ExplainsWithin, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(limit.Token, cancellationToken);
        try
        {
            return connection is null ? "" : await connection.ProblemAsync(either.Token).WaitAsync(either.Token);
        }
        catch (Exception)
        {
            return "";
        }
    }
}

/// <summary>The registers of a cluster, until disposed.</summary>
internal interface IRegisterConnection : IAsyncDisposable
{
    IRegisters Registers { get; }

    /// <summary>Why nodes do not vote, as they say; empty if all do.</summary>
    Task<string> ProblemAsync(CancellationToken cancellationToken);
}
