using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Actors.Streaming.Tests;

/// <summary>Measures what an object keeps alive. Unlike the size of the heap, that leaves out the runtime's pools and other tests, and
/// names the field that grows.</summary>
internal static class HeapCensus
{
    private const BindingFlags Own = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    private const int HeaderBytes = 16;

    private static readonly Dictionary<Type, (int Bytes, (FieldInfo Field, string Name)[] References)> Layouts = [];

    /// <summary>Bytes by owner: the last field of a class of Actors or Orleans on the shortest way to an object.</summary>
    public static Dictionary<string, long> Take(object root)
    {
        var (bytes, seen) = (new Dictionary<string, long>(), new HashSet<object>(ReferenceEqualityComparer.Instance));
        var open = new Queue<(object Value, string Owner)>([(root, "")]);
        while (open.TryDequeue(out var next))
        {
            bytes[next.Owner] = bytes.GetValueOrDefault(next.Owner) + SizeOf(next.Value);
            Visit(next.Value, next.Owner);
        }
        return bytes;

        void Visit(object value, string owner)
        {
            if (value is Array array)
            {
                if (HasReferences(array.GetType().GetElementType()!))
                    foreach (var item in array)
                        Reach(item, owner);
                return;
            }
            foreach (var (field, name) in LayoutOf(value.GetType()).References)
                Reach(field.GetValue(value), name is "" ? owner : name);
        }

        void Reach(object? value, string owner)
        {
            if (value is ValueType)
                Visit(value, owner);
            else if (value is not (null or MemberInfo or Assembly or Module or Thread) && seen.Add(value))
                open.Enqueue((value, owner));
        }
    }

    private static long SizeOf(object value) =>
        HeaderBytes
        + value switch
        {
            string text => 2L * text.Length,
            Array array => UsedBytesOf(array),
            _ => LayoutOf(value.GetType()).Bytes,
        };

    /// <summary>Without the empty end, so that a table grows with each entry, and not only when it doubles.</summary>
    private static int UsedBytesOf(Array array) =>
        MemoryMarshal
            .CreateReadOnlySpan(
                ref MemoryMarshal.GetArrayDataReference(array),
                array.Length * RuntimeHelpers.SizeOf(array.GetType().GetElementType()!.TypeHandle)
            )
            .LastIndexOfAnyExcept((byte)0) + 1;

    private static bool HasReferences(Type type) =>
        type.IsValueType
            ? !type.IsPrimitive && !type.IsEnum && LayoutOf(type).References.Length > 0
            : !type.IsPointer && !type.IsFunctionPointer;

    private static (int Bytes, (FieldInfo Field, string Name)[] References) LayoutOf(Type type)
    {
        if (Layouts.TryGetValue(type, out var known))
            return known;
        List<FieldInfo> fields = [];
        for (var level = type; level is not null; level = level.BaseType)
            fields.AddRange(level.GetFields(Own));
        var isNamed = !type.IsValueType && type.Namespace?.Split('.')[0] is "Actors" or "Orleans";
        return Layouts[type] = (
            fields.Sum(field => RuntimeHelpers.SizeOf(field.FieldType.TypeHandle)),
            [.. fields.Where(field => HasReferences(field.FieldType)).Select(field => (field, isNamed ? $"{type.Name}.{field.Name}" : ""))]
        );
    }
}
