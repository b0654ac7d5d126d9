using Actors.Demo;
using Actors.Log.KeyValues;
using Actors.Log.Locks;
using Actors.Node.Http;
using Actors.Silo.Configuration;
using Actors.Silo.Http.Callers;
using Actors.Silo.Http.Login;
using Actors.Silo.Http.Nodes;
using Actors.Silo.Http.Orders;
using Actors.Silo.Http.Pages;
using Actors.Silo.Http.Problems;
using Actors.Silo.Http.Targets;
using Actors.Silo.Http.Users;

namespace Actors.Silo.Http;

/// <summary>The HTTP API and the pages beside it.</summary>
internal static class ApiApplicationExtensions
{
    public static void AddApi(this WebApplicationBuilder builder, SiloSettings settings)
    {
        builder.AddHttp(settings.Http);
        builder.Listen(settings);
        builder.Services.AddSingleton<IProblemDetailsWriter, ProblemWriter>();
        builder.Services.AddProblemDetails();
        builder.Services.AddLogin(settings.Login);
        builder.Services.AddExceptionHandler<ProblemWriter>();
        builder.Services.AddSingleton(DemoKeys.Space);
        builder.Services.AddSingleton<OrderHistory>();
        builder.Services.AddSingleton(services => new KeyValueMap(
            services.GetRequiredService<IRegisters>(),
            quota: settings.MapQuota,
            time: services.GetRequiredService<TimeProvider>(),
            loggers: services.GetRequiredService<ILoggerFactory>()
        ));
        builder.Services.AddSingleton(services => new LockService(
            services.GetRequiredService<IRegisters>(),
            options: new LockOptions { Quota = settings.LockQuota },
            time: services.GetRequiredService<TimeProvider>(),
            loggers: services.GetRequiredService<ILoggerFactory>()
        ));
        builder.Services.AddSingleton(services => new UserList(
            services.GetRequiredService<IRegisters>(),
            settings.Users,
            time: services.GetRequiredService<TimeProvider>(),
            loggers: services.GetRequiredService<ILoggerFactory>()
        ));
        builder.Services.AddSingleton(services => new UserOfTheDay(
            services.GetRequiredService<IRegisters>(),
            services.GetRequiredService<TimeProvider>(),
            services.GetRequiredService<UserList>().ReadAsync
        ));
        builder.AddPages(settings);
    }

    public static void UseApi(this WebApplication application, SiloSettings settings)
    {
        application.Use(SecurityHeaders.ApplyAsync);
        application.UseExceptionHandler();
        application.UseStatusCodePages();
        application.Use(
            static (context, next) =>
            {
                // Kestrel leaves the body away, whatever the method is called from here on. A watch would never end.
                if (HttpMethods.IsHead(context.Request.Method) && !context.Request.IsWatch())
                    context.Request.Method = HttpMethods.Get;
                return next(context);
            }
        );
        application.Use(new RequestHosts(settings.Http).CheckAsync);
        application.Use(ForeignPages.RefuseAsync);
        application.Use(TargetKey.ReadAsync);
        application.UseRouting();
        application.UseLogin(settings.Login);
        application.Use(TargetKey.BindAsync);
        application.Use(
            new DiskReserve(() => DiskReserve.FreeAt(settings.Data), application.Services.GetRequiredService<TimeProvider>()).CheckAsync
        );
        application.UseAntiforgery();
        var api = application.MapGroup("").WithMetadata(new ApiEndpoint()).WithWriteOnceProblems();
        api.MapRegistersAndCluster();
        var served = api.MapGroup("").RequireNode();
        served.MapOrders();
        served.MapOrderHistory();
        served.MapUserList();
        served.MapUserOfTheDay();
        api.MapHealth("/cluster");
        api.MapSwitches();
        api.MapMetricsExport();
        application.MapPages();
        if (settings.Login.HasPage)
            application.MapLogin();
    }
}
