using Actors;
using Actors.Infrastructure;
using Actors.Protocol.Register;
using Actors.Scheduling;
using Actors.Server.Background;
using Actors.Server.Declarations;
using Actors.Server.Scheduling;
using Actors.Server.Timelines;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;

namespace Microsoft.Extensions.DependencyInjection;

/// <summary>Jobs that run at planned times, each occurrence on one node.</summary>
public static class ScheduleServiceCollectionExtensions
{
    private const int NameMax = 200;

    /// <summary>
    /// Runs a job at the times of a cron expression. Every occurrence gets one result, whichever nodes die.
    /// <code>
    /// builder.UseOrleans(silo => silo.UseWriteOnce(...));
    /// builder.Services.AddSchedule&lt;Invoicing&gt;("invoicing", "0 2 * * MON-FRI", o => o.TimeZone = "Europe/Berlin");
    /// </code>
    /// An occurrence begins once a majority of the nodes, each by its own clock, says that it is due, also if only guests have
    /// the schedule. <see cref="ISchedules"/> shows and steers the schedules.
    /// </summary>
    /// <typeparam name="TJob">The work. Each attempt has a scope and an instance of its own, and disposes them.</typeparam>
    /// <param name="services">The services of a silo with <c>UseWriteOnce</c>.</param>
    /// <param name="name">Names the schedule in the cluster, 1 to 200 characters. Under another name, it begins anew.</param>
    /// <param name="expression">When the job runs: see <see cref="ScheduleOptions.Expression"/>. A wrong one ends the start of the
    /// host.</param>
    /// <param name="configure">Changes the defaults.</param>
    /// <returns>The same services.</returns>
    /// <exception cref="ArgumentException">The name is not valid, or another schedule has it.</exception>
    public static IServiceCollection AddSchedule<TJob>(
        this IServiceCollection services,
        string name,
        string expression,
        Action<ScheduleOptions>? configure = null
    )
        where TJob : class, IScheduledJob
    {
        if (name is not { Length: >= 1 and <= NameMax } || WellFormed.Problem("A name", name) is not null)
            throw new ArgumentException($"The name of a schedule must have 1 to {NameMax} characters.", nameof(name));
        if (services.Any(service => !service.IsKeyedService && service.ImplementationInstance is AddedJob job && job.Name == name))
            throw new ArgumentException($"There is a schedule '{name}' already. Choose another name.", nameof(name));
        services
            .AddOptions<ScheduleOptions>(name)
            .Configure(options => options.Expression = expression)
            .Configure(configure ?? (static _ => { }))
            .ValidateOnStart();
        services.AddSingleton<IValidateOptions<ScheduleOptions>>(new ScheduleOptionsValidator(name));
        services.Declare(all => [all.GetOptionsByName<ScheduleOptions>(name).ToFeature(name)]);
        services.TryAddTransient<TJob>();
        services.AddSingleton(new AddedJob(name, static scope => scope.GetRequiredService<TJob>()));
        services.AddTransient(all => OwnScheduleOf(name, all.GetOptionsByName<ScheduleOptions>(name)));
        services.TryAddKeyedSingleton<TimeProvider>(ScheduleStore.Clock, static (services, _) =>
            services.GetService<TimeProvider>() ?? TimeProvider.System
        );
        services.TryAddSingleton<IClockNodes, ClockNodes>();
        services.TryAddSingleton<ScheduleStore>();
        services.TryAddSingleton<ISchedules, ScheduleBoard>();
        services.TryAddSingleton<JobHost>();
        services.TryAddSingleton<DrillGate>();
        services.TryAddEnumerable(ServiceDescriptor.Singleton<IProblemSource, ScheduleProblems>());
        services.TryAddEnumerable(ServiceDescriptor.Singleton<IHostedService, ScheduleService>());
        return services;
    }

    private static OwnSchedule OwnScheduleOf(string name, ScheduleOptions options) =>
        new(name, options.Expression, options.TimeZone, new CronCalendar(options.Expression, options.TimeZone));
}
