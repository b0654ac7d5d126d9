using System.Buffers;
using System.Net;
using System.Net.Sockets;
using System.Threading.Channels;
using Microsoft.AspNetCore.Connections;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Configuration;

namespace Actors.ClusterClient.Orleans10;

/// <summary>Lets another node test the silo port and the gateway: a connection that begins with this silo's random token gets the token
/// back. A bare TCP handshake would also succeed at a proxy, or at another silo.</summary>
/// <remarks>It wraps Orleans' listeners, because Orleans logs two lines for each connection that reaches its middleware.</remarks>
internal sealed class PortEcho
{
    private readonly Guid _token = Guid.NewGuid();
    private volatile bool _listens;

    /// <summary>Null before the ports listen, and if the application has replaced Orleans' sockets.</summary>
    public Guid? Token => _listens ? _token : null;

    public static void Add(IServiceCollection services)
    {
        services.AddSingleton<PortEcho>();
        for (var i = 0; i < services.Count; i++)
            if (
                services[i] is { IsKeyedService: true, KeyedImplementationFactory: { } make } service
                && service.ServiceType == typeof(IConnectionListenerFactory)
            )
                services[i] = ServiceDescriptor.KeyedSingleton(service.ServiceKey, (silo, key) =>
                    silo.GetRequiredService<PortEcho>().Wrap((IConnectionListenerFactory)make(silo, key))
                );
    }

    /// <summary>Returns if the silo with that token listens at the endpoint; throws otherwise.</summary>
    public static async Task CallAsync(IPEndPoint endpoint, Guid token, CancellationToken cancellationToken)
    {
        using var socket = new Socket(endpoint.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        await socket.ConnectAsync(endpoint, cancellationToken).ConfigureAwait(false);
        using var stream = new NetworkStream(socket);
        var bytes = token.ToByteArray();
        await stream.WriteAsync(bytes, cancellationToken).ConfigureAwait(false);
        await stream.ReadExactlyAsync(bytes, cancellationToken).ConfigureAwait(false);
        if (new Guid(bytes) != token)
            throw new IOException("Another process listens there.");
    }

    private IConnectionListenerFactory Wrap(IConnectionListenerFactory inner) =>
        inner.GetType().Assembly == typeof(ConnectionOptions).Assembly ? new Factory(inner, this) : inner;

    private sealed class Factory(IConnectionListenerFactory inner, PortEcho echo) : IConnectionListenerFactory
    {
        public async ValueTask<IConnectionListener> BindAsync(EndPoint endpoint, CancellationToken cancellationToken = default)
        {
            var listener = await inner.BindAsync(endpoint, cancellationToken).ConfigureAwait(false);
            echo._listens = true;
            return new Listener(listener, echo._token.ToByteArray());
        }
    }

    private sealed class Listener(IConnectionListener inner, byte[] token) : IConnectionListener
    {
        /// <summary>Connections that wait here do not count towards the port's limit, so newer ones push them on to Orleans.</summary>
        private const int WaitingMax = 8;

        private static readonly TimeSpan WaitMax = TimeSpan.FromSeconds(10);

        private readonly Channel<ConnectionContext> _forOrleans = Channel.CreateBounded<ConnectionContext>(1);
        private Task? _accepting;

        public EndPoint EndPoint => inner.EndPoint;

        public async ValueTask<ConnectionContext?> AcceptAsync(CancellationToken cancellationToken = default)
        {
            _accepting ??= AcceptAllAsync();
            if (await _forOrleans.Reader.WaitToReadAsync(cancellationToken).ConfigureAwait(false))
                return await _forOrleans.Reader.ReadAsync(cancellationToken).ConfigureAwait(false);
            await _accepting.ConfigureAwait(false);
            return null;
        }

        public ValueTask UnbindAsync(CancellationToken cancellationToken = default) => inner.UnbindAsync(cancellationToken);

        public ValueTask DisposeAsync() => inner.DisposeAsync();

        private async Task AcceptAllAsync()
        {
            var waiting = new Queue<(Task Sorted, CancellationTokenSource Late)>();
            try
            {
                while (await inner.AcceptAsync().ConfigureAwait(false) is { } connection)
                {
                    var late = new CancellationTokenSource(WaitMax);
                    waiting.Enqueue((SortAsync(connection, late.Token), late));
                    await KeepAsync(WaitingMax).ConfigureAwait(false);
                }
                await KeepAsync(0).ConfigureAwait(false);
            }
            finally
            {
                _forOrleans.Writer.Complete();
            }

            async Task KeepAsync(int count)
            {
                while (waiting.Count > count)
                {
                    var (sorted, late) = waiting.Dequeue();
                    late.Cancel();
                    await sorted.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                    late.Dispose();
                }
            }
        }

        private async Task SortAsync(ConnectionContext connection, CancellationToken late)
        {
            var (input, isProbe) = (connection.Transport.Input, false);
            try
            {
                var first = (await input.ReadAsync(late).ConfigureAwait(false)).Buffer;
                isProbe = first.Length == token.Length && first.ToArray().SequenceEqual(token);
                input.AdvanceTo(isProbe ? first.End : first.Start);
                if (isProbe)
                {
                    await connection.Transport.Output.WriteAsync(token, late).ConfigureAwait(false);
                    // The caller closes first. Orleans' sockets close with a reset, which may discard the answer.
                    await input.ReadAsync(late).ConfigureAwait(false);
                }
            }
            catch (Exception)
            {
                // Orleans deals with a caller that is silent or gone.
            }
            if (isProbe)
                await connection.DisposeAsync().ConfigureAwait(false);
            else
                await _forOrleans.Writer.WriteAsync(connection, CancellationToken.None).ConfigureAwait(false);
        }
    }
}
