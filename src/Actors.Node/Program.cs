using Actors.Node;
using Actors.Node.Configuration;
using Actors.Node.Lifetime;

ServerProcess.Prepare();
return await new NodeCommand().RunAsync(args, NodeApplication.RunAsync);
