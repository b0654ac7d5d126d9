namespace Actors.Tool;

/// <summary>Items that are written once and then read in order. Beyond some megabytes they are in a temporary file, which only its owner
/// can read, and which goes with the process.</summary>
internal sealed class Spool<T>(Action<BinaryWriter, T> write, Func<BinaryReader, T> read) : IDisposable
{
    private const int InMemoryMax = 4 * 1024 * 1024;

    private BinaryWriter _writer = new(new MemoryStream());
    private bool _isInFile;

    public long Count { get; private set; }

    /// <exception cref="UnwritableException">There is no room for the file.</exception>
    public void Add(T item)
    {
        try
        {
            write(_writer, item);
            if (!_isInFile && _writer.BaseStream.Length > InMemoryMax)
                Spill();
            Count++;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw new UnwritableException(
                $"A temporary copy of the import cannot be written to '{Path.GetTempPath()}': {exception.Message.TrimEnd('.')}. Set "
                    + "TMPDIR, or TMP on Windows, to a directory with room for twice the file. Nothing was changed.",
                exception
            );
        }
    }

    public IEnumerable<T> Read()
    {
        var reader = new BinaryReader(_writer.BaseStream);
        reader.BaseStream.Position = 0;
        for (var left = Count; left > 0; left--)
            yield return read(reader);
    }

    public void Dispose()
    {
        try
        {
            _writer.Dispose();
        }
        catch (IOException)
        {
            // The disk was full, which has been told.
        }
    }

    private void Spill()
    {
        var path = Path.GetTempFileName();
        var file = new FileStream(path, FileMode.Open, FileAccess.ReadWrite, FileShare.Delete, bufferSize: 64 * 1024);
        File.Delete(path);
        var memory = (MemoryStream)_writer.BaseStream;
        (_writer, _isInFile) = (new(file), true);
        memory.WriteTo(file);
    }
}
