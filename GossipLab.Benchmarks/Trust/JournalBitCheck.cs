using System.Globalization;
using GossipLab.Core.Hosting;
using GossipLab.Node.Storage;

namespace GossipLab.Benchmarks.Trust;

/// <summary>Flips every bit of a journal, one at a time, and reads the damaged file as a starting node does.</summary>
internal sealed class JournalBitCheck : ITrustCheck
{
    public string Name => "A flipped bit in a journal is reported and loses no newest value";

    public async Task<TrustResult> RunAsync(TrustScale scale)
    {
        var folder = Directory.CreateTempSubdirectory("gossiplab-journal").FullName;
        try
        {
            var newest = Write(folder, scale.Of(full: 100, quick: 5), new Random(scale.Seed));
            var file = Path.Combine(folder, "state.log");
            var whole = await File.ReadAllBytesAsync(file);
            var silent = 0;
            var lost = 0;
            for (var bit = 0; bit < 8 * whole.Length; bit++)
            {
                byte[] damaged = [.. whole];
                damaged[bit / 8] ^= (byte)(1 << bit % 8);
                await File.WriteAllBytesAsync(file, damaged);
                using var journal = new NodeJournal(folder);
                var found = journal.Load();
                if (found.Damage is null)
                {
                    silent++;
                }

                if (found.State != newest || found.LostStates != 0)
                {
                    lost++;
                }
            }

            return new TrustResult(silent == 0 && lost == 0, string.Create(CultureInfo.InvariantCulture,
                $"{8 * whole.Length:N0} bits flipped, {silent} without a report, {lost} newest values lost"));
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    private static PersistedState Write(string folder, int lines, Random random)
    {
        using var journal = new NodeJournal(folder);
        journal.Load();
        var state = new PersistedState(42, 0, null, 1);
        for (var generation = 1; generation <= lines; generation++)
        {
            state = new PersistedState(random.NextInt64(), generation, $"n{random.Next(100)}", 1);
            journal.Save(state);
        }

        return state;
    }
}
