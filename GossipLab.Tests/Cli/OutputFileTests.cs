using GossipLab.Cli;

namespace GossipLab.Tests.Cli;

public sealed class OutputFileTests : IDisposable
{
    private readonly string _path = Path.GetTempFileName();

    public OutputFileTests() => File.WriteAllText(_path, "old text");

    public void Dispose() => File.Delete(_path);

    [Theory]
    [InlineData("")]
    [InlineData("short")]
    [InlineData("a much longer text")]
    public void A_text_replaces_the_whole_file(string text)
    {
        OutputFile.Write(_path, text);

        Assert.Equal(text, File.ReadAllText(_path));
    }

    [Fact]
    public void A_text_that_does_not_fit_leaves_the_file_as_it_was()
    {
        using (var file = new LimitedFile(_path, maxLength: 12))
        {
            var error = Assert.Throws<IOException>(() => OutputFile.Overwrite(file, "a much longer text"u8));
            Assert.Contains("Free some space", error.Message, StringComparison.Ordinal);
        }

        Assert.Equal("old text", File.ReadAllText(_path));
    }

    /// <summary>Writes what fits and then fails, as a full disk does.</summary>
    private sealed class LimitedFile(string path, int maxLength)
        : FileStream(path, FileMode.Open, FileAccess.Write, FileShare.None, bufferSize: 0)
    {
        public override void Write(ReadOnlySpan<byte> buffer)
        {
            var fitting = Math.Min(buffer.Length, maxLength - (int)Position);
            base.Write(buffer[..fitting]);
            if (fitting < buffer.Length)
            {
                throw new IOException("No space left on device");
            }
        }
    }
}
