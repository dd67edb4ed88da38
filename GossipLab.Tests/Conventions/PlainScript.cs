using Acornima;
using Acornima.Ast;
using Syntax = Acornima.Ast.Node;

namespace GossipLab.Tests.Conventions;

/// <summary>Finds in a JavaScript module what <see cref="PlainCode"/> finds in C#.</summary>
internal sealed class PlainScript(string source)
{
    public IEnumerable<(int Line, DenseForm Form)> Find() => Find(new Parser().ParseModule(source), isInChoice: false);

    private IEnumerable<(int Line, DenseForm Form)> Find(Syntax parent, bool isInChoice)
    {
        foreach (var node in parent.ChildNodes.SelectMany(PartsOf))
        {
            if (FormOf(node, parent, isInChoice) is { } form)
            {
                yield return (node.Location.Start.Line, form);
            }

            var areChildrenInChoice = node is ConditionalExpression || (isInChoice && node is not IFunction);
            foreach (var found in Find(node, areChildrenInChoice))
            {
                yield return found;
            }
        }
    }

    private DenseForm? FormOf(Syntax node, Syntax parent, bool isInChoice) => node switch
    {
        ConditionalExpression when !isInChoice && node.ChildNodes.Any(HasChoice) => DenseForm.ChainedConditional,
        ConditionalExpression choice when ReplacesIf(choice, parent) => DenseForm.ConditionalInPlaceOfIf,
        AssignmentExpression when !StandsAlone(node, parent) => DenseForm.AssignmentInExpression,
        AssignmentExpression assignment when AssignsList(assignment.Left, assignment.Right) =>
            DenseForm.TupleAssignment,
        VariableDeclarator declared when AssignsList(declared.Id, declared.Init) => DenseForm.TupleAssignment,
        _ => null,
    };

    // The parts of "i++, at += 4" stand where the whole stands.
    private static IEnumerable<Syntax> PartsOf(Syntax node) => node is SequenceExpression ? node.ChildNodes : [node];

    private static bool HasChoice(Syntax node) =>
        node is ConditionalExpression || (node is not IFunction && node.ChildNodes.Any(HasChoice));

    private bool ReplacesIf(ConditionalExpression choice, Syntax parent)
    {
        string[] branches = [TextOf(choice.Consequent), TextOf(choice.Alternate)];
        return parent switch
        {
            ExpressionStatement => true,
            AssignmentExpression { Operator: Operator.Assignment } assignment =>
                branches.Contains(TextOf(assignment.Left)),
            AssignmentExpression { Operator: Operator.MultiplicationAssignment } => branches.Contains("1"),
            AssignmentExpression => branches.Any(branch => branch is "0" or "''" or "null"),
            _ => false,
        };
    }

    private static bool StandsAlone(Syntax assignment, Syntax parent) => parent switch
    {
        ExpressionStatement or ArrowFunctionExpression => true,
        ForStatement loop => loop.Test != assignment,
        _ => false,
    };

    private bool AssignsList(Syntax left, Syntax? right)
    {
        if (left is not ArrayPattern || right is not ArrayExpression || right.ChildNodes.OfType<SpreadElement>().Any())
        {
            return false;
        }

        var targets = left.ChildNodes.Select(TextOf).ToList();
        var isSwap = targets.Count == 2 && targets.SequenceEqual(right.ChildNodes.Select(TextOf).Reverse());
        return !isSwap;
    }

    private string TextOf(Syntax node) => source[node.Start..node.End];
}
