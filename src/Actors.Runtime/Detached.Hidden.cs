namespace Actors.Runtime;

// Actors.Abstractions compiles Detached.cs too, because neither project references the other. The attribute hides this copy from projects
// that see the internals of both.
[Microsoft.CodeAnalysis.Embedded]
internal static partial class Detached;
