using System.Globalization;
using Actors.Runtime;

namespace Actors.Server.Tests;

public sealed class DetachedTests
{
    [Fact]
    public async Task Detached_work_keeps_only_the_culture_and_its_caller_keeps_everything()
    {
        var culture = CultureInfo.CurrentCulture = (CultureInfo)CultureInfo.InvariantCulture.Clone();
        RequestContext.Set("tenant", "ada");

        var work = WorkAsync();

        Assert.Equal("ada", RequestContext.Get("tenant"));
        await work;

        async Task WorkAsync()
        {
            await Detached.FromCaller();
            await Task.Yield();
            Assert.Null(RequestContext.Get("tenant"));
            Assert.Same(culture, CultureInfo.CurrentCulture);
        }
    }
}
