using GossipLab.Analysis.Diagnosis;
using GossipLab.Benchmarks;
using GossipLab.Tests.TestKit;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>The explanations of messages, and the filter that lines pass before.</summary>
public sealed class MessageGuideTests
{
    [Fact]
    public void Each_message_is_explained_when_it_is_pasted_alone() => Faults.AssertNone(
        from note in MessageGuide.All
        let diagnosis = Diagnose(note.Message)
        where diagnosis.Verdict != DiagnosisVerdict.Unclear || diagnosis.Log.Messages.SingleOrDefault()?.Note != note
        select note.Message);

    [Fact]
    public void The_reference_page_has_the_same_texts() => Assert.Equal(
        MessageGuide.ToMarkdown(), Repository.Read("docs", "reference", "MESSAGES.md").ReplaceLineEndings("\n"));

    [Fact]
    public void A_line_with_only_a_part_of_a_message_is_another_message() =>
        Assert.Empty(Diagnose("n1(071d414acf53): Bulk sync to node 2984c7b8fd93 took 1.2ms").Log.Messages);

    [Fact]
    public void The_search_finds_each_phrase_at_each_place_and_in_any_case()
    {
        string[] phrases = [.. KnownPhrases.All.Select(phrase => phrase.Text), "serf: ", "aaaaaa"];
        var search = new PhraseSearch(phrases);

        Faults.AssertNone(
            from phrase in phrases
            from before in Enumerable.Range(0, 3)
            from line in new[] { phrase, phrase.ToUpperInvariant(), phrase[..^1], $"{phrase}µ{phrase}a" }
            let text = new string('.', before) + line
            where !Found(text).SetEquals(
                from other in phrases.Index()
                from start in Enumerable.Range(0, text.Length)
                where text.AsSpan(start).StartsWith(other.Item, StringComparison.OrdinalIgnoreCase)
                select (other.Index, start))
            select text);

        HashSet<(int, int)> Found(string line)
        {
            var all = new HashSet<(int, int)>();
            foreach (var match in search.In(line))
            {
                all.Add(match);
            }

            return all;
        }
    }

    [Fact]
    public void The_filter_loses_no_known_line_of_the_recordings() => Faults.AssertNone(
        from log in RecordedLog.All()
        let text = Read(log.Name)
        let filtered = Diagnose(text.Chunk(1_000).Select(piece => new string(piece))).Log
        let lines = text.Split('\n')
        where filtered.KnownLines != lines.Count(line => LogLine.TryRead(line) is not null)
            || filtered.Messages.Sum(seen => seen.Count) != lines.Count(line => MessageGuide.Find(line) >= 0)
        select log.Name);
}
