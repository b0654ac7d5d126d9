using System.Net;
using Actors.Operations;
using Actors.Server.Clustering;
using Actors.Server.Http;
using Actors.Server.Operator;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Silo.Tests;

/// <summary>Walks all declared operations. <c>PortTests</c> walks them with the wrong certificate.</summary>
[Collection<OperatedCollection>]
public sealed class EntranceTests(OperatedApplication application)
{
    public static TheoryData<string> Changes =>
        [.. from operation in SiloTarget.Operations where operation.IsAudited select $"{operation}"];

    [Fact]
    public void Each_declaration_has_a_handler_and_each_change_a_subject()
    {
        var declared =
            from type in typeof(Operation).Assembly.GetTypes()
            from member in type.GetFields()
            where member.IsStatic && member.FieldType.IsAssignableTo(typeof(Operation))
            select $"{member.GetValue(null)}";
        Assert.Equal(declared.Order(), SiloTarget.Operations.Select(operation => $"{operation}").Order());
        Assert.Equal<Operation>(
            [
                BackupOperations.RestorePart,
                BackupOperations.VerifyPart,
                DataOperations.CheckState,
                DataOperations.CheckRevert,
                DataOperations.CheckImport,
            ],
            SiloTarget.Operations.Where(operation => operation is { Method: not "GET", IsAudited: false })
        );
    }

    [Theory]
    [MemberData(nameof(Changes))]
    public async Task A_change_needs_its_role_and_is_audited_once_at_every_entrance(string route)
    {
        var operation = SiloTarget.Operations.Single(each => $"{each}" == route);
        var request = operation
            .RequestType.GetConstructors()[0]
            .Invoke([.. operation.Fields.Select(field => field.Name == "name" ? "absent" : SampleOf(field.Type))]);
        using HttpClient ada = application.Web("ada"),
            eve = application.Web("eve");

        Assert.NotEqual(OperationRole.Reader, operation.Role);
        var lesser = Get<OperationPipeline>().For(new(operation.Role - 1, "eve", null, "", ""), new SiloTarget(application.Services));
        Assert.Equal(403, (await Assert.ThrowsAsync<ProblemException>(() => lesser.InvokeAsync(new(operation, request, default)))).Status);

        await AuditedAsync(() => SendAsync(application.Port));
        if (operation.Api is null)
            Assert.Empty(await application.AuditOfAsync(() => SendAsync(ada)));
        else
        {
            await ForbiddenAsync(() => SendAsync(eve));
            await AuditedAsync(() => SendAsync(ada));
        }
        if (ButtonOf(operation, request) is var (page, form))
        {
            await ForbiddenAsync(() => eve.PostAsync($"/open/{page}", new FormUrlEncodedContent(form)));
            await ForbiddenAsync(() => eve.PostAsync($"/page/{page}", new FormUrlEncodedContent(form)));
            await AuditedAsync(() => ada.PostAsync($"/page/{page}", new FormUrlEncodedContent(form)));
        }

        Task<HttpResponseMessage> SendAsync(HttpClient http) => http.SendAsync(http.RequestOf(operation, request));

        async Task AuditedAsync(Func<Task> call) =>
            Assert.StartsWith($"ada: {operation.SubjectsOf(request).Single()}", Assert.Single(await application.AuditOfAsync(call)));

        async Task ForbiddenAsync(Func<Task<HttpResponseMessage>> call) =>
            Assert.Empty(await application.AuditOfAsync(async () => Assert.Equal(HttpStatusCode.Forbidden, (await call()).StatusCode)));
    }

    [Fact]
    public async Task The_changes_of_the_application_s_own_code_are_audited()
    {
        var cluster = Get<IClusterOperator>();
        foreach (var method in typeof(IClusterOperator).GetMethods().Where(method => method.ReturnType == typeof(Task<string>)))
        {
            object?[] arguments = [.. method.GetParameters().Select(parameter => SampleOf(parameter.ParameterType))];
            Assert.Single(await application.AuditOfAsync(() => (Task)method.Invoke(cluster, arguments)!));
        }
        Assert.Contains("localhost: begin a backup", await application.AuditOfAsync(() => cluster.BackUpAsync(new MemoryStream())));
    }

    [Fact]
    public async Task A_lost_answer_invites_a_retry_only_if_that_is_safe()
    {
        using var node = OperatorClient.At("127.0.0.1:1", new LosingAnswers(), hasTls: false, "ada");
        await Assert.ThrowsAsync<UnreachableException>(() => node.CallAsync(ScheduleOperations.Pause, new("bills"), default));
        await Assert.ThrowsAsync<UnknownOutcomeException>(() => node.CallAsync(ScheduleOperations.Run, new("bills"), default));
    }

    private T Get<T>()
        where T : notnull => application.Services.GetRequiredService<T>();

    /// <summary>The page and the form with which the dashboard asks for an operation; null if the dashboard has none.</summary>
    private static (string Page, Dictionary<string, string> Form)? ButtonOf(Operation operation, object request)
    {
        var path = $"{operation.Path}".Split('/');
        var form = operation.Fields.ToDictionary(field => field.Name, field => FormattableString.Invariant($"{field.ValueIn(request)}"));
        form["action"] = path[^1];
        return path switch
        {
            ["schedules" or "streams" or "reminders", ..] => (path[0], form),
            ["states", "change"] => ("grains/state?grain=no/body&state=state&storage=Default", new() { ["action"] = "clear" }),
            _ => null,
        };
    }

    /// <summary>Values that name nothing, so that the cluster survives the walk.</summary>
    private static object? SampleOf(Type type)
    {
        var row = new StateRow("no/body", "state", "Default", null, 0, null);
        object[] samples =
        [
            "no/body",
            4,
            4L,
            DateTimeOffset.UnixEpoch,
            TimeSpan.FromDays(1),
            row,
            new StateRows([row], null, 0),
            new CutRequest(Guid.NewGuid(), TimeSpan.FromMinutes(1), []),
        ];
        return Array.Find(samples, type.IsInstanceOfType);
    }

    private sealed class LosingAnswers : HttpMessageHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken) =>
            throw new HttpRequestException(HttpRequestError.ResponseEnded);
    }
}
