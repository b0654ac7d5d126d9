using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Identity;

/// <summary>A message to the acceptor of one register.</summary>
/// <param name="Message">The request to the register's acceptor.</param>
/// <param name="Generation">The life of the register's log that is meant: see <see cref="PurgeList"/>.</param>
internal readonly record struct RegisterMessage(RegisterKey Key, AcceptorMessage Message, long Generation = 0)
{
    /// <summary>The generation of a <see cref="Read"/> that only shows an acceptor to a person, in whichever life.</summary>
    public const long AnyGeneration = long.MaxValue;

    /// <summary>Asks what an acceptor holds.</summary>
    public static RegisterMessage Inspect(RegisterKey key) => new(key, new Read(), AnyGeneration);

    /// <summary>Makes a node forget the slots of a log below one.</summary>
    public static RegisterMessage Trim(SlotKey below) => new(below.Key, new Trim(), below.Generation ?? 0);
}
