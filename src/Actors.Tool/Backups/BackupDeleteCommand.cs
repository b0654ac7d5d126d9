using System.CommandLine;
using Actors.Operations;

namespace Actors.Tool;

internal static class BackupDeleteCommand
{
    public static Command Create(Runner runner, OperatorProgram program)
    {
        var folder = new Argument<string>("folder") { Description = "The folder of the chain." };
        var force = new Option<bool>("--force") { Description = "Also delete the last chain of a cluster or timeline." };
        var command = new ToolCommand(
            "delete",
            "Delete one chain, such as one that stays beyond --keep. Its off-site copy stays. Exit code 1 if it is refused.",
            $"{program.Prefix}backup delete /backups/chain-2027-01-31-140200"
        )
        {
            folder,
            force,
        };
        runner.Handle(command, async (parsed, cancellationToken) =>
        {
            var path = parsed.GetRequiredValue(folder);
            var noChain = new UsageException($"'{path}' is not the folder of a chain. 'backup list' names the chains of a directory.");
            var own = Directory.Exists(path) ? new DirectoryInfo(Path.TrimEndingDirectorySeparator(path)) : throw noChain;
            var catalog = await BackupCatalog.ReadAsync(own.Parent?.FullName ?? throw noChain, cancellationToken);
            var chain = catalog.Chains.FirstOrDefault(chain => chain.Folder.Name == own.Name) ?? throw noChain;
            if (catalog.IsLastOfItsLine(chain) && !parsed.GetValue(force))
                return Answer.Failure(
                    ExitCode.Lost,
                    "refused",
                    $"'{path}' has the last backup of the {chain.Timeline}. To delete it, give --force."
                );
            try
            {
                chain.Folder.Delete();
            }
            catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
            {
                throw new BackupException($"'{path}' cannot be deleted: {exception.Message}", exception);
            }
            return Answer.Line(ExitCode.Done, new { Deleted = path }, $"Deleted {path}.");
        });
        return command;
    }
}
