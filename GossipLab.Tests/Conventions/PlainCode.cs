using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace GossipLab.Tests.Conventions;

/// <summary>A way to write several steps as one expression.</summary>
public enum DenseForm
{
    ChainedConditional,
    ConditionalInPlaceOfIf,
    AssignmentInExpression,
    TupleAssignment,
}

/// <summary>Finds the forms that the section "Plain code" of docs/design/STYLE.md rules out.</summary>
internal static class PlainCode
{
    private static readonly string[] Zeros = ["0", "0L", "0u", "0UL", "0d", "0.0", "\"\"", "default", "TimeSpan.Zero"];

    private static readonly string[] CompletedTasks = ["Task.CompletedTask", "ValueTask.CompletedTask"];

    public static IEnumerable<(SyntaxNode Node, DenseForm Form)> Find(SyntaxNode root)
    {
        foreach (var node in root.DescendantNodes())
        {
            if (FormOf(node) is { } form)
            {
                yield return (node, form);
            }
        }
    }

    private static DenseForm? FormOf(SyntaxNode node) => node switch
    {
        ConditionalExpressionSyntax choice when StartsChain(choice) => DenseForm.ChainedConditional,
        ConditionalExpressionSyntax choice when ReplacesIf(choice) => DenseForm.ConditionalInPlaceOfIf,
        AssignmentExpressionSyntax assignment when !StandsAlone(assignment) => DenseForm.AssignmentInExpression,
        AssignmentExpressionSyntax assignment when AssignsTuple(assignment) => DenseForm.TupleAssignment,
        _ => null,
    };

    // A chain counts once, at its outermost conditional. A lambda is a function of its own.
    private static bool StartsChain(ConditionalExpressionSyntax choice)
    {
        var outer = choice.Ancestors().TakeWhile(IsSameFunction);
        var inner = choice.DescendantNodes(IsSameFunction);
        return inner.OfType<ConditionalExpressionSyntax>().Any() && !outer.OfType<ConditionalExpressionSyntax>().Any();
    }

    private static bool IsSameFunction(SyntaxNode node) => node is not AnonymousFunctionExpressionSyntax;

    private static bool ReplacesIf(ConditionalExpressionSyntax choice)
    {
        string[] branches = [TextOf(choice.WhenTrue), TextOf(choice.WhenFalse)];
        if (branches.Any(CompletedTasks.Contains))
        {
            return true;
        }

        if (branches.Contains("default") && (StartsTask(choice.WhenTrue) || StartsTask(choice.WhenFalse)))
        {
            return true;
        }

        return choice.Ancestors().First(node => node is not ParenthesizedExpressionSyntax) switch
        {
            AwaitExpressionSyntax awaited => awaited.Parent is ExpressionStatementSyntax,
            AssignmentExpressionSyntax { Parent: InitializerExpressionSyntax } => false,
            AssignmentExpressionSyntax assignment => branches.Any(branch => ChangesNothing(assignment, branch)),
            _ => false,
        };
    }

    private static bool StartsTask(ExpressionSyntax branch) =>
        branch is InvocationExpressionSyntax call && TextOf(call.Expression).EndsWith("Async");

    private static bool ChangesNothing(AssignmentExpressionSyntax assignment, string value)
    {
        var target = TextOf(assignment.Left);
        return assignment.Kind() switch
        {
            SyntaxKind.SimpleAssignmentExpression => target == "_" || target == value,
            SyntaxKind.CoalesceAssignmentExpression => value is "null" or "default",
            SyntaxKind.MultiplyAssignmentExpression or SyntaxKind.DivideAssignmentExpression => value is "1" or "1.0",
            _ => Zeros.Contains(value) || value.EndsWith(".None"),
        };
    }

    private static bool StandsAlone(ExpressionSyntax assignment) => assignment.Parent switch
    {
        ConditionalAccessExpressionSyntax access => StandsAlone(access),
        ExpressionStatementSyntax or ArrowExpressionClauseSyntax or LambdaExpressionSyntax => true,
        ForStatementSyntax loop => loop.Condition != assignment,
        InitializerExpressionSyntax list =>
            list.Kind() is SyntaxKind.ObjectInitializerExpression or SyntaxKind.WithInitializerExpression,
        _ => false,
    };

    private static bool AssignsTuple(AssignmentExpressionSyntax assignment)
    {
        if (assignment.Left is not (TupleExpressionSyntax or DeclarationExpressionSyntax))
        {
            return false;
        }

        return assignment.Right is TupleExpressionSyntax values && !IsSwap(assignment.Left, values);
    }

    private static bool IsSwap(ExpressionSyntax left, TupleExpressionSyntax values) =>
        left is TupleExpressionSyntax { Arguments.Count: 2 } targets
        && targets.Arguments.Select(TextOf).SequenceEqual(values.Arguments.Select(TextOf).Reverse());

    private static string TextOf(SyntaxNode node)
    {
        if (node is ParenthesizedExpressionSyntax parenthesized)
        {
            return TextOf(parenthesized.Expression);
        }

        return string.Concat(node.DescendantTokens().Select(token => token.Text));
    }
}
