using GossipLab.Core.Protocol;
using GossipLab.Simulation.Items;

namespace GossipLab.Simulation.Causes;

/// <summary>Chooses the questions that fit what a node holds of an item.</summary>
public static class ItemQuestions
{
    /// <summary>Number of an item's latest writes among which a lost one is looked for.</summary>
    public const int MaxWrites = 32;

    /// <summary>Returns the questions, the most useful first. There is always at least one.</summary>
    /// <param name="census">The census of the run.</param>
    /// <param name="node">The node, running or not.</param>
    /// <param name="item">The number of the item.</param>
    public static IReadOnlyList<CauseQuestion> Of(ItemCensus census, NodeId node, int item)
    {
        ArgumentNullException.ThrowIfNull(census);
        var questions = new List<CauseQuestion>();
        var status = census.Of(node, item).Status;
        if (status is ItemStatus.Missing or ItemStatus.Stale or ItemStatus.Partial)
        {
            questions.Add(CauseQuestion.OfMissingItem(node, item));
        }

        if (status != ItemStatus.Missing)
        {
            questions.Add(CauseQuestion.OfItem(node, item));
        }

        var lost = census.WritesOf(item).Take(MaxWrites).Where(version => IsLost(census, version)).ToList();
        if ((lost.Find(version => version.Write.Node == node) ?? lost.FirstOrDefault()) is { } last)
        {
            questions.Add(CauseQuestion.OfLostWrite(last.Write));
        }

        return questions;
    }

    /// <summary>Returns the questions about an item for which a node is behind, or else about the last write.</summary>
    internal static IReadOnlyList<CauseQuestion> OfAnyItem(ItemCensus census, NodeId node)
    {
        var last = census.LastWrite?.Item ?? 0;
        var behind = census.ChangedItems.Prepend(last).Where(item => !census.Of(node, item).IsUpToDate);
        return Of(census, node, behind.FirstOrDefault(last));
    }

    /// <summary>
    /// Returns whether a write is lost. The census counts only values; a deletion is lost if it is not among the newest
    /// versions although no later write supersedes it.
    /// </summary>
    internal static bool IsLost(ItemCensus census, ItemVersion version)
    {
        if (!version.IsTombstone)
        {
            return census.IsLost(version);
        }

        var later = census.WritesOf(version.Item).TakeWhile(other => other != version);
        return !census.NewestOf(version.Item).Contains(version) && !later.Any(other => other.Supersedes(version));
    }

    /// <summary>Returns the version of a write in any run that has it, whatever its number there; or null.</summary>
    internal static ItemVersion? Find(ItemCensus census, ItemWrite write)
    {
        var same = census.WritesOf(write.Item).Where(other => other.Write with { Number = write.Number } == write);
        return same.MinBy(other => Math.Abs(other.Write.Number - write.Number));
    }

    /// <summary>Returns the state that a question is about; see <see cref="QuestionSubject.Of"/>.</summary>
    internal static string DescribeState(CauseQuestion question, ItemCensus census, int item)
    {
        if (question.Write is { } write)
        {
            return $"{ItemPhrases.Write(write)} {DescribeFate(census, write)}";
        }

        var holding = census.Of(question.Node, item);
        return question.Kind == CauseQuestionKind.MissingItem && !holding.IsUpToDate
            ? $"{question.Node} is not up to date for {ItemNames.Of(item)}"
            : ItemPhrases.Holding(question.Node, item, holding);
    }

    private static string DescribeFate(ItemCensus census, ItemWrite write)
    {
        if (Find(census, write) is not { } version)
        {
            return "does not happen";
        }

        if (IsLost(census, version))
        {
            return "is lost";
        }

        if (census.NewestOf(write.Item).Contains(version))
        {
            return "survives";
        }

        return version.IsTombstone ? "holds until a later write" : "is read by a later writer, which replaces it";
    }
}
