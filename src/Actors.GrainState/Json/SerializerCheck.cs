using Actors.Values;
using Newtonsoft.Json;
using Newtonsoft.Json.Linq;
using Orleans.Storage;

namespace Actors.GrainState.Json;

/// <summary>Finds what an application's serializer loses. Its rules are unknown: it may have names and formats of its own. So a stored name
/// or value that the serializer would write again is no loss.</summary>
/// <param name="serializer">The application's serializer.</param>
/// <param name="own">The storage's JSON, which reads and compares for a second opinion.</param>
internal sealed class SerializerCheck(IGrainStorageSerializer serializer, StateJson own)
{
    public IGrainStorageSerializer Serializer => serializer;

    public void OnWritten<T>(T? written, T? read) => own.Warn<T>(own.Compare(written, read).FindAll(IsUnintended));

    public ReadReport ReportOf<T>(BinaryData stored, T? read)
    {
        var (again, changes, report, _) = own.ReadAgain(stored, read, expectsIds: false);
        report.IsSecondOpinion = true;
        // The second opinion has converted these values, and the serializer has not.
        if (report.Losses.RemoveWhere(loss => loss.Kind is LossKind.Converted && changes.Exists(each => Covers(each, loss))) > 0)
            report.Dates = DateOrder.None;
        var dropped = changes.FindAll(each =>
            IsUnintended(each) && each is not { IsDropped: false, IsScalar: true, Member.Access: Access.Public }
        );
        if (dropped is [] && report.Losses.Count == 0 && !report.IsAlien && report.Links is null)
            return report;
        var rewritten = TryWrite(read) ?? BinaryData.Empty;
        var next = own.ReadAgain(rewritten, read, expectsIds: false);
        report.Losses.ExceptWith(next.Report.Losses);
        if (report.Links is not null)
            KeepIgnored(report.Carried, next.Report.Carried, stored, read);
        report.WasOwn = StateJson.IsOwn(stored) && !StateJson.IsOwn(rewritten);
        if (!report.WasOwn && own.Compare(again, next.State) is var lasting)
            dropped = dropped.FindAll(each => lasting.Exists(other => other.Member == each.Member));
        var unknown = report.Losses.Where(loss => loss.Kind is LossKind.NoMember).Select(loss => loss.Member).ToHashSet();
        report.HasOtherNames = report.HasOtherNames && Ignores(stored, read, unknown);
        report.IsAlien =
            (report.IsAlien || dropped.Exists(each => each.IsDropped))
            && NamesOf(stored) is var names
            && !names.Overlaps(NamesOf(TryWrite(again) ?? stored))
            && Ignores(stored, read, names);
        report.Dropped = dropped;
        report.Losses.UnionWith(dropped.Select(each => each.ToLoss(typeof(T))));
        return report;
    }

    /// <summary>A name that the serializer writes or reads is its own, and a carried value would compete with the present one.</summary>
    private void KeepIgnored<T>(List<CarriedMember> carried, List<CarriedMember> rewritten, BinaryData stored, T? read)
    {
        var written = rewritten.Select(member => member.Loss).ToHashSet();
        carried.RemoveAll(member => written.Contains(member.Loss));
        if (!Ignores(stored, read, [.. carried.Select(member => member.Name)]))
            carried.Clear();
    }

    private static bool Covers(MemberChange change, Loss loss) => change.Member is null || change.Member.Name == loss.Member;

    private static bool IsUnintended(MemberChange change) => change.Member is null || !ClassFields.IsIgnoredByAny(change.Member.Info);

    private static HashSet<string> NamesOf(BinaryData json)
    {
        using var document = PlainJson.Parse(json);
        return document?.RootElement is { ValueKind: System.Text.Json.JsonValueKind.Object } root
            ? [.. root.EnumerateObject().Select(each => each.Key()).Where(name => name is not ['$', ..])]
            : [];
    }

    /// <summary>Whether the serializer reads the same state without the values under some names. A fallback may read names that the
    /// serializer no longer writes.</summary>
    private bool Ignores<T>(BinaryData stored, T? read, HashSet<string> names)
    {
        if (names.Count == 0)
            return false;
        try
        {
            using var document = PlainJson.Parse(stored)!;
            var blank = (JContainer)document.RootElement.ToToken(new());
            foreach (var property in blank.Descendants().OfType<JProperty>().Where(each => names.Contains(each.Name)).ToList())
                property.Value = "?";
            var differing = own.Compare(read, serializer.Deserialize<T>(new(blank.ToString(Formatting.None))));
            // An initializer may give each object another value.
            return differing is [] || !differing.Except(own.Compare(read, serializer.Deserialize<T>(stored))).Any();
        }
        catch (Exception exception) when (!MemoryShortage.Is(exception))
        {
            // The serializer needs the values.
            return false;
        }
    }

    /// <summary>Null if the serializer refuses the state, which a grain may complete before it writes.</summary>
    private BinaryData? TryWrite<T>(T? state)
    {
        try
        {
            return serializer.Serialize(state);
        }
        catch (Exception exception) when (!MemoryShortage.Is(exception))
        {
            return null;
        }
    }
}
