using Actors.Node;
using Actors.Node.Configuration;
using Actors.Node.Lifetime;

ServerProcess.Prepare();
return await new NodeCommand().RunAsync(args, NodeApplication.RunAsync);

// ASP.NET Core would make it public, and the documentation of OpenAPI fails where two programs have it.
internal static partial class Program;
