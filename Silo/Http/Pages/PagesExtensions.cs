using Actors.Node.Http;
using Actors.Node.Lifetime;
using Actors.Pages;
using Actors.Silo.Configuration;
using Actors.Silo.Http.Callers;
using Actors.Silo.Http.Login;
using Scalar.AspNetCore;

namespace Actors.Silo.Http.Pages;

/// <summary>The pages for a browser: our own pages, the API reference and the Orleans dashboard.</summary>
internal static class PagesExtensions
{
    public const string Explore = Actors.Pages.PagesExtensions.Explore,
        Reference = "/reference",
        Dashboard = "/dashboard",
        Document = "/openapi/v1.json";

    public static void AddPages(this WebApplicationBuilder builder, SiloSettings settings)
    {
        builder.Services.AddOpenApi(ApiDescription.Configure);
        builder.UseBuiltAssets();
        // Otherwise a route for any file takes every GET, and a path that only knows other methods is "not found".
        builder.Configuration["ReloadStaticAssetsAtRuntime"] = "false";
        builder.Services.AddVisitorPages(services => new PageLinks([
            ("API", Reference),
            .. services.GetRequiredService<OwnMachine>().Refusal is null ? [("Dashboard", Dashboard)] : Array.Empty<(string, string)>(),
            .. settings.Login.HasPage ? [("Log out", LoginEndpoints.Path)] : Array.Empty<(string, string)>(),
        ]));
        builder.Services.AddSingleton<DashboardPages>();
        builder.Services.AddHostedService(services => services.GetRequiredService<DashboardPages>());
    }

    /// <summary>Serves the files of the pages also where it is started from its build, and not only in the developer's
    /// environment.</summary>
    /// <exception cref="StartException">The files are not readable: a build leaves them in the packages of the user that built
    /// it.</exception>
    private static void UseBuiltAssets(this WebApplicationBuilder builder)
    {
        try
        {
            builder.WebHost.UseStaticWebAssets();
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw new StartException(
                $"The files of the pages are not readable: {exception.Message} A build needs the packages of the user that built it. "
                    + "Run it as that user, or run what 'dotnet publish Silo -o DIR' makes, which has all files.",
                exception
            );
        }
    }

    public static void MapPages(this WebApplication application)
    {
        application.MapOpenApi().For(CallerRole.Reader);
        application.MapStaticAssets().AllowAnonymous();
        application.MapVisitorPages().For(CallerRole.Operator);
        var reference = application.MapScalarApiReference(Reference, options =>
            options
                .WithTitle("Write-once registers")
                .DisableDefaultFonts()
                .DisableTelemetry()
                .DisableAgent()
                .DisableMcp()
                .HideClientButton()
        );
        reference.For(CallerRole.Reader);
        application
            .MapGet($"{Dashboard}/{{**page}}", application.Services.GetRequiredService<DashboardPages>().ServeAsync)
            .ExcludeFromDescription()
            .For(CallerRole.Operator);
    }
}
