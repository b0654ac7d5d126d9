using System.Reflection;
using System.Reflection.Emit;
using System.Runtime.CompilerServices;
using System.Text.Json.Serialization.Metadata;

namespace Actors.Values;

/// <summary>Tells a positional record that only stores its parameters from one that computes a member, such as an index.</summary>
internal static class RecordConstructors
{
    private static readonly Dictionary<byte, OpCode>[] Codes = [CodesOf(size: 1), CodesOf(size: 2)];

    /// <summary>Whether the constructor that a reader calls may set other fields from the stored values.</summary>
    public static bool MayCompute(JsonTypeInfo contract) =>
        contract.CreateObject is null
        && (
            !contract.Type.GetMember("Deconstruct", ClassFields.Declared).Any(each => each.IsDefined(typeof(CompilerGeneratedAttribute)))
            || contract.Properties.Any(member =>
                member is { AssociatedParameter: not null, AttributeProvider: MemberInfo info } && !ClassFields.IsAutomatic(info)
            )
            || ClassFields
                .ClassesOf(contract.Type)
                .SelectMany(each => each.GetConstructors(ClassFields.Declared))
                .Any(each => !each.IsDefined(typeof(CompilerGeneratedAttribute)) && UsesOfParameters(each) > each.GetParameters().Length)
        );

    private static int UsesOfParameters(ConstructorInfo constructor)
    {
        var (uses, body) = (0, constructor.GetMethodBody()?.GetILAsByteArray() ?? []);
        for (var at = 0; at < body.Length; )
        {
            var code = body[at] == OpCodes.Prefix1.Value ? Codes[1][body[at + 1]] : Codes[0][body[at]];
            if (code != OpCodes.Ldarg_0 && code.Name!.StartsWith("ldarg", StringComparison.Ordinal))
                uses++;
            at += code.Size;
            at += code.OperandType switch
            {
                OperandType.InlineNone => 0,
                OperandType.ShortInlineBrTarget or OperandType.ShortInlineI or OperandType.ShortInlineVar => 1,
                OperandType.InlineVar => 2,
                OperandType.InlineI8 or OperandType.InlineR => 8,
                OperandType.InlineSwitch => 4 + (4 * BitConverter.ToInt32(body, at)),
                _ => 4,
            };
        }
        return uses;
    }

    private static Dictionary<byte, OpCode> CodesOf(int size) =>
        typeof(OpCodes)
            .GetFields()
            .Select(field => (OpCode)field.GetValue(null)!)
            .Where(code => code.Size == size)
            .ToDictionary(code => unchecked((byte)code.Value));
}
