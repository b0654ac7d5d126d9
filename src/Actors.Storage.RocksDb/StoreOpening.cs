using Actors.Protocol.Node;

namespace Actors.Storage.RocksDb;

/// <summary>Opens a store, and checks its node and its id.</summary>
internal static class StoreOpening
{
    internal static (RegisterDatabase Database, StoreMeta Meta) Run(StoreDirectory directory, string node, RocksDbStoreOptions options) =>
        Checked(directory, options, database =>
        {
            var meta = database.ReadMeta() ?? Create(directory, database, node);
            if (meta.Node != node)
                throw new StoreException(
                    $"The store at '{directory.Path}' belongs to node '{meta.Node}', not to '{node}'. "
                        + "Give each node a directory of its own, and never a copy."
                );
            directory.EndCreation();
            return meta;
        });

    /// <summary>Reopens the store that was open before, and refuses any other.</summary>
    internal static (RegisterDatabase Database, StoreMeta Meta) RunAgain(
        StoreDirectory directory,
        StoreMeta before,
        RocksDbStoreOptions options
    ) => Checked(directory, options, database =>
        {
            var meta = database.ReadMeta();
            return meta?.StoreId == before.StoreId
                ? meta
                : throw new StoreException(
                    $"The store at '{directory.Path}' was replaced while its node ran: it was {before.StoreId}, and is now "
                        + $"{meta?.StoreId.ToString() ?? "nameless"}. Stop the node, put the first one back, and start the node again."
                );
        });

    private static (RegisterDatabase, StoreMeta) Checked(
        StoreDirectory directory,
        RocksDbStoreOptions options,
        Func<RegisterDatabase, StoreMeta> check
    )
    {
        RegisterDatabase? database = null;
        try
        {
            database = RegisterDatabase.Open(directory, options);
            var meta = check(database);
            database.HasRows = meta.HasRows;
            DamageMark.RemoveIfMended(directory, database);
            return (database, meta);
        }
        catch (Exception exception)
        {
            database?.Dispose();
            if (exception is StoreException)
                throw;
            throw StoreAdvice.Failure(
                $"The store at '{directory.Path}' cannot be opened: {exception.Message.TrimEnd('.')}.",
                StoreAdvice.For(exception),
                exception
            );
        }
    }

    private static StoreMeta Create(StoreDirectory directory, RegisterDatabase database, string node)
    {
        if (!directory.IsCreating)
            throw StoreAdvice.Failure(
                $"The database at '{directory.Path}' has no identity record: it is not a register store, or is damaged.",
                StoreAdvice.Damaged
            );
        var meta = new StoreMeta(Guid.NewGuid(), node, 0);
        database.CreateMeta(meta);
        return meta;
    }
}
