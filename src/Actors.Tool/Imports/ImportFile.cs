using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using Actors.Operations;

namespace Actors.Tool;

/// <summary>Reads a whole file for an import, and checks all that needs no node.</summary>
internal static class ImportFile
{
    /// <summary>So many names are compared in memory at a time.</summary>
    public const int NamesAtOnce = 500_000;

    /// <param name="file">Its content.</param>
    /// <param name="name">For the begin of a message.</param>
    /// <param name="states">Gets its states.</param>
    /// <param name="tell">Gets how far it is.</param>
    /// <exception cref="UsageException">The file is bad.</exception>
    public static async Task ReadAsync(
        Stream file,
        string name,
        Spool<ImportedState> states,
        Action<string> tell,
        CancellationToken cancellationToken
    )
    {
        var problems = new ProblemSample();
        using var names = NewNames();
        try
        {
            await foreach (var (line, json) in JsonEntries.ReadAsync(file, cancellationToken))
            {
                if (Parse(line, json.Span, problems) is not { } state)
                    continue;
                states.Add(state);
                names.Add((HashOf(state.Id), line));
                if (states.Count % 1000 == 0)
                    tell($"Read {Amounts.Of(states.Count, "state")} so far.");
            }
        }
        catch (InvalidDataException exception)
        {
            throw new UsageException($"{name} {exception.Message} Nothing was changed.{problems}");
        }
        catch (IOException exception)
        {
            throw new UsageException($"{name} cannot be read: {exception.Message}");
        }
        foreach (var (line, first) in Repeated(names, NamesAtOnce))
            problems.Add(line, $"The same state is in line {first}.");
        if (problems.Count > 0)
            throw new UsageException($"{name} has {Amounts.Of(problems.Count, "bad line")}. Nothing was changed.{problems}");
        if (states.Count == 0)
            throw new UsageException($"{name} has no state: its export may have failed. Nothing was changed.");
    }

    /// <summary>For the hash of each state's name, and its line.</summary>
    public static Spool<(UInt128 Hash, long Line)> NewNames() =>
        new(
            (spool, name) =>
            {
                spool.Write((ulong)(name.Hash >> 64));
                spool.Write((ulong)name.Hash);
                spool.Write(name.Line);
            },
            spool => (new(spool.ReadUInt64(), spool.ReadUInt64()), spool.ReadInt64())
        );

    /// <summary>The lines whose name an earlier one has. Each pass over the names compares a part of them.</summary>
    public static IEnumerable<(long Line, long First)> Repeated(Spool<(UInt128 Hash, long Line)> names, int atOnce)
    {
        var (passes, seen) = ((ulong)(names.Count / atOnce) + 1, new Dictionary<UInt128, long>());
        for (var pass = 0UL; pass < passes; pass++, seen.Clear())
            foreach (var (hash, line) in names.Read())
                if ((ulong)hash % passes == pass && !seen.TryAdd(hash, line))
                    yield return (line, seen[hash]);
    }

    private static ImportedState? Parse(long line, ReadOnlySpan<byte> json, ProblemSample problems)
    {
        try
        {
            return ImportedState.Parse(line, json);
        }
        catch (InvalidDataException exception)
        {
            problems.Add(line, exception.Message);
            return null;
        }
    }

    private static UInt128 HashOf(GrainStateId id) =>
        BinaryPrimitives.ReadUInt128LittleEndian(
            SHA256.HashData(Encoding.UTF8.GetBytes($"{id.Storage.Length} {id.State.Length} {id.Storage}{id.State}{id.Grain}"))
        );
}
