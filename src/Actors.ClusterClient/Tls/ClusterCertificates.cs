using System.Collections.Concurrent;
using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using Actors.Runtime;
using Microsoft.Extensions.Logging;

namespace Actors.ClusterClient.Tls;

/// <summary>Shows the certificate of this process and judges those of others. Reads the files again when they change.</summary>
internal sealed partial class ClusterCertificates : IDisposable
{
    /// <summary>How often the files are looked at.</summary>
    public static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan WarnsAgainAfter = TimeSpan.FromDays(1);

    private readonly TimeProvider _time;
    private readonly ClusterTlsOptions _options;
    private readonly string _cluster;
    private readonly ILogger _logger;
    private readonly LogThrottle _refused;

    /// <summary>Certificates between those of others and an authority, by their hash. A connection shows them only once, and only an
    /// authority that is trusted makes them.</summary>
    private readonly ConcurrentDictionary<string, X509Certificate2> _between = new();
    private readonly ITimer _timer;
    private readonly Func<X509Certificate2, X509Certificate2> _import;
    private volatile CertificateFiles _files;
    private volatile ShownCertificate _shown;

    /// <summary>The one before the last change, which a handshake may still use.</summary>
    private ShownCertificate? _former;
    private volatile string? _problem;
    private (IReadOnlyList<CertificateEnd> Ends, long At) _warned = ([], 0);
    private event Action? Changed;

    /// <param name="options">Where the files are.</param>
    /// <param name="cluster">The id of the cluster.</param>
    /// <param name="logger">Told of changed files, certificates that end, and refused callers.</param>
    /// <param name="import">Replaces <see cref="ShownCertificate.Import"/> in tests.</param>
    /// <exception cref="InvalidDataException">The files cannot be used; the message says why.</exception>
    public ClusterCertificates(
        ClusterTlsOptions options,
        string cluster,
        ILogger<ClusterCertificates> logger,
        TimeProvider time,
        Func<X509Certificate2, X509Certificate2>? import = null
    )
    {
        (_options, _cluster, _logger, _refused) = (options, cluster, new SafeLogger(logger), new LogThrottle(time));
        (_files, _time, _import) = (new CertificateFiles(options, cluster), time, import ?? ShownCertificate.Import);
        _shown = _files.Show(_import);
        WarnOfEnds();
        _timer = Detached.Timer(time, ReadAgain, Interval, Timeout.InfiniteTimeSpan);
    }

    /// <summary>The certificate of this process.</summary>
    public X509Certificate2 Own => _shown.Certificate;

    /// <summary>What this process shows: its certificate, and those between it and an authority.</summary>
    public SslStreamCertificateContext Shown => _shown.Context;

    /// <summary>Whom it names.</summary>
    public CertifiedName Self => _files.Self;

    /// <summary>The certificates in its files that end soon, or have expired.</summary>
    public IReadOnlyList<CertificateEnd> Ends => _files.EndsAt(_time.GetUtcNow());

    /// <summary>Why others refuse this process at this time; null if its certificate and those above it are valid.</summary>
    public string? TimeProblem => Ends.Count == 0 ? null : _files.TimeProblemOf(_files.Own);

    /// <summary>Why the files that are there now cannot be used; null if they count.</summary>
    public string? FilesProblem => _problem;

    /// <summary>Why the last certificate of another process was refused; null if none was.</summary>
    public string? LastRefusal { get; private set; }

    /// <summary>Whom a certificate names; null, which the log tells, if it may not connect.</summary>
    /// <param name="certificate">What the other process shows.</param>
    /// <param name="any">The roles of which it needs one.</param>
    /// <param name="where">The connection, for the log.</param>
    /// <param name="chain">The chain of the handshake, which has the other certificates that were shown; null after it.</param>
    public CertifiedName? Identify(X509Certificate? certificate, IReadOnlyList<ClusterRole> any, string where, X509Chain? chain = null)
    {
        var problem = "the peer presented no certificate.";
        if (certificate is not null)
        {
            var shown = certificate as X509Certificate2 ?? X509CertificateLoader.LoadCertificate(certificate.GetRawCertData());
            X509Certificate2Collection others = [.. _between.Values, .. chain?.ChainPolicy.ExtraStore ?? []];
            var name = _files.Identify(shown, others, out problem, out var between);
            foreach (var other in between.Where(other => !_between.ContainsKey(other.Thumbprint)))
                _between[other.Thumbprint] = X509CertificateLoader.LoadCertificate(other.RawData);
            var lacking = name?.ProblemAs(any);
            if (name is not null && lacking is null)
                return name;
            problem = $"'{shown.Subject}' of '{shown.Issuer}': {lacking ?? problem}";
        }
        LastRefusal = $"{where} refuses a certificate: {problem}";
        // A caller can write anything into a certificate.
        if (_refused.IsDue(where))
            LogRefused(LastRefusal);
        return null;
    }

    /// <summary>For a connection to a node; <see cref="NodeHandler"/> is for many over HTTP.</summary>
    /// <param name="byName">Whether the header <c>Host</c> of each request is the name of the node that is meant.</param>
    public SslClientAuthenticationOptions ForHttp(bool byName) =>
        new()
        {
            ClientCertificateContext = Shown,
            RemoteCertificateValidationCallback = (stream, certificate, chain, _) =>
                Identify(certificate, [ClusterRole.Node], "A call over HTTP", chain) is { } node
                    ? !byName || node.Name == ((SslStream)stream).TargetHostName
                // To return false would leave the caller without the cause.
                : certificate is X509Certificate2 shown && _files.TimeProblemOf(shown, chain?.ChainPolicy.ExtraStore) is { } problem
                    ? throw new InvalidCredentialException(problem)
                : false,
        };

    /// <summary>Has a server show the certificate of this process with those between it and an authority. A selector can show only the
    /// first.</summary>
    public void ShowTo(SslServerAuthenticationOptions server) =>
        (server.ServerCertificateSelectionCallback, server.ServerCertificateContext) = (null, Shown);

    /// <summary>Ends a connection when new files refuse its certificate, until the result is disposed of.</summary>
    /// <param name="end">Ends it.</param>
    /// <param name="shown">What the other side has shown; null if nothing was demanded.</param>
    /// <param name="any">The roles of which it needs one.</param>
    /// <param name="where">The connection, for the log.</param>
    public IDisposable Watch(Action end, Func<X509Certificate?> shown, IReadOnlyList<ClusterRole> any, string where)
    {
        Changed += Check;
        return new Ending(() => Changed -= Check);

        void Check()
        {
            try
            {
                if (shown() is { } certificate && Identify(certificate, any, where) is null)
                    end();
            }
            catch (Exception)
            {
                // It has ended meanwhile, or the application's own RoleOf has failed. The other connections are checked all the same.
            }
        }
    }

    public void Dispose()
    {
        _timer.Dispose();
        _former?.Dispose();
        _shown.Dispose();
    }

    /// <summary>If the files are wrong, the old ones count: an operator may be in the middle of changing them.</summary>
    internal void ReadAgain()
    {
        try
        {
            // Files that were right become wrong by time alone, and are no new ones then.
            var files = _files.HaveChanged() ? new CertificateFiles(_options, _cluster) : _files;
            if (files.Self != _files.Self)
                throw new InvalidDataException($"The certificate belongs to {files.Self}, and this process is {_files.Self}.");
            var shown = files == _files ? _shown : files.Show(_import);
            _problem = null;
            if (files == _files)
                return;
            _former?.Dispose();
            (_former, _shown, _files) = (_shown, shown, files);
            LogChanged(files.Self, files.Own.NotAfter.ToUniversalTime());
            Changed?.Invoke();
        }
        // Also what the application's own RoleOf throws: an exception of a timer would end the process.
        catch (Exception exception)
        {
            if (_problem != exception.Message)
                LogKept(_problem = exception.Message);
        }
        finally
        {
            WarnOfEnds();
            _timer.Change(Interval, Timeout.InfiniteTimeSpan);
        }
    }

    /// <summary>Once a day, and when one begins to end or expires.</summary>
    private void WarnOfEnds()
    {
        var ends = Ends;
        if (ends.SequenceEqual(_warned.Ends) && _time.GetElapsedTime(_warned.At) < WarnsAgainAfter)
            return;
        _warned = (ends, _time.GetTimestamp());
        foreach (var end in ends)
            LogEnd(end);
    }

    private sealed class Ending(Action end) : IDisposable
    {
        public void Dispose() => end();
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Refusal}")]
    private partial void LogRefused(string refusal);

    [LoggerMessage(Level = LogLevel.Warning, Message = "{End}")]
    private partial void LogEnd(CertificateEnd end);

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "Reloaded the TLS certificates. The certificate of {Self} is valid until {NotAfter:u}."
    )]
    private partial void LogChanged(CertifiedName self, DateTime notAfter);

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "The previous TLS certificates stay in use, because the new files cannot be used: {Problem}"
    )]
    private partial void LogKept(string problem);
}
