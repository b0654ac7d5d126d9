using Actors.Node.Lifetime;
using Actors.Silo;
using Actors.Silo.Configuration;

ServerProcess.Prepare();
return await new SiloCommand().RunAsync(args, SiloApplication.RunAsync);
