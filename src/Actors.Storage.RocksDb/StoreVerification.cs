using System.Diagnostics;
using Actors.Protocol.Node;
using Actors.Protocol.Register;

namespace Actors.Storage.RocksDb;

/// <summary>
/// Reads all registers of an open store in the background and verifies their checksums, so that damage is found before a caller needs the
/// register. Votes do not wait for this: every read of a register verifies its checksum too, so no answer rests on a damaged record.
/// </summary>
/// <remarks>
/// If a part of the store cannot be read, by the verification or by a caller, the store closes. A file in its directory names the place,
/// and the store is not opened again before this place can be read.
/// </remarks>
internal sealed class StoreVerification : IDisposable
{
    private const int PageBytes = 64 * 1024;

    /// <summary>How long to pause after a page, in times of what its reading took. It leaves the disk and the processor to votes.</summary>
    private const int PauseFactor = 9;

    private static readonly TimeSpan PauseMin = TimeSpan.FromMilliseconds(1);

    private readonly StoreDirectory _directory;
    private readonly RegisterDatabase _database;
    private readonly CancellationTokenSource _stopping = new();

    public StoreVerification(StoreDirectory directory, RegisterDatabase database)
    {
        (_directory, _database) = (directory, database);
        Running = Task.Run(RunAsync);
    }

    /// <summary>Completes when everything is verified, when damage is found, or when the verification is stopped.</summary>
    public Task Running { get; }

    /// <summary>Refuses a store in which damage was found before, if it is still there.</summary>
    /// <exception cref="StoreException">The place cannot be read.</exception>
    public static void RequireMended(StoreDirectory directory, RegisterDatabase database)
    {
        if (!File.Exists(directory.Damage))
            return;
        RegisterKey? key = File.ReadAllText(directory.Damage) is { Length: > 0 } name ? new RegisterKey(name) : null;
        if (key is { } damaged)
            database.Read(damaged);
        database.ReadPage(key, PageBytes);
        File.Delete(directory.Damage);
    }

    /// <summary>Closes a store of which a part cannot be read.</summary>
    /// <param name="directory">Its directory.</param>
    /// <param name="database">Its database.</param>
    /// <param name="key">The register that is damaged, or after which the damage begins; null for the first one.</param>
    /// <param name="failure">What the reader has met.</param>
    public static void Close(StoreDirectory directory, RegisterDatabase database, RegisterKey? key, Exception failure)
    {
        try
        {
            File.WriteAllText(directory.Damage, key?.Value);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            // The disk does not write either. Then the next reader finds the place again.
        }
        database.Fail(failure);
    }

    /// <summary>Stops between two pages. The database is not used afterwards.</summary>
    public void Dispose()
    {
        _stopping.Cancel();
        Running.Wait();
    }

    /// <summary>A lack of memory is no damage, so the page is read again.</summary>
    private bool TryVerify(ref RegisterKey? after)
    {
        try
        {
            after = _database.ReadPage(after, PageBytes).Upto;
            return true;
        }
        catch (OutOfMemoryException)
        {
            return false;
        }
    }

    private async Task RunAsync()
    {
        RegisterKey? after = null;
        bool isOver;
        try
        {
            do
            {
                var began = Stopwatch.GetTimestamp();
                isOver = TryVerify(ref after) && after is null;
                await Task.Delay(PauseMin + (PauseFactor * Stopwatch.GetElapsedTime(began)), _stopping.Token).ConfigureAwait(false);
            } while (!isOver);
        }
        catch (OperationCanceledException)
        {
            // The store is being closed.
        }
        catch (Exception exception)
        {
            Close(_directory, _database, after, exception);
        }
    }
}
