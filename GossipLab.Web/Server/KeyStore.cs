using System.Xml;
using System.Xml.Linq;
using Microsoft.AspNetCore.DataProtection.Repositories;

namespace GossipLab.Web.Server;

/// <summary>
/// The keys that sign cookies, as files in the format of ASP.NET Core. Every page needs a key, so neither a full disk
/// nor a damaged key is an error here. No file is deleted.
/// </summary>
/// <param name="folder">The folder of the files.</param>
/// <param name="logs">Receives what cannot be read or written.</param>
internal sealed partial class KeyStore(DirectoryInfo folder, ILoggerFactory logs) : IXmlRepository
{
    private readonly FileSystemXmlRepository _files = new(folder, logs);
    private readonly ILogger _logger = logs.CreateLogger<KeyStore>();
    private readonly Lock _turn = new();
    private readonly List<(XElement Key, string Name)> _unstored = [];

    /// <summary>Returns the readable keys. Keys that are only in memory are written if that is possible now.</summary>
    public IReadOnlyCollection<XElement> GetAllElements()
    {
        lock (_turn)
        {
            var keys = ListFiles().Select(Read).OfType<XElement>().ToList();
            keys.AddRange(_unstored.Select(unstored => unstored.Key));
            _unstored.RemoveAll(unstored => Write(unstored.Key, unstored.Name) is null);
            return keys;
        }
    }

    /// <summary>Writes a key, or else keeps it in memory.</summary>
    public void StoreElement(XElement element, string friendlyName)
    {
        lock (_turn)
        {
            if (Write(element, friendlyName) is { } reason)
            {
                _unstored.Add((element, friendlyName));
                LogUnstored(_logger, folder.FullName, reason);
            }
        }
    }

    private FileInfo[] ListFiles()
    {
        try
        {
            return folder.GetFiles("*.xml");
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return []; // A new key follows, and writing it creates the folder or reports why that fails.
        }
    }

    // Only keys are skipped. Without another file, such as a revocation, a revoked key would be valid again.
    private XElement? Read(FileInfo file)
    {
        try
        {
            using var stream = file.OpenRead();
            return XElement.Load(stream);
        }
        catch (Exception error) when (error is XmlException or IOException or UnauthorizedAccessException
            && file.Name.StartsWith("key-", StringComparison.Ordinal))
        {
            LogUnreadable(_logger, file.FullName, error.Message);
            return null;
        }
    }

    // Returns why the key was not written, or null.
    private string? Write(XElement key, string name)
    {
        try
        {
            _files.StoreElement(key, name);
            return null;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return error.Message;
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "A key cannot be stored in {Folder} ({Reason}). A restart "
        + "will end all sign-ins, and visitors will get new identities. Free some space, or set another --key-folder")]
    private static partial void LogUnstored(ILogger logger, string folder, string reason);

    [LoggerMessage(Level = LogLevel.Warning, Message = "The key {File} cannot be read ({Reason}). Cookies that it "
        + "signed are refused. Restore the file from a backup and restart, or delete it")]
    private static partial void LogUnreadable(ILogger logger, string file, string reason);
}
