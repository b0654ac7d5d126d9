using System.Reflection;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Architecture.Tests;

public sealed class OwnClockTests
{
    /// <summary>In a test of an application, that clock may stand still.</summary>
    [Fact]
    public void No_service_takes_the_clock_of_the_application()
    {
        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder.UseOrleans(silo =>
            silo.UseWriteOnceLocalhost().UseWriteOnceReminders().AddWriteOnceGrainDirectory("strong").AddWriteOnceStreams("events")
        );
        var taking =
            from service in builder.Services
            let type = service.IsKeyedService ? service.KeyedImplementationType : service.ImplementationType
            where type?.Assembly.FullName?.StartsWith("Actors.", StringComparison.Ordinal) == true
            from parameter in type.GetConstructors().SelectMany(constructor => constructor.GetParameters())
            where parameter.ParameterType == typeof(TimeProvider) && !parameter.IsOptional
            where !parameter.IsDefined(typeof(FromKeyedServicesAttribute))
            select $"{type.Name} needs [OwnClock] on its TimeProvider.";
        Assert.Empty(taking);
    }
}
