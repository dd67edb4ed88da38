using GossipLab.Tests.TestKit;
using GossipLab.Views.Texts;

namespace GossipLab.Tests.Web.Parts;

/// <summary>The glossary: each term is unique and has the same meaning in all documents.</summary>
public sealed class GlossaryTests
{
    [Fact]
    public void Each_term_and_each_form_is_unique()
    {
        var twice = Glossary.All.SelectMany(term => term.Forms.Append(term.Word))
            .GroupBy(word => word, StringComparer.OrdinalIgnoreCase).Where(group => group.Count() > 1)
            .Select(group => group.Key);

        Faults.AssertNone(twice);
    }

    [Fact]
    public void Every_reference_leads_to_a_term()
    {
        var lost = Glossary.All.SelectMany(term => term.Related, (term, other) => (term, other))
            .Where(pair => !Glossary.All.Any(term => term.Word == pair.other) || pair.other == pair.term.Word)
            .Select(pair => $"{pair.term.Word} refers to {pair.other}");

        Faults.AssertNone(lost);
    }

    [Fact]
    public void The_protocol_document_has_the_same_definitions()
    {
        var rows = Repository.Read("docs/reference/PROTOCOL.md").ReplaceLineEndings("\n").Split("## Glossary")[1]
            .Split("\n## ")[0].Split('\n').Where(line => line.StartsWith("| ", StringComparison.Ordinal)).Skip(1)
            .Select(line => line.Split('|')).Select(cells => (Word: cells[1].Trim(), Meaning: cells[2].Trim()))
            .ToList();

        Assert.True(rows.Count >= 15);
        Faults.AssertNone(rows.Where(row => Glossary.Find(row.Word)?.Meaning != row.Meaning.Replace("`", ""))
            .Select(row => $"{row.Word}: {row.Meaning}"));
    }

    [Theory]
    [InlineData("Push-pull pushes.", "Push-pull|push")]
    [InlineData("Two nodes tell another node.", "nodes")]
    [InlineData("n3 refuted by Swim.Alive.Refuted", "refuted")]
    [InlineData("All 16 run, and n3 still runs.", "")]
    [InlineData("It runs. This run is short.", "run")]
    [InlineData("The rounded peerless valued nothing", "")]
    public void A_text_links_each_term_once(string text, string words)
    {
        var pieces = TermFinder.Split(text).ToList();

        var expected = words.Split('|', StringSplitOptions.RemoveEmptyEntries);
        Assert.Equal(text, string.Concat(pieces.Select(piece => piece.Text)));
        Assert.Equal(expected.Length, pieces.Count(piece => piece.Term is not null));
        Assert.StartsWith(string.Join('|', expected.Take(1)),
            pieces.FirstOrDefault(piece => piece.Term is not null).Text ?? "");
    }
}
