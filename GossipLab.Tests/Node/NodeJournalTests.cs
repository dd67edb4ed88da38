using GossipLab.Core.Hosting;
using GossipLab.Node.Storage;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Node;

/// <summary>Stored states survive a crash. The newest intact line is used, and damage is always reported.</summary>
public sealed class NodeJournalTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("gossiplab-test").FullName;

    // Written by release 1.0.
    private static string Released => Repository.Read("GossipLab.Tests", "Assets", "release-1", "state.log");

    private string File => Path.Combine(_folder, "state.log");

    private string Copy => Path.Combine(_folder, "state.newest");

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void The_last_stored_state_is_read_again()
    {
        Keep(new PersistedState(7, 1, "n1", 1), new PersistedState(long.MinValue, long.MaxValue, null, uint.MaxValue));

        Assert.Equal(
            new StoreLoadResult(new PersistedState(long.MinValue, long.MaxValue, null, uint.MaxValue)), Read());
    }

    [Fact]
    public void A_journal_of_release_1_is_read()
    {
        System.IO.File.WriteAllText(File, Released);

        Assert.Equal(new StoreLoadResult(new PersistedState(8, 1_000_000, "n2", 4_000_000_000)), Read());
    }

    [Fact]
    public void Release_1_reads_what_is_written_now()
    {
        Keep(new PersistedState(42, 0, null, 1), new PersistedState(7, 1, "n1", 1),
            new PersistedState(long.MinValue, 2, "node-3.example", 1),
            new PersistedState(8, 1_000_000, "n2", 4_000_000_000));

        Assert.Equal(Released, System.IO.File.ReadAllText(File));
    }

    [Fact]
    public void A_line_that_a_crash_truncated_is_ignored()
    {
        Keep(new PersistedState(7, 1, "n1", 1));
        var copyAtCrash = System.IO.File.ReadAllBytes(Copy);
        Keep(new PersistedState(8, 2, "n1", 1));
        System.IO.File.WriteAllBytes(Copy, copyAtCrash);
        var whole = System.IO.File.ReadAllBytes(File);
        var last = Array.LastIndexOf(whole, (byte)'\n', whole.Length - 2) + 1;
        for (var length = last; length < whole.Length; length++)
        {
            System.IO.File.WriteAllBytes(File, whole[..length]);

            Assert.Equal(new StoreLoadResult(new PersistedState(7, 1, "n1", 1)), Read());
        }
    }

    [Fact]
    public void A_journal_that_is_cut_at_any_byte_is_reported_and_loses_no_state()
    {
        PersistedState newest = new(9, 2, "n2", 1);
        Keep(new PersistedState(7, 1, "n1", 1), new PersistedState(8, 2, "n1", 1), newest);
        var whole = System.IO.File.ReadAllBytes(File);
        for (var length = 0; length < whole.Length; length++)
        {
            foreach (var zeros in (int[])[0, whole.Length - length])
            {
                System.IO.File.WriteAllBytes(File, [.. whole[..length], .. new byte[zeros]]);

                var found = Read();

                Assert.Equal((newest, 0), (found.State, found.LostStates));
                Assert.Contains("generation 2 was restored from state.newest", found.Damage);
            }
        }
    }

    [Fact]
    public void A_deleted_journal_is_reported_once_and_loses_no_state()
    {
        Keep(new PersistedState(7, 1, "n1", 1));
        System.IO.File.Delete(File);

        var found = Read();
        Keep(found.State!); // The assertion below shows if it is null.

        Assert.Contains("it has no complete line", found.Damage);
        Assert.Equal(new StoreLoadResult(new PersistedState(7, 1, "n1", 1)), Read());
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void An_emptied_journal_without_a_copy_has_lost_states(bool isCopyEmptied)
    {
        Keep(new PersistedState(7, 1, "n1", 1));
        System.IO.File.WriteAllText(File, "");
        System.IO.File.Delete(Copy);
        if (isCopyEmptied)
        {
            System.IO.File.WriteAllText(Copy, "");
        }

        Assert.Equal(new StoreLoadResult(null, $"{File} is damaged: it is empty", 1), Read());
    }

    [Fact]
    public void A_node_that_ended_before_its_first_state_finds_no_damage()
    {
        Read();

        Assert.Equal(new StoreLoadResult(null), Read());
    }

    [Theory]
    [InlineData(30, true, 0)]
    [InlineData(4096, true, 0)]
    [InlineData(256, false, 0)]
    [InlineData(257, false, 10)]
    public void Zero_bytes_at_the_end_lose_nothing_unless_they_may_hide_lines(int zeros, bool hasCopy, int lost)
    {
        Keep(new PersistedState(7, 1, "n1", 1));
        System.IO.File.AppendAllBytes(File, new byte[zeros]);
        if (!hasCopy)
        {
            System.IO.File.Delete(Copy);
        }

        var found = Read();

        Assert.Equal((new PersistedState(7, 1, "n1", 1), lost), (found.State, found.LostStates));
        Assert.NotNull(found.Damage);
    }

    [Fact]
    public void The_line_after_a_truncated_line_is_written_completely()
    {
        Keep(new PersistedState(7, 1, "n1", 1));
        System.IO.File.AppendAllText(File, "9 9 9 n1 12");

        Keep(new PersistedState(8, 2, "n1", 1));

        Assert.Equal(new StoreLoadResult(new PersistedState(8, 2, "n1", 1)), Read());
    }

    [Fact]
    public void Any_flipped_bit_is_reported_and_loses_no_newest_line()
    {
        PersistedState newest = new(-8, 3, "J1", 2);
        Keep(new PersistedState(42, 0, null, 1), new PersistedState(7, 1, "n1", 2), newest);
        var whole = System.IO.File.ReadAllBytes(File);
        for (var bit = 0; bit < 8 * whole.Length; bit++)
        {
            byte[] damaged = [.. whole];
            damaged[bit / 8] ^= (byte)(1 << bit % 8);
            System.IO.File.WriteAllBytes(File, damaged);

            var found = Read();

            Assert.Equal((newest, 0), (found.State, found.LostStates));
            Assert.Contains("is damaged", found.Damage);
        }
    }

    [Theory]
    [InlineData("garbage\n")]
    [InlineData("garbage")]
    [InlineData("7 1 1 n1 0000000000000000\n")]
    [InlineData("\0\0\0\0")]
    public void A_file_without_an_intact_line_has_lost_states(string text)
    {
        System.IO.File.WriteAllText(File, text);

        var found = Read();

        Assert.Equal((null, 1), (found.State, found.LostStates));
        Assert.Contains("no line is intact", found.Damage);
    }

    [Fact]
    public void A_damaged_end_of_the_journal_counts_as_lost_states()
    {
        Keep(new PersistedState(7, 1, "n1", 1));
        System.IO.File.AppendAllText(File, new string('x', 60) + "\n");

        var found = Read();

        Assert.Equal((new PersistedState(7, 1, "n1", 1), 2), (found.State, found.LostStates));
        Assert.Contains("the data after generation 1 is damaged", found.Damage);
    }

    [Fact]
    public void A_damaged_file_is_renamed_only_after_a_new_state_is_stored()
    {
        System.IO.File.WriteAllText(File, "garbage\n");
        Read();
        Assert.Equal("garbage\n", System.IO.File.ReadAllText(File));

        Keep(new PersistedState(7, 5, "n1", 1) { HighestGeneration = 300 });

        var aside = Assert.Single(Directory.GetFiles(_folder, "*.damaged-*"));
        Assert.Equal("garbage\n", System.IO.File.ReadAllText(aside));
        Assert.Equal(new StoreLoadResult(new PersistedState(7, 5, "n1", 1) { HighestGeneration = 300 }), Read());
    }

    [Fact]
    public void A_crash_between_the_two_renames_of_a_damaged_file_loses_nothing()
    {
        Keep(new PersistedState(7, 1, "n1", 1));
        System.IO.File.Move(File, File + ".new");

        Assert.Equal(new StoreLoadResult(new PersistedState(7, 1, "n1", 1)), Read());
    }

    [Fact]
    public void Only_the_end_of_an_oversized_file_is_read()
    {
        System.IO.File.WriteAllBytes(File, new byte[NodeJournal.MaxBytes]);
        System.IO.File.AppendAllText(File, "\n" + Released);

        var found = Read();

        Assert.Equal((8, 0), (found.State?.Value, found.LostStates));
        Assert.Contains("larger than any journal", found.Damage);
    }

    [Fact]
    public void The_file_stays_small_after_many_writes()
    {
        const int LineBytes = 2_000;
        const int Lines = 3 * NodeJournal.MaxBytes / LineBytes;
        using (var journal = new NodeJournal(_folder))
        {
            journal.Load();
            for (var generation = 1; generation <= Lines; generation++)
            {
                journal.Save(new PersistedState(generation, generation, new string('n', LineBytes), 1));
            }
        }

        Assert.InRange(new FileInfo(File).Length, 1, NodeJournal.MaxBytes);
        Assert.Equal(Lines, Read().State?.Value);
    }

    [Fact]
    public void Two_nodes_do_not_share_a_folder()
    {
        using var first = new NodeJournal(_folder);

        Assert.Throws<IOException>(() => new NodeJournal(_folder));
    }

    private StoreLoadResult Read()
    {
        using var journal = new NodeJournal(_folder);
        return journal.Load();
    }

    private void Keep(params PersistedState[] states)
    {
        using var journal = new NodeJournal(_folder);
        journal.Load();
        foreach (var state in states)
        {
            journal.Save(state);
        }
    }
}
