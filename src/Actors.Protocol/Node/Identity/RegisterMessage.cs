using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Identity;

/// <summary>A message to the acceptor of one register.</summary>
/// <param name="Key">The register.</param>
/// <param name="Message">The request to the register's acceptor.</param>
internal readonly record struct RegisterMessage(RegisterKey Key, AcceptorMessage Message);
