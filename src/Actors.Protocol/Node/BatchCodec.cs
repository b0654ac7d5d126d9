using System.Buffers;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node;

/// <summary>
/// The binary form of a request and its answer: the format of the sender's layout (<see cref="FormatRange"/>), for a request the
/// fingerprint of that layout, the other members of the record, the count of messages or replies, then each of these as in
/// <see cref="PaxosCodec"/>, with a generation after each key that <see cref="PurgeList.Covers"/>. An answer has the format of its request,
/// but begins with <see cref="AnswerTag"/>.
/// </summary>
internal static class BatchCodec
{
    /// <summary>The most messages that a batch may have: 4096.</summary>
    public const int CountMax = 4096;

    /// <summary>The most bytes of a batch or an answer: 17 MiB, which is <see cref="ProposerOptions.BatchBytesMax"/> at its largest, and
    /// one message.</summary>
    public const int BytesMax = 17 * 1024 * 1024;

    /// <summary>Smaller values are sent again with the decision: that saves the acceptor a look at what it holds.</summary>
    public const int ConfirmedFrom = 1024;

    private const byte AnswerTag = 3;

    private const int NodeNameBytesMax = 64;

    // A forged count must not make the reader allocate more than the input can hold.
    private const int MarkBytesMin = 3,
        MessageBytesMin = 3,
        ReplyBytesMin = 1;

    /// <param name="layout">The layout of the sender.</param>
    /// <param name="confirmedFrom">Values with at least so many bytes are not sent again to an acceptor that holds them: it gets a
    /// <see cref="Confirm"/>. Default: never.</param>
    /// <exception cref="OtherConfigurationException">The sender has moved to another epoch since it made the request.</exception>
    public static byte[] Encode(AcceptorRequest request, ClusterLayout layout, int confirmedFrom = int.MaxValue) =>
        WireBuffer.Finish(Write(request, layout, confirmedFrom));

    /// <summary>Encodes a request for a sender that copies it. A large one costs no memory then.</summary>
    /// <inheritdoc cref="Encode(AcceptorRequest, ClusterLayout, int)"/>
    /// <param name="layout">The layout of the sender.</param>
    /// <param name="confirmedFrom">See there.</param>
    /// <param name="send">Gets bytes that change once it has returned.</param>
    public static T Send<T>(AcceptorRequest request, ClusterLayout layout, int confirmedFrom, Func<ReadOnlyMemory<byte>, T> send)
    {
        var output = Write(request, layout, confirmedFrom);
        try
        {
            return send(output.WrittenMemory);
        }
        finally
        {
            WireBuffer.Return(output);
        }
    }

    private static ArrayBufferWriter<byte> Write(AcceptorRequest request, ClusterLayout layout, int confirmedFrom)
    {
        // If a message of the old epoch were encoded under the new layout, it would count in the new epoch.
        if (request.Epoch != layout.Epoch)
            throw new OtherConfigurationException($"A request of epoch {request.Epoch} cannot be sent in epoch {layout.Epoch}.");
        var messages = request.Messages;
        var output = WireBuffer.Take(request.Bytes);
        output.WriteByte((byte)layout.Format);
        output.WriteNumber(layout.Fingerprint);
        output.WriteText(request.From);
        Write(output, request.Seen);
        Write(output, request.Heard);
        output.WriteNumber(messages.Count);
        for (var i = 0; i < messages.Count; i++)
        {
            PaxosCodec.Write(output, messages[i].Key);
            if (PurgeList.Covers(messages[i].Key))
                output.WriteNumber(messages[i].Generation);
            PaxosCodec.Write(
                output,
                messages[i].Message is Learn { IsHeld: true, Proposal: var held } && held.Value.Bytes.Length >= confirmedFrom
                    ? new Confirm(held.Id)
                    : messages[i].Message
            );
        }
        return output;
    }

    /// <summary>The fingerprint of the sender's layout.</summary>
    /// <exception cref="InvalidDataException">The bytes are no request.</exception>
    public static long FingerprintOf(ReadOnlySpan<byte> request)
    {
        var input = new WireReader(request);
        input.ReadByte();
        return input.ReadNumber();
    }

    /// <param name="bytes">The request.</param>
    /// <param name="layout">The layout of the receiver.</param>
    /// <exception cref="OtherConfigurationException">The sender has another layout.</exception>
    /// <exception cref="InvalidDataException">The bytes are no request of this version, or have values that no sender can mean.</exception>
    public static AcceptorRequest DecodeRequest(ReadOnlySpan<byte> bytes, ClusterLayout layout)
    {
        RequireSize(bytes);
        var input = new WireReader(bytes);
        // Another format means another epoch, or a silo of an earlier release.
        if (input.ReadByte() is var format && format != layout.Format)
            throw new OtherConfigurationException(
                $"The sender works in format {format}, and this node in format {layout.Format} since epoch {layout.Epoch}."
            );
        var fingerprint = input.ReadNumber();
        var from = input.ReadText(NodeNameBytesMax);
        // Otherwise a vote could count for quorums that do not meet those of this layout, and marks would be assigned to the wrong nodes.
        if (fingerprint != layout.Fingerprint)
            throw new OtherConfigurationException(
                $"'{from}' works with other nodes, another number of acceptors or another epoch than this node: {layout}."
            );
        var seen = ReadMark(ref input);
        var heard = ReadMarks(ref input, layout.Nodes.Count);
        var messages = new RegisterMessage[ReadCount(ref input, CountMax, MessageBytesMin)];
        for (var i = 0; i < messages.Length; i++)
        {
            var key = PaxosCodec.ReadKey(ref input);
            var generation = PurgeList.Covers(key) ? input.ReadNumber() : 0;
            messages[i] = new RegisterMessage(key, PaxosCodec.ReadMessage(ref input), generation);
        }
        RequireEnd(input);
        return new AcceptorRequest(from, seen, heard, messages) { Epoch = layout.Epoch };
    }

    /// <summary>Writes as many replies as fit into an answer (<see cref="WireSize.AnswerMax"/>), but at least one.</summary>
    public static byte[] Encode(AcceptorAnswer answer)
    {
        var replies = answer.Replies;
        var count = WireSize.Fitting(replies, WireSize.AnswerMax);
        var output = WireBuffer.Take();
        output.WriteByte(AnswerTag);
        Write(output, answer.Mark);
        Write(output, answer.Heard);
        output.WriteNumber(count);
        for (var i = 0; i < count; i++)
            PaxosCodec.Write(output, replies[i]);
        return WireBuffer.Finish(output);
    }

    /// <exception cref="InvalidDataException">The bytes are no answer of this version.</exception>
    public static AcceptorAnswer DecodeAnswer(ReadOnlySpan<byte> bytes)
    {
        RequireSize(bytes);
        var input = new WireReader(bytes);
        if (input.ReadByte() is not AnswerTag and var format)
            throw new InvalidDataException($"An answer begins with {AnswerTag}; this one begins with {format}.");
        var (mark, heard) = (ReadMark(ref input), ReadMarks(ref input, CountMax));
        var replies = new AcceptorReply[ReadCount(ref input, CountMax, ReplyBytesMin)];
        for (var i = 0; i < replies.Length; i++)
            replies[i] = PaxosCodec.ReadReply(ref input);
        RequireEnd(input);
        return new AcceptorAnswer(mark, heard, replies);
    }

    private static void Write(ArrayBufferWriter<byte> output, StoreMark mark)
    {
        output.WriteNumber(mark.Incarnation);
        output.WriteNumber(mark.Sequence);
        output.WriteNumber(mark.Before);
    }

    private static void Write(ArrayBufferWriter<byte> output, IReadOnlyList<StoreMark> marks)
    {
        output.WriteNumber(marks.Count);
        for (var i = 0; i < marks.Count; i++)
            Write(output, marks[i]);
    }

    private static StoreMark ReadMark(ref WireReader input) =>
        new StoreMark(input.ReadNumber(), input.ReadNumber(), input.ReadNumber()) is { IsPlausible: true } mark
            ? mark
            : throw new InvalidDataException("A store's mark in the batch is out of range.");

    private static StoreMark[] ReadMarks(ref WireReader input, int most)
    {
        var marks = new StoreMark[ReadCount(ref input, most, MarkBytesMin)];
        for (var i = 0; i < marks.Length; i++)
            marks[i] = ReadMark(ref input);
        return marks;
    }

    private static int ReadCount(ref WireReader input, int most, int bytesEach)
    {
        var count = input.ReadNumber();
        return count <= Math.Min(most, input.Left / bytesEach)
            ? (int)count
            : throw new InvalidDataException(
                $"A batch has at most {CountMax} messages and a mark for each node; this "
                    + $"one says {count} of one of them, and has {input.Left} bytes left."
            );
    }

    private static void RequireSize(ReadOnlySpan<byte> bytes)
    {
        if (bytes.Length > BytesMax)
            throw new InvalidDataException($"A batch has at most {BytesMax} bytes; this one has {bytes.Length}.");
    }

    private static void RequireEnd(WireReader input)
    {
        if (!input.AtEnd)
            throw new InvalidDataException($"{input.Left} bytes follow the end of a batch.");
    }
}
