using Actors.ClusterClient.Tls;
using Actors.Demo;
using Actors.Log.KeyValues;
using Actors.Log.Locks;
using Actors.Protocol.Register;
using Actors.Server.Operator;
using Actors.Server.Transport;
using Actors.Silo.Configuration;
using Actors.Silo.Http.Callers;
using Actors.Silo.Http.Cluster;
using Actors.Silo.Http.Headers;
using Actors.Silo.Http.Health;
using Actors.Silo.Http.KeyValues;
using Actors.Silo.Http.Locks;
using Actors.Silo.Http.Login;
using Actors.Silo.Http.Metrics;
using Actors.Silo.Http.Nodes;
using Actors.Silo.Http.Orders;
using Actors.Silo.Http.Pages;
using Actors.Silo.Http.Problems;
using Actors.Silo.Http.Registers;
using Actors.Silo.Http.Targets;
using Actors.Silo.Http.Users;
using Actors.Silo.Nodes;
using Microsoft.AspNetCore.HostFiltering;

namespace Actors.Silo.Http;

/// <summary>The HTTP API and the pages beside it.</summary>
internal static class ApiApplicationExtensions
{
    private static readonly TimeSpan StopWithin = TimeSpan.FromSeconds(2);

    public static void AddApi(this WebApplicationBuilder builder, SiloSettings settings)
    {
        CallerLines.AddTo(builder.Services);
        SiloClustering.AddCertificates(builder.Services, settings);
        builder.WebHost.UseUrls([.. settings.Urls]);
        builder.WebHost.ConfigureKestrel(kestrel =>
        {
            kestrel.AddServerHeader = false;
            kestrel.Limits.MaxRequestBodySize = RegisterValue.MaxBytes;
            kestrel.Limits.KeepAliveTimeout = settings.Connections.Idle;
            var services = kestrel.ApplicationServices;
            var limit = new ConnectionLimit(
                "HTTP",
                settings.Connections.Http,
                "--http-connections",
                services.GetRequiredService<ILogger<ConnectionLimit>>(),
                services.GetRequiredService<TimeProvider>()
            );
            var certificates = services.GetService<ClusterCertificates>();
            var areShown = settings.Login.Kind == LoginKind.Certificates;
            kestrel.ConfigureEndpointDefaults(listen =>
            {
                listen.Use(limit.Bound);
                if (areShown)
                    listen.Use(next => connection => CertifiedCallers.WatchAsync(certificates!, connection, next));
            });
            if (certificates is not null)
                kestrel.ConfigureHttpsDefaults(https =>
                {
                    https.ServerCertificateSelector = (_, _) => certificates.Own;
                    https.OnAuthenticate = (_, tls) => certificates.ShowTo(tls);
                    if (areShown)
                        CertifiedCallers.Demand(https, certificates);
                });
        });
        builder.Services.Configure<HostOptions>(host => host.ShutdownTimeout = StopWithin);
        builder.Services.Configure<RouteHandlerOptions>(routes => routes.ThrowOnBadRequest = true);
        builder.Services.AddSingleton<IProblemDetailsWriter, ProblemWriter>();
        builder.Services.AddProblemDetails();
        builder.Services.AddLogin(settings.Login);
        builder.Services.AddExceptionHandler<ExceptionProblems>();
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
        builder.Services.AddSingleton<EarlierSpellings>();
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
        builder.Services.AddMetricsExport();
        builder.AddPages(settings);
        // The setting of this name is read by RequestHosts.
        builder.Services.Configure<HostFilteringOptions>(hosts => hosts.AllowedHosts = [SiloSettings.AnyHost]);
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
                if (HttpMethods.IsHead(context.Request.Method) && !MapReads.IsWatch(context.Request))
                    context.Request.Method = HttpMethods.Get;
                return next(context);
            }
        );
        application.Use(new RequestHosts(settings).CheckAsync);
        application.Use(ForeignPages.RefuseAsync);
        application.Use(TargetKey.ReadAsync);
        application.UseRouting();
        application.UseLogin(settings.Login);
        application.Use(TargetKey.BindAsync);
        application.Use(
            new DiskReserve(() => DiskReserve.FreeAt(settings.Data), application.Services.GetRequiredService<TimeProvider>()).CheckAsync
        );
        application.Use(RefusedHeaders.RefuseAsync);
        application.UseAntiforgery();
        var api = application.MapGroup("").WithMetadata(new ApiEndpoint());
        var served = api.MapGroup("").RequireNode();
        served.MapRegisters();
        served.MapOrders();
        served.MapOrderHistory();
        var spelled = served.MapGroup("").AddEndpointFilter(EarlierSpellings.CopyAsync);
        spelled.MapKeyValues();
        spelled.MapLocks();
        served.MapUserList();
        served.MapUserOfTheDay();
        api.MapCluster();
        api.MapBackups();
        api.MapHealth();
        api.MapSwitches();
        api.MapMetricsExport();
        application.MapPages();
        if (settings.Login.HasPage)
            application.MapLogin();
    }
}
