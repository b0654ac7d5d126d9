namespace Actors.Node.Lifetime;

/// <summary>Something outside prevents the process from running. It ends with exit code 1 and this one line.</summary>
internal sealed class StartException(string message, Exception? inner = null) : Exception(message, inner);
