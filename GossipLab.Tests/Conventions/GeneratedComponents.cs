using System.IO.Compression;
using System.Reflection.Metadata;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace GossipLab.Tests.Conventions;

/// <summary>
/// The C# that the compiler generated from .razor files. It embeds that code in the symbols of the assembly, with
/// <c>#line</c> directives that lead back to the markup.
/// </summary>
internal static class GeneratedComponents
{
    // From the specification of portable PDB files.
    private static readonly Guid EmbeddedSource = new("0E8A571B-6926-466E-B4AD-8AB04611F5FE");

    public static List<SyntaxNode> Read(string symbolFile)
    {
        using var provider = MetadataReaderProvider.FromPortablePdbStream(File.OpenRead(symbolFile));
        var symbols = provider.GetMetadataReader();
        var components = from handle in symbols.Documents
                         where symbols.GetString(symbols.GetDocument(handle).Name).EndsWith("_razor.g.cs")
                         from entry in symbols.GetCustomDebugInformation(handle)
                         let information = symbols.GetCustomDebugInformation(entry)
                         where symbols.GetGuid(information.Kind) == EmbeddedSource
                         let text = Decode(symbols.GetBlobBytes(information.Value))
                         select CSharpSyntaxTree.ParseText(text, new(LanguageVersion.Latest)).GetRoot();
        return [.. components];
    }

    // The first four bytes are the length after decompression, or 0 if the text is not compressed.
    private static string Decode(byte[] blob)
    {
        Stream content = new MemoryStream(blob, sizeof(int), blob.Length - sizeof(int));
        if (BitConverter.ToInt32(blob) != 0)
        {
            content = new DeflateStream(content, CompressionMode.Decompress);
        }

        using var reader = new StreamReader(content);
        return reader.ReadToEnd();
    }
}
