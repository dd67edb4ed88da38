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
    public void The_filter_passes_each_phrase_of_an_event() => Faults.AssertNone(
        LogPhrase.All.Select(phrase => phrase.Text + phrase.After).Where(text => !ClusterLineFilter.Passes(text)));

    // The libraries write their name into each line. Docker does not.
    [Fact]
    public void The_filter_passes_each_explained_message() => Faults.AssertNone(
        from note in MessageGuide.All
        let prefix = note.Source[0] switch
        {
            'S' => "serf: ",
            'A' => "component=cluster ",
            'D' => "",
            _ => "memberlist ",
        }
        where !ClusterLineFilter.Passes(prefix + note.Message)
        select note.Message);

    [Fact]
    public void The_filter_loses_no_known_line_of_the_recordings() => Faults.AssertNone(
        from log in RecordedLog.All()
        let text = Read(log.Name)
        let filtered = Diagnose([new string('\n', ClusterLogReader.UnfilteredLines),
            .. text.Chunk(1_000).Select(piece => new string(piece))]).Log
        let lines = text.Split('\n')
        where filtered.KnownLines != lines.Count(line => LogLine.TryRead(line) is not null)
            || filtered.Messages.Sum(seen => seen.Count) != lines.Count(line => MessageGuide.Find(line) >= 0)
        select log.Name);
}
