using System.Runtime.CompilerServices;
using System.Text.Json;
using Actors.Infrastructure;
using Actors.Protocol.Register;

namespace Actors;

/// <summary>From bytes to values.</summary>
public static class RegistersExtensions
{
    /// <summary>The write-once variable of a key. Cheap: keep it or make it again.</summary>
    /// <param name="registers">The cluster.</param>
    /// <param name="key">1 to 512 bytes of UTF-8. The type of the value is not part of the name.</param>
    /// <param name="json">How values are written: JSON, <c>application/json</c>. Default: camelCase, as over HTTP.</param>
    public static IWriteOnce<T> WriteOnce<T>(this IRegisters registers, string key, JsonSerializerOptions? json = null) =>
        new WriteOnceRegister<T>(registers, new RegisterKey(key), json);

    /// <summary>
    /// Lists the decided registers whose keys begin with a prefix, and holds one page of them in memory: see
    /// <see cref="IRegisters.ListPageAsync"/>.
    /// <code>
    /// await foreach (var (key, winner) in registers.ListAsync("orders/"))
    ///     Console.WriteLine($"{key}: {winner.Value.Bytes.Length} bytes");
    /// </code>
    /// </summary>
    /// <param name="registers">The cluster.</param>
    /// <param name="prefix">What the keys begin with; empty for all.</param>
    /// <param name="cancellationToken">Ends the list.</param>
    /// <inheritdoc cref="IRegisters.ListPageAsync" path="/exception"/>
    public static async IAsyncEnumerable<DecidedRegister> ListAsync(
        this IRegisters registers,
        string prefix,
        [EnumeratorCancellation] CancellationToken cancellationToken = default
    )
    {
        string? after = null;
        do
        {
            var page = await registers.ListPageAsync(prefix, after, Paging.LimitMax, cancellationToken).ConfigureAwait(false);
            foreach (var register in page.Registers)
                yield return register;
            after = page.Next;
        } while (after is not null);
    }
}
