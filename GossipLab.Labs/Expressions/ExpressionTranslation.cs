using System.Globalization;
using Acornima;
using Acornima.Ast;
using Syntax = Acornima.Ast.Node;

namespace GossipLab.Labs.Expressions;

/// <summary>
/// Translates a syntax tree of JavaScript to terms. Only the constructs listed here are allowed, and nothing is run as
/// a script.
/// </summary>
/// <param name="text">The text of the expression.</param>
internal sealed class ExpressionTranslation(string text)
{
    private int _parts;
    private int _depth;

    /// <summary>Translates a part of the expression.</summary>
    /// <exception cref="ExpressionErrorException">The part is not allowed.</exception>
    public Term Translate(Syntax part)
    {
        if (++_parts > ExpressionLimits.MaxParts)
        {
            throw ErrorAt(part, $"an expression can have at most {ExpressionLimits.MaxParts} parts");
        }

        if (++_depth > ExpressionLimits.MaxDepth)
        {
            throw ErrorAt(part, $"parts can be nested at most {ExpressionLimits.MaxDepth} levels deep");
        }

        var term = part switch
        {
            NumericLiteral literal => Term.Constant(ExpressionType.Number, new(literal.Value)),
            BooleanLiteral literal => Term.Constant(ExpressionType.Truth, ExpressionValue.Of(literal.Value)),
            StringLiteral literal => Term.Constant(ExpressionType.Text, ExpressionValue.Of(literal.Value)),
            Identifier name => Named(name),
            CallExpression { Optional: false, Callee: Identifier name } call => Call(name, call.Arguments, call),
            UnaryExpression unary => Unary(unary),
            LogicalExpression logical => Logical(logical),
            BinaryExpression binary => Binary(binary),
            ConditionalExpression choice => Choose(choice),
            _ => throw ErrorAt(part, ReasonFor(part)),
        };
        _depth--;
        return term;
    }

    private static string ReasonFor(Syntax part) => part switch
    {
        AssignmentExpression => "assignments are not allowed; write == to compare",
        UpdateExpression => "++ and -- are not allowed",
        ArrowFunctionExpression or FunctionExpression => "function definitions are not allowed",
        RegExpLiteral => "regular expressions are not allowed",
        MemberExpression => "member access is not allowed; write a name such as informed",
        SequenceExpression => "only one expression is allowed",
        TemplateLiteral => "write text in quotes, not in backticks",
        _ => "this is not allowed here; use observations, numbers, comparisons, && and ||",
    };

    private ExpressionErrorException ErrorAt(Syntax part, string reason) =>
        new(new ExpressionError(Math.Min(part.Start, text.Length) + 1, reason));

    private Term Named(Identifier name)
    {
        if (NodeIn(name.Name) is { } node)
        {
            return Term.Constant(ExpressionType.Node, new(node));
        }

        return Call(name, default, name);
    }

    private static int? NodeIn(string name) =>
        name.Length is > 1 and < 9 && name[0] == 'n' && int.TryParse(name.AsSpan(1), NumberStyles.None,
            CultureInfo.InvariantCulture, out var number) ? number : null;

    private Term Call(Identifier name, in NodeList<Acornima.Ast.Expression> given, Syntax place)
    {
        if (ExpressionFunctions.Find(name.Name) is not { } function)
        {
            var near = ExpressionFunctions.Nearest(name.Name);
            throw ErrorAt(name, $"unknown name \"{name.Name}\"" + (near is null ? "" : $"; did you mean {near}?"));
        }

        if (given.Count != function.Parameters.Count)
        {
            throw ErrorAt(place, function.Parameters.Count == 0
                ? $"{function.Name} has no parameters"
                : $"write {function.Signature}: argument count is {function.Parameters.Count}, not {given.Count}");
        }

        var arguments = new Term[given.Count];
        for (var index = 0; index < given.Count; index++)
        {
            arguments[index] = TranslateArgument(function.Parameters[index], given[index]);
            if (FindConstant(given[index]) is { } number
                && function.Parameters[index].FindError(function, number) is { } error)
            {
                throw ErrorAt(given[index], error);
            }
        }

        return Term.OfCall(function, arguments);
    }

    private Term TranslateArgument(FunctionParameter parameter, Syntax given)
    {
        if (parameter.Choices.Count > 0
            && (given is not StringLiteral text || !parameter.Choices.Contains(text.Value, StringComparer.Ordinal)))
        {
            var choices = string.Join(", ", parameter.Choices.Select(Quote));
            throw ErrorAt(given, $"{parameter.Name} must be one of {choices}");
        }

        return Expect(parameter.Type, given);
    }

    // An argument that does not depend on the run is checked at once, the others in each evaluation.
    private static double? FindConstant(Syntax part) => part switch
    {
        NumericLiteral literal => literal.Value,
        UnaryExpression { Operator: Operator.UnaryNegation } unary => -FindConstant(unary.Argument),
        UnaryExpression { Operator: Operator.UnaryPlus } unary => FindConstant(unary.Argument),
        BinaryExpression binary when (FindConstant(binary.Left), FindConstant(binary.Right)) is ({ } x, { } y) =>
            FindArithmetic(binary.Operator)?.Invoke(x, y),
        _ => null,
    };

    private static string Quote(string choice) => $"'{choice}'";

    private static Func<double, double, double>? FindArithmetic(Operator sign) => sign switch
    {
        Operator.Addition => (x, y) => x + y,
        Operator.Subtraction => (x, y) => x - y,
        Operator.Multiplication => (x, y) => x * y,
        Operator.Division => (x, y) => x / y,
        Operator.Remainder => (x, y) => x % y,
        Operator.Exponentiation => Math.Pow,
        _ => null,
    };

    private static Func<double, double, bool>? FindOrder(Operator sign) => sign switch
    {
        Operator.LessThan => (x, y) => x < y,
        Operator.LessThanOrEqual => (x, y) => x <= y,
        Operator.GreaterThan => (x, y) => x > y,
        Operator.GreaterThanOrEqual => (x, y) => x >= y,
        _ => null,
    };

    // Unlike Equals, the operator takes 0 / 0 for different from itself, as JavaScript does.
    private static bool AreEqual(ExpressionValue left, ExpressionValue right) =>
        left.Number == right.Number && left.Text == right.Text;

    private Term Expect(ExpressionType wanted, Syntax part)
    {
        var term = Translate(part);
        return term.Type == wanted ? term
            : throw ErrorAt(part, $"this is {TypeText.Of(term.Type)}, but {TypeText.Of(wanted)} is needed");
    }

    private Term Unary(UnaryExpression unary)
    {
        switch (unary.Operator)
        {
            case Operator.LogicalNot:
                var condition = Expect(ExpressionType.Truth, unary.Argument);
                return Term.OfTruth(evaluation => !condition.Holds(evaluation));
            case Operator.UnaryNegation:
                var number = Expect(ExpressionType.Number, unary.Argument);
                return Term.OfNumber(evaluation => -number.NumberIn(evaluation));
            case Operator.UnaryPlus:
                return Expect(ExpressionType.Number, unary.Argument);
            default:
                throw ErrorAt(unary, ReasonFor(unary));
        }
    }

    private Term Logical(LogicalExpression logical)
    {
        if (logical.Operator is not (Operator.LogicalAnd or Operator.LogicalOr))
        {
            throw ErrorAt(logical, ReasonFor(logical));
        }

        var left = Expect(ExpressionType.Truth, logical.Left);
        var right = Expect(ExpressionType.Truth, logical.Right);
        return logical.Operator == Operator.LogicalAnd
            ? Term.OfTruth(evaluation => left.Holds(evaluation) && right.Holds(evaluation))
            : Term.OfTruth(evaluation => left.Holds(evaluation) || right.Holds(evaluation));
    }

    private Term Binary(BinaryExpression binary)
    {
        switch (binary.Operator)
        {
            case Operator.Equality or Operator.StrictEquality:
                return Equality(binary, isWanted: true);
            case Operator.Inequality or Operator.StrictInequality:
                return Equality(binary, isWanted: false);
            case var sign when FindArithmetic(sign) is { } compute:
                var (left, right) = NumbersOf(binary);
                return Term.OfNumber(evaluation => compute(left.NumberIn(evaluation), right.NumberIn(evaluation)));
            case var sign when FindOrder(sign) is { } decide:
                var (first, second) = NumbersOf(binary);
                return Term.OfTruth(evaluation => decide(first.NumberIn(evaluation), second.NumberIn(evaluation)));
            default:
                throw ErrorAt(binary, ReasonFor(binary));
        }
    }

    private (Term Left, Term Right) NumbersOf(BinaryExpression binary) =>
        (Expect(ExpressionType.Number, binary.Left), Expect(ExpressionType.Number, binary.Right));

    private Term Equality(BinaryExpression binary, bool isWanted)
    {
        var left = Translate(binary.Left);
        var right = Expect(left.Type, binary.Right);
        return Term.OfTruth(evaluation => AreEqual(left.Evaluate(evaluation), right.Evaluate(evaluation)) == isWanted);
    }

    private Term Choose(ConditionalExpression choice)
    {
        var test = Expect(ExpressionType.Truth, choice.Test);
        var consequent = Translate(choice.Consequent);
        var alternate = Expect(consequent.Type, choice.Alternate);
        return new Term(consequent.Type,
            evaluation => test.Holds(evaluation) ? consequent.Evaluate(evaluation) : alternate.Evaluate(evaluation));
    }

    /// <summary>Carries an error out of the recursive translation. It is always caught inside this namespace.</summary>
    internal sealed class ExpressionErrorException(ExpressionError error) : FormatException(error.Reason)
    {
        public ExpressionError Error { get; } = error;
    }
}
