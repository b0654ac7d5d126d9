using System.Reflection;

namespace Actors.Operations;

/// <summary>Declares one thing that an operator can ask of a cluster. The client, the operator port, the HTTP API, the dashboard and the
/// audit log all work from this declaration.</summary>
/// <param name="route">The method and the path, as in <c>POST feeds/{name}/pause</c>. A <c>{*key}</c> may have slashes.</param>
/// <param name="request">A record. A parameter named <c>Body</c> is the body; the others are in the path, or else in the query.</param>
/// <param name="result">Travels as JSON, except for bytes, <see cref="Nothing"/> and <see cref="Refusal"/>.</param>
internal abstract class Operation(string route, Type request, Type result)
{
    public string Method { get; } = route.Split(' ')[0];

    public RouteTemplate Path { get; } = new(route.Split(' ')[1]);

    public Type RequestType => request;

    public Type ResultType => result;

    public IReadOnlyList<RequestField> Fields =>
        field ??= [.. request.GetConstructors().Single().GetParameters().Select(parameter => new RequestField(parameter))];

    /// <summary>The least role of a caller.</summary>
    public OperationRole Role { get; init; } = OperationRole.Operator;

    /// <summary>Whether the operation changes something, and so has a subject for the audit log.</summary>
    public abstract bool IsAudited { get; }

    /// <summary>Whether a call without an answer may be sent again. Default: only if the operation is not audited.</summary>
    public bool IsRetrySafe
    {
        get => field || !IsAudited;
        init;
    }

    /// <summary>Whether the answer has a line of JSON for each interim result. The last line is the result.</summary>
    public bool HasProgress { get; init; }

    /// <summary>The largest body; null for the limit of the cluster transport.</summary>
    public int? BodyBytesMax { get; init; }

    public FailureStyle Failures { get; init; }

    /// <summary>The title of the HTTP problem if the cluster refuses.</summary>
    public string Title { get; init; } = "Nothing was changed";

    /// <summary>Offers the operation in <c>MapWriteOnceApi</c> too; null for the operator port alone.</summary>
    public ApiDescription? Api { get; init; }

    /// <summary>The subject of each line in the audit log.</summary>
    public abstract string?[] SubjectsOf(object request);

    public abstract string? OutcomeOf(object result, int line);

    /// <summary>The problem that stands for the result null over HTTP; null if the operation has no such problem.</summary>
    public abstract Refusal? AbsenceOf(object request);

    public override string ToString() => route;
}

/// <inheritdoc/>
internal class Operation<TRequest, TResult>(string route) : Operation(route, typeof(TRequest), typeof(TResult))
    where TRequest : notnull
{
    /// <summary>What a request changes, for the audit log. Never a value.</summary>
    public Func<TRequest, string>? Subject { private get; init; }

    /// <summary>What the audit log adds to the subject if there is a result.</summary>
    public Func<TResult, string?>? Outcome { private get; init; }

    /// <inheritdoc cref="AbsenceOf"/>
    public Func<TRequest, Refusal>? IfNull { private get; init; }

    public override bool IsAudited => Subject is not null;

    public override string?[] SubjectsOf(object request) => [Subject?.Invoke((TRequest)request)];

    public override string? OutcomeOf(object result, int line) => Outcome?.Invoke((TResult)result);

    public override Refusal? AbsenceOf(object request) => IfNull?.Invoke((TRequest)request);
}

/// <summary>Many calls of another operation in one request. Each call keeps its own line in the audit log.</summary>
internal sealed class BatchOperation<TBatch, TRequest, TResult> : Operation<TBatch, TResult[]>
    where TBatch : notnull
    where TRequest : notnull
{
    private readonly Operation _single;
    private readonly Func<TBatch, IEnumerable<TRequest>> _split;

    public BatchOperation(string route, Operation<TRequest, TResult> single, Func<TBatch, IEnumerable<TRequest>> split)
        : base(route)
    {
        (_single, _split) = (single, split);
        (Role, IsRetrySafe, Failures, BodyBytesMax) = (single.Role, single.IsRetrySafe, single.Failures, single.BodyBytesMax);
    }

    public override bool IsAudited => _single.IsAudited;

    public override string?[] SubjectsOf(object request) => [.. _split((TBatch)request).SelectMany(each => _single.SubjectsOf(each))];

    public override string? OutcomeOf(object result, int line) => _single.OutcomeOf(((TResult[])result)[line]!, 0);
}

/// <summary>An operation that the cluster accepts (the result null, over HTTP 202) or refuses.</summary>
internal sealed class Change<TRequest>(string route) : Operation<TRequest, Refusal?>(route)
    where TRequest : notnull;

/// <summary>Why the cluster refuses, with the status and the type of the HTTP problem.</summary>
internal sealed record Refusal(string Reason, int Status = 409, string Type = "not-changeable")
{
    public static Refusal? Of(string? reason) => reason is null ? null : new(reason);

    public static Refusal NotFound(string reason, string type = "not-found") => new(reason, 404, type);
}

/// <summary>A request without parameters, or a result without content.</summary>
internal sealed record Nothing;

/// <summary>A request that only names its subject.</summary>
internal sealed record Named(string Name);

/// <summary>The texts of the OpenAPI document. An operation without a summary is served, but not described.</summary>
internal sealed record ApiDescription(string? Summary = null, string? Details = null, bool MayBeNotFound = false);

/// <summary>A parameter of a request's record. A parameter without a default is required.</summary>
internal sealed record RequestField(ParameterInfo Parameter)
{
    public string Name { get; } = System.Text.Json.JsonNamingPolicy.CamelCase.ConvertName(Parameter.Name!);

    public Type Type => Nullable.GetUnderlyingType(Parameter.ParameterType) ?? Parameter.ParameterType;

    public bool IsBody => Name == "body";

    public bool IsRequired => !Parameter.HasDefaultValue;

    public object? ValueIn(object request) => request.GetType().GetProperty(Parameter.Name!)!.GetValue(request);
}

/// <summary>What a caller may do. Each role includes the roles before it.</summary>
internal enum OperationRole
{
    /// <summary>Sees the status of the cluster.</summary>
    Reader,

    /// <summary>Reads the application's data, controls schedules and failed events, changes the nodes, and makes backups.</summary>
    Operator,

    /// <summary>Changes the application's data.</summary>
    Editor,
}

/// <summary>How failures reach a caller. The features were released with different problem types and exit codes.</summary>
internal enum FailureStyle
{
    /// <summary>A node that cannot answer says <c>not-ready</c>.</summary>
    Plain,

    /// <summary>A node that cannot answer says <c>no-quorum</c>.</summary>
    Nodes,

    /// <summary>A node says <c>no-backup</c>, and the client throws a <c>BackupException</c>.</summary>
    Backups,

    /// <summary>After a 503 or 504, the client throws an exception that lets its caller try another node.</summary>
    Data,

    /// <summary>An <see cref="ArgumentException"/> is a 404, and an <see cref="InvalidOperationException"/> a 409.</summary>
    Feeds,
}
