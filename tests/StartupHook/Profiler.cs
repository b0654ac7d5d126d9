using System.Collections.Concurrent;
using System.Diagnostics.Tracing;
using System.Reflection;
using System.Reflection.Emit;

/// <summary>Records the generic methods that this process compiles, and the assemblies that it has loaded. Tests kill their processes, so a
/// profile is written each second.</summary>
internal sealed class Profiler : EventListener
{
    private const EventKeywords Jit = (EventKeywords)0x10;
    private const int MethodLoadVerbose = 143;
    private const uint DynamicMethod = 1;

    private readonly ConcurrentQueue<nint> _compiled = new();

    public static void Start(string directory) => new Thread(() => new Profiler().Run(directory)) { IsBackground = true }.Start();

    protected override void OnEventSourceCreated(EventSource source)
    {
        if (source.Name == "Microsoft-Windows-DotNETRuntime")
            EnableEvents(source, EventLevel.Verbose, Jit);
    }

    protected override void OnEventWritten(EventWrittenEventArgs written)
    {
        if (written is { EventId: MethodLoadVerbose, Payload: [ulong method, _, _, _, _, uint flags, ..] } && (flags & DynamicMethod) == 0)
            _compiled.Enqueue((nint)method);
    }

    private void Run(string directory)
    {
        for (var number = 0; ; number++)
        {
            Thread.Sleep(TimeSpan.FromSeconds(1));
            var path = Path.Combine(directory, $"{Environment.ProcessId}-{number}");
            WriteProfile(TakeGenericMethods(), $"{path}.mibc");
            File.WriteAllLines(
                $"{path}.draft",
                from assembly in AppDomain.CurrentDomain.GetAssemblies()
                where assembly.Location != ""
                select $"{assembly.ManifestModule.ModuleVersionId}\t{assembly.Location}"
            );
            // Only a profile that has this file is whole.
            File.Move($"{path}.draft", $"{path}.assemblies");
        }
    }

    private IEnumerable<MethodBase> TakeGenericMethods()
    {
        for (var left = _compiled.Count; left > 0 && _compiled.TryDequeue(out var handle); left--)
            if (MethodBase.GetMethodFromHandle(RuntimeMethodHandle.FromIntPtr(handle), default) is { DeclaringType: { } type } method)
                if (method.IsGenericMethod || type.IsGenericType)
                    yield return method;
    }

    /// <summary>The format of crossgen's option <c>--mibc</c>: an assembly whose code loads the token of each method.</summary>
    private static void WriteProfile(IEnumerable<MethodBase> methods, string file)
    {
        const MethodAttributes Global = MethodAttributes.Public | MethodAttributes.Static;
        var assembly = new PersistedAssemblyBuilder(new("GenericMethods"), typeof(object).Assembly);
        var module = assembly.DefineDynamicModule("GenericMethods");
        var group = module.DefineGlobalMethod("Methods", Global, null, null);
        var code = group.GetILGenerator();
        foreach (var method in methods)
        {
            code.Emit(
                OpCodes.Ldtoken,
                method is MethodInfo other ? module.GetMethodMetadataToken(other) : module.GetMethodMetadataToken((ConstructorInfo)method)
            );
            code.Emit(OpCodes.Pop);
        }
        code.Emit(OpCodes.Ret);

        code = module.DefineGlobalMethod("AssemblyDictionary", Global, null, null).GetILGenerator();
        code.Emit(OpCodes.Ldstr, "System.Private.CoreLib;");
        code.Emit(OpCodes.Ldtoken, group);
        code.Emit(OpCodes.Pop);
        code.Emit(OpCodes.Ret);
        module.CreateGlobalFunctions();
        assembly.Save(file);
    }
}
