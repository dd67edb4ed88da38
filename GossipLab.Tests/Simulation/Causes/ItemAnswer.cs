using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Settings;
using GossipLab.Simulation.Causes;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Tests.Simulation.Causes;

/// <summary>The answer to a question about a key, and the runs that verify it.</summary>
internal sealed class ItemAnswer
{
    public const int F = 5;
    public const int K = 10;

    public ItemAnswer(Scenario scenario, CauseQuestion question, double seconds)
    {
        Inquiry = new Inquiry(scenario, question, Time(seconds));
        Inquiry.Play(() => true);
        Graph = Inquiry.Explain()!; // The tests of questions without an answer expect null.
    }

    public Inquiry Inquiry { get; }

    public CauseGraph Graph { get; }

    public string Summary => string.Join(". ", Graph.Summary);

    public string[] Commands =>
        [.. Graph.Nodes.Where(node => node.Form == CauseForm.Command).Select(node => node.Text)];

    public IReadOnlyList<Counterfactual> Results => field ??= Search();

    /// <summary>The changes that prevent the state in question, each with its outcome.</summary>
    public string[] Verified =>
        [.. Results.Where(result => result.Prevents).Select(result => $"{result.Change.Text}: {result.Outcome}")];

    public static ItemAnswer Why(Scenario scenario, int node, int key, double seconds) =>
        new(scenario, CauseQuestion.OfItem(N(node), key), seconds);

    public static ItemAnswer WhyNot(Scenario scenario, int node, int key, double seconds) =>
        new(scenario, CauseQuestion.OfMissingItem(N(node), key), seconds);

    /// <summary>Asks the question that the button beside a node's key offers.</summary>
    public static ItemAnswer WhyLost(Scenario scenario, int node, int key, double seconds)
    {
        var cluster = new SimulatedCluster(scenario);
        cluster.RunUntil(Time(seconds));
        var questions = ItemQuestions.Of(cluster.Items!, N(node), key); // The scenario has keys.
        return new(scenario, questions.Single(question => question.Kind == CauseQuestionKind.LostWrite), seconds);
    }

    /// <summary>Returns a built-in scenario with other settings.</summary>
    public static Scenario Library(string name, params (RunSetting<GossipNodeOptions> Setting, object Value)[] settings)
    {
        var scenario = ScenarioLibrary.Find(name)!.Scenario; // The library contains it.
        var options = settings.Aggregate(scenario.Node, (node, one) => one.Setting.With(node, one.Value));
        return scenario with { Node = options };
    }

    public static Scenario OverSwim(Scenario scenario) =>
        scenario with { Node = scenario.Node with { MembershipKind = MembershipKind.Swim } };

    public static NodeId N(int index) => new(index);

    public static Instant Time(double seconds) => Instant.FromMilliseconds(1_000 * seconds);

    public static TimedCommand At(double seconds, ClusterCommand command) => new(Time(seconds), command);

    public override string ToString() => string.Join('\n',
    [
        .. Graph.Summary.Select(sentence => $"> {sentence}"),
        .. Graph.Lines().Select(line => $"{new string(' ', line.Depth)}{line.Node.Text}"),
    ]);

    private IReadOnlyList<Counterfactual> Search()
    {
        var search = new CounterfactualSearch(Inquiry, Graph);
        search.Continue(() => true);
        return search.Results;
    }
}
