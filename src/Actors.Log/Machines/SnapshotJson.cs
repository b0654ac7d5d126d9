using System.Buffers;
using System.IO.Pipelines;
using System.Reflection;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Actors.Values;

namespace Actors.Log.Machines;

/// <summary>Chooses the JSON in which the snapshot of a machine reads back equal, and reads snapshots.</summary>
internal sealed class SnapshotJson<TState, TResult>(MachineHost host)
{
    private ValueJson<SnapshotBody<TState, TResult>> Json => ValueJson<SnapshotBody<TState, TResult>>.Of(host.Options.Json);

    /// <summary>The options for a snapshot, and for the hash of its state. Each has public fields only if it needs them.</summary>
    /// <exception cref="ArgumentException">The state or a result would not read back equal.</exception>
    public async Task<(JsonSerializerOptions OfBody, JsonSerializerOptions OfHash)> ChooseAsync(
        SnapshotBody<TState, TResult> body,
        CancellationToken cancellationToken
    )
    {
        if (host.IsOwn || FormOf(body) is var form && form == Json.Given)
            return (host.Options.Json, host.Options.Json);
        var hashesFields = await host.Registers.AllowsFieldsAsync(cancellationToken).ConfigureAwait(false);
        return (form.Options, hashesFields ? FormOf(body.State).Options : host.Options.Json);
    }

    /// <summary>Reads a snapshot.</summary>
    /// <param name="packed">The compressed JSON.</param>
    /// <param name="hash">The hash of the state that was written.</param>
    /// <param name="isNullable">Whether the state may be null.</param>
    /// <param name="cancellationToken">Ends the read.</param>
    /// <inheritdoc cref="SnapshotBody{TState, TResult}.UnpackAsync" path="/exception"/>
    public async Task<SnapshotBody<TState, TResult>> UnpackAsync(
        ReadOnlySequence<byte> packed,
        string hash,
        bool isNullable,
        CancellationToken cancellationToken
    )
    {
        var body = await UnpackAsync(host.IsOwn ? host.Options.Json : Json.Widest.Options).ConfigureAwait(false);
        if (host.IsOwn || Json.Widest.IsPlain(typeof(TState)) || await HasHashAsync(body).ConfigureAwait(false))
            return body;
        // Up to 0.9, a snapshot could have properties that no reader sets. Only the hash tells that from a changed class.
        try
        {
            var contracts = Json.Widest.Options.TypeInfoResolver!.WithAddedModifier(SetAllProperties);
            var whole = await UnpackAsync(new(Json.Widest.Options) { TypeInfoResolver = contracts }).ConfigureAwait(false);
            return await HasHashAsync(whole).ConfigureAwait(false) ? whole : body;
        }
        catch (Exception exception) when (TolerantJson.IsUnreadable(exception))
        {
            return body;
        }

        Task<SnapshotBody<TState, TResult>> UnpackAsync(JsonSerializerOptions options) =>
            SnapshotBody<TState, TResult>.UnpackAsync(
                PipeReader.Create(packed).AsStream(),
                host.Options.SnapshotBytesMax,
                isNullable,
                options,
                cancellationToken
            );

        async Task<bool> HasHashAsync(SnapshotBody<TState, TResult> read)
        {
            try
            {
                return await StateHash.OfAsync(read.State, host.Options.Json, cancellationToken).ConfigureAwait(false) == hash;
            }
            catch (Exception exception) when (TolerantJson.IsUnreadable(exception))
            {
                return false;
            }
        }
    }

    private JsonForm FormOf<T>(T value) =>
        ValueJson<T>
            .Of(host.Options.Json)
            .WriteNarrow(
                value,
                static (value, options) =>
                {
                    var json = Blocks.New();
                    using var stream = json.Writer.AsStream();
                    JsonSerializer.Serialize(stream, value, options);
                    return json;
                },
                static (json, options) => JsonSerializer.Deserialize<T>(json.Reader.AsStream(), options)
            )
            .Form;

    private static void SetAllProperties(JsonTypeInfo contract)
    {
        foreach (var member in contract.Properties)
            if (member is { Get: not null, AttributeProvider: PropertyInfo info } && !member.IsRead())
                member.Set =
                    info.SetMethod is not null ? info.SetValue
                    : ClassFields.FieldOf(info) is { } field ? field.SetValue
                    : null;
    }
}
