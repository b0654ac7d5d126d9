namespace Actors.Tool;

/// <summary>The standard output, with named failures. The stream of .NET drops what no process reads, without an error.</summary>
/// <param name="output">That stream.</param>
/// <param name="isReaderGone">Whether the reader has gone; null if what it leaves unread does not matter.</param>
internal sealed class StandardOutput(Stream output, Func<bool>? isReaderGone = null) : Stream
{
    /// <summary>A pipe takes so much as a whole. Of a larger write, it could drop the rest unnoticed.</summary>
    private const int PartBytes = 4096;

    public override bool CanRead => false;

    public override bool CanSeek => false;

    public override bool CanWrite => true;

    public override long Length => throw new NotSupportedException();

    public override long Position
    {
        get => throw new NotSupportedException();
        set => throw new NotSupportedException();
    }

    /// <exception cref="UnwritableException">The reader has gone, or the disk does not take it.</exception>
    public override void Write(byte[] buffer, int offset, int count)
    {
        try
        {
            for (var done = 0; done < count; done += PartBytes)
            {
                if (isReaderGone?.Invoke() == true)
                    throw new IOException("The pipe was closed early");
                output.Write(buffer, offset + done, Math.Min(PartBytes, count - done));
            }
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw new UnwritableException($"The standard output cannot be written: {exception.Message.TrimEnd('.')}.", exception);
        }
    }

    public override void Flush() => output.Flush();

    public override int Read(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();
}

/// <summary>The output cannot be written. No <see cref="IOException"/>, which a watch would take for a lost connection.</summary>
internal sealed class UnwritableException(string message, Exception inner) : Exception(message, inner);
