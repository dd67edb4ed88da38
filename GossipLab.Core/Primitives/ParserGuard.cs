namespace GossipLab.Core.Primitives;

/// <summary>
/// Runs a parser of external text or bytes. Libraries document one exception type for malformed input but throw other
/// types too. Every exception is therefore treated as an error of the input, so that a malformed file cannot stop the
/// program.
/// </summary>
public static class ParserGuard
{
    /// <summary>Start of the error message for an exception that the parser is not known to throw.</summary>
    public const string Unexpected = "cannot be read: ";

    /// <summary>Runs a parser and returns its error.</summary>
    /// <param name="parse">The parser. It must publish its result only when it has finished.</param>
    /// <returns>
    /// The first line of the exception's message, after <see cref="Unexpected"/>; null if the parser succeeded.
    /// </returns>
    /// <exception cref="OperationCanceledException">The parser was canceled.</exception>
    public static string? FindError(Action parse)
    {
        ArgumentNullException.ThrowIfNull(parse);
        try
        {
            parse();
            return null;
        }
#pragma warning disable CA1031 // The types that a library throws for malformed input are not part of its contract.
        catch (Exception exception) when (exception is not OperationCanceledException)
#pragma warning restore CA1031
        {
            return Unexpected + exception.Message.Split('\n')[0].TrimEnd('\r');
        }
    }
}
