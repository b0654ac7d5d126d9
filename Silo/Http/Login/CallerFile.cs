namespace Actors.Silo.Http.Login;

/// <summary>The callers that a file lists. A changed file counts within seconds. If it is wrong, the callers before it still count, and the
/// log says why.</summary>
internal sealed partial class CallerFile
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);

    private readonly string _path;
    private readonly bool _byKey;
    private readonly TimeProvider _time;
    private readonly ILogger<CallerFile> _logger;
    private readonly Lock _lock = new();
    private string _text;
    private long _readAt;
    private volatile IReadOnlyDictionary<string, Caller> _callers;

    /// <param name="path">The file: see <see cref="CallerEntry"/>.</param>
    /// <param name="byKey">Whether callers show keys, or certificates.</param>
    /// <param name="time">The clock.</param>
    /// <param name="logger">Told of changes.</param>
    /// <exception cref="InvalidDataException">The file is wrong; the message says where.</exception>
    public CallerFile(string path, bool byKey, TimeProvider time, ILogger<CallerFile> logger)
    {
        (_path, _byKey, _time, _logger, _readAt) = (path, byKey, time, logger, time.GetTimestamp());
        _text = ReadText(path);
        _callers = CallerEntry.Read(_text, byKey);
    }

    /// <summary>Why a file cannot be used; null if it can.</summary>
    /// <inheritdoc cref="CallerFile(string, bool, TimeProvider, ILogger{CallerFile})" path="/param"/>
    public static string? ProblemOf(string path, bool byKey)
    {
        try
        {
            CallerEntry.Read(ReadText(path), byKey);
            return null;
        }
        catch (InvalidDataException exception)
        {
            return exception.Message;
        }
    }

    /// <summary>The caller with this hash of its key, or with this name; null if the file has none.</summary>
    public Caller? Find(string id)
    {
        if (_time.GetElapsedTime(Volatile.Read(ref _readAt)) >= Interval)
            ReadAgain();
        return _callers.GetValueOrDefault(id);
    }

    private void ReadAgain()
    {
        lock (_lock)
        {
            if (_time.GetElapsedTime(_readAt) < Interval)
                return;
            Volatile.Write(ref _readAt, _time.GetTimestamp());
            try
            {
                if (ReadText(_path) is var text && text == _text)
                    return;
                _text = text;
                _callers = CallerEntry.Read(text, _byKey);
                LogChanged(_path, _callers.Count);
            }
            catch (InvalidDataException exception)
            {
                LogKept(_path, exception.Message);
            }
        }
    }

    private static string ReadText(string path)
    {
        try
        {
            return File.ReadAllText(path);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw new InvalidDataException(exception.Message, exception);
        }
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "The callers of {File} have changed: there are {Count} now.")]
    private partial void LogChanged(string file, int count);

    [LoggerMessage(Level = LogLevel.Error, Message = "The previous callers stay in effect, because {File} cannot be used: {Problem}")]
    private partial void LogKept(string file, string problem);
}
