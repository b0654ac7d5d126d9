using System.Runtime.CompilerServices;
using System.Text.Json;

namespace Actors.Values;

/// <summary>Values of one type as JSON, readable over HTTP and by the next version of the application. A value reads back equal, or is
/// refused.</summary>
internal sealed class ValueJson<T>
{
    private static readonly ConditionalWeakTable<JsonSerializerOptions, ValueJson<T>> Known = [];

    private readonly JsonForm[] _fieldsFirst,
        _fieldsLast;

    private ValueJson(JsonSerializerOptions given)
    {
        (Given, var withFields) = JsonForm.Of(given);
        // A field may have the name of a property, or a type that has no JSON.
        _fieldsFirst = withFields.Options.ContractOf(typeof(T)) is not null ? [withFields, Given] : [Given];
        _fieldsLast = [.. Enumerable.Reverse(_fieldsFirst)];
    }

    /// <summary>The form of the application's options.</summary>
    public JsonForm Given { get; }

    /// <summary>The form that reads what either form has written.</summary>
    public JsonForm Widest => _fieldsFirst[0];

    /// <param name="options">Null for camelCase.</param>
    public static ValueJson<T> Of(JsonSerializerOptions? options) =>
        Known.GetValue(options ?? ReflectedJson.Web, static given => new(given));

    /// <summary>Writes a value with its public fields.</summary>
    /// <exception cref="ArgumentException">The value would not read back equal, or has text with an unpaired surrogate.</exception>
    public byte[] Write(T value) => Write(value, _fieldsFirst, ToBytes, FromBytes).Json;

    /// <summary>Writes a value in the <see cref="Given"/> form, and with its public fields only if it needs them.</summary>
    /// <inheritdoc cref="Write(T)" path="/exception"/>
    public (byte[] Json, JsonForm Form) WriteNarrow(T value) => WriteNarrow(value, ToBytes, FromBytes);

    /// <inheritdoc cref="WriteNarrow(T)"/>
    public (TJson Json, JsonForm Form) WriteNarrow<TJson>(
        T value,
        Func<T, JsonSerializerOptions, TJson> write,
        Func<TJson, JsonSerializerOptions, T?> read
    ) => Write(value, _fieldsLast, write, read);

    /// <exception cref="JsonException">The bytes are no <typeparamref name="T"/>.</exception>
    public T Read(ReadOnlySpan<byte> json) => JsonSerializer.Deserialize<T>(json, Widest.Options)!;

    private static byte[] ToBytes(T value, JsonSerializerOptions options) => JsonSerializer.SerializeToUtf8Bytes(value, options);

    private static T? FromBytes(byte[] json, JsonSerializerOptions options) => JsonSerializer.Deserialize<T>(json, options);

    /// <summary>Takes the first form that keeps the value.</summary>
    private (TJson Json, JsonForm Form) Write<TJson>(
        T value,
        JsonForm[] forms,
        Func<T, JsonSerializerOptions, TJson> write,
        Func<TJson, JsonSerializerOptions, T?> read
    )
    {
        (string? Text, Exception? Cause) loss = default;
        foreach (var form in forms)
        {
            var isWritten = false;
            try
            {
                var (json, needsCheck) = form.Write(value, write);
                isWritten = true;
                if (
                    !needsCheck
                    || new ValueDifference(form.Options).Find(typeof(T), value, read(json, Widest.Options)) is not { } difference
                )
                    return (json, form);
                if (form == Widest || loss.Text is null)
                    loss = ($"{difference}", null);
            }
            catch (Exception exception) when ((isWritten || form != Given) && exception.GetBaseException() is not OutOfMemoryException)
            {
                if (form == Widest || loss.Text is null)
                    loss = ($"Its JSON cannot be {(isWritten ? "read" : "written")}: {exception.Message}", exception);
            }
        }
        throw new ArgumentException($"A value of {typeof(T)} would not read back equal, so it was not stored. {loss.Text}", loss.Cause);
    }
}
