using System.Net;
using System.Threading.RateLimiting;
using Actors.Server.Http;
using Actors.Silo.Http.Problems;

namespace Actors.Silo.Http.Login;

/// <summary>Limits the requests of each caller, and of each address that sends requests without a login. A watch lasts, so a caller may
/// have as many open as it may send requests in a second.</summary>
internal static class CallerLimit
{
    private static readonly TimeSpan Window = TimeSpan.FromSeconds(1);

    /// <param name="services">Where to.</param>
    /// <param name="rate">How many requests a caller may send in a second.</param>
    public static void AddCallerLimit(this IServiceCollection services, int rate) =>
        services.AddRateLimiter(limits =>
        {
            limits.GlobalLimiter = PartitionedRateLimiter.CreateChained(
                PartitionedRateLimiter.Create<HttpContext, (string?, IPAddress?)>(context =>
                    RateLimitPartition.GetFixedWindowLimiter(IdOf(context), _ => new FixedWindowRateLimiterOptions
                    {
                        PermitLimit = rate,
                        Window = Window,
                    })
                ),
                PartitionedRateLimiter.Create<HttpContext, (string?, IPAddress?)>(context =>
                    context.Request.IsWatch()
                        ? RateLimitPartition.GetConcurrencyLimiter(IdOf(context), _ => new ConcurrencyLimiterOptions { PermitLimit = rate })
                        : RateLimitPartition.GetNoLimiter<(string?, IPAddress?)>(("", null))
                )
            );
            limits.OnRejected = (rejected, _) =>
            {
                var problem = new ProblemException(
                    StatusCodes.Status429TooManyRequests,
                    DemoProblems.TooManyRequests,
                    "Too many requests",
                    $"Each caller may send {rate} requests a second here, and have as many watches open (--caller-rate). "
                        + "Ask again in a second."
                );
                rejected.HttpContext.RequestServices.GetRequiredService<Audit>().Denied(rejected.HttpContext, problem);
                return new(problem.WriteAsync(rejected.HttpContext));
            };
        });

    /// <summary>Whether the caller wants events, so that the answer does not end.</summary>
    public static bool IsWatch(this HttpRequest request) =>
        request.GetTypedHeaders().Accept.Any(type => type.MediaType == "text/event-stream");

    private static (string? Name, IPAddress? Address) IdOf(HttpContext context) =>
        context.User.Identity?.Name is { Length: > 0 } name ? (name, null) : (null, context.Connection.RemoteIpAddress);
}
