using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace GossipLab.Operations.RealClusters.Programs.Redis;

/// <summary>
/// How to sign in at the nodes of a Redis Cluster. It is a class, because the text of a record would contain the
/// secrets, which stay in memory.
/// </summary>
/// <param name="user">The name of the user; empty for the default user.</param>
/// <param name="password">The password; empty if there is none.</param>
internal sealed class RedisAccess(string user = "", string password = "")
{
    private X509Certificate2Collection _authorities = [];
    private X509Certificate2? _client;

    /// <summary>The name of the user; empty for the default user.</summary>
    public string User => user;

    /// <summary>The password; empty if there is none.</summary>
    public string Password => password;

    /// <summary>Whether the nodes accept only encrypted connections.</summary>
    public bool UsesTls { get; private init; }

    /// <summary>Returns the access over TLS.</summary>
    /// <param name="certificates">
    /// In PEM format: certificates of the authorities that signed those of the nodes, unless this machine trusts them;
    /// and a client certificate with its private key, if the nodes want one.
    /// </param>
    /// <exception cref="FormatException">The text contains no valid certificate.</exception>
    public RedisAccess OverTls(string certificates)
    {
        var access = new RedisAccess(user, password) { UsesTls = true };
        try
        {
            var all = new X509Certificate2Collection();
            all.ImportFromPem(certificates);
            if (certificates.Contains("PRIVATE KEY", StringComparison.Ordinal))
            {
                access._client = FindClient(all, certificates);
                all.Remove(all.First(one => one.Thumbprint == access._client.Thumbprint));
            }

            access._authorities = all;
            return certificates.Trim().Length == 0 || all.Count > 0 || access._client is not null ? access
                : throw new FormatException("Certificates: must be in PEM format, with \"BEGIN CERTIFICATE\".");
        }
        catch (Exception invalid) when (invalid is CryptographicException or ArgumentException)
        {
            throw new FormatException("Certificates: must be valid and in PEM format; the key must fit one of them.");
        }
    }

    /// <summary>Encrypts a connection.</summary>
    /// <exception cref="AuthenticationException">
    /// The other side is not trusted. An inner exception gives any other reason.
    /// </exception>
    public async Task<Stream> EncryptAsync(Stream stream, CancellationToken cancel)
    {
        var secure = new SslStream(stream);
        var isOutdated = false;
        var isRejected = false;
        try
        {
            await secure.AuthenticateAsClientAsync(new SslClientAuthenticationOptions
            {
                TargetHost = "",
                LocalCertificateSelectionCallback = _client is null ? null : (_, _, _, _, _) => _client,
                RemoteCertificateValidationCallback = (_, certificate, chain, errors) =>
                {
                    isOutdated = chain?.ChainStatus.Any(one => one.Status == X509ChainStatusFlags.NotTimeValid) == true;
                    isRejected = !IsTrusted(certificate, errors);
                    return !isRejected;
                },
            }, cancel);
            return secure;
        }
        catch (AuthenticationException) when (isOutdated)
        {
            await secure.DisposeAsync();
            var reason = new CryptographicException("its certificate has expired, or is not valid yet");
            throw new AuthenticationException(reason.Message, reason);
        }
        catch (AuthenticationException) when (isRejected)
        {
            await secure.DisposeAsync();
            throw new AuthenticationException("the certificate is not trusted");
        }
        catch
        {
            await secure.DisposeAsync();
            throw;
        }
    }

    private static X509Certificate2 FindClient(X509Certificate2Collection all, string pem)
    {
        foreach (var certificate in all)
        {
            try
            {
                using var plain = X509Certificate2.CreateFromPem(certificate.ExportCertificatePem(), pem);
                return X509CertificateLoader.LoadPkcs12(plain.Export(X509ContentType.Pkcs12), null);
            }
            catch (Exception other) when (other is CryptographicException or ArgumentException)
            {
                // The key belongs to another certificate. The exception depends on the kind of key.
            }
        }

        throw new CryptographicException();
    }

    // The nodes of a cluster are addressed by IP address, which certificates rarely contain; redis-cli does not compare
    // names either.
    private bool IsTrusted(X509Certificate? certificate, SslPolicyErrors errors)
    {
        if (certificate is null)
        {
            return false;
        }

        if (_authorities.Count == 0 && errors is SslPolicyErrors.None or SslPolicyErrors.RemoteCertificateNameMismatch)
        {
            return true;
        }

        using var chain = new X509Chain();
        chain.ChainPolicy.TrustMode = X509ChainTrustMode.CustomRootTrust;
        chain.ChainPolicy.RevocationMode = X509RevocationMode.NoCheck;
        chain.ChainPolicy.CustomTrustStore.AddRange(_authorities);
        if (_client is not null)
        {
            // Small clusters have one self-signed certificate for nodes and clients. No other one counts as a root.
            chain.ChainPolicy.CustomTrustStore.Add(_client);
        }

        using var copy = X509CertificateLoader.LoadCertificate(certificate.Export(X509ContentType.Cert));
        return chain.Build(copy);
    }
}
