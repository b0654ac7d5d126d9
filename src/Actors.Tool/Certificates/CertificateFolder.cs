using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Actors.Tool;

/// <summary>Certificates and their keys as PEM files, which only their owner reads.</summary>
/// <param name="path">The directory.</param>
/// <param name="init">The command that makes an authority.</param>
internal sealed class CertificateFolder(string path, string init)
{
    private const string Authority = "ca";

    /// <summary>The certificate of the authority, for every process.</summary>
    public string AuthorityFile => CertificateOf(Authority);

    /// <summary>The file with a certificate.</summary>
    public string CertificateOf(string name) => Path.Combine(path, $"{name}.pem");

    /// <summary>The file with its private key.</summary>
    public string KeyOf(string name) => Path.Combine(path, $"{name}.key");

    /// <exception cref="UsageException">There is none, or it cannot be read.</exception>
    public CertificateAuthority ReadAuthority()
    {
        try
        {
            return new CertificateAuthority(X509Certificate2.CreateFromPemFile(AuthorityFile, KeyOf(Authority)));
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or CryptographicException)
        {
            throw new UsageException(
                $"There is no authority in '{path}' ({exception.Message}). '{init}' makes one; " + "--directory names another directory."
            );
        }
    }

    /// <inheritdoc cref="Write(string, X509Certificate2)"/>
    public void Write(CertificateAuthority authority) => Write(Authority, authority.Certificate);

    /// <summary>Writes a certificate and its key. Never over other files: they may be in use.</summary>
    /// <exception cref="UsageException">There are such files, or the directory cannot be written.</exception>
    public void Write(string name, X509Certificate2 certificate)
    {
        using var key = certificate.GetECDsaPrivateKey()!;
        try
        {
            CreateDirectory();
            if (Path.Exists(CertificateOf(name)))
                throw new IOException($"'{CertificateOf(name)}' exists.");
            Write(KeyOf(name), key.ExportPkcs8PrivateKeyPem(), UnixFileMode.UserRead | UnixFileMode.UserWrite);
            Write(
                CertificateOf(name),
                certificate.ExportCertificatePem(),
                UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.GroupRead | UnixFileMode.OtherRead
            );
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw new UsageException($"{exception.Message} Nothing is overwritten: move the old files away, or give another --directory.");
        }
    }

    private void CreateDirectory()
    {
        if (OperatingSystem.IsWindows())
            Directory.CreateDirectory(path);
        else
            Directory.CreateDirectory(path, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
    }

    private static void Write(string file, string pem, UnixFileMode mode)
    {
        var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows())
            options.UnixCreateMode = mode;
        using var writer = new StreamWriter(file, options);
        writer.WriteLine(pem);
    }
}
