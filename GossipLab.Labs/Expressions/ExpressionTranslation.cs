using System.Globalization;
using System.Text;
using System.Text.Json;
using Acornima;
using Acornima.Ast;
using Syntax = Acornima.Ast.Node;

namespace GossipLab.Labs.Expressions;

/// <summary>
/// Translates a syntax tree to the script that is executed. Only the constructs listed here are allowed, and the script
/// contains only text that this class has written. Other constructs of the script language therefore cannot be
/// executed.
/// </summary>
/// <param name="text">The text of the expression.</param>
internal sealed class ExpressionTranslation(string text)
{
    private readonly StringBuilder _script = new();
    private int _parts;
    private int _depth;

    /// <summary>The translated script.</summary>
    public string Script => _script.ToString();

    /// <summary>Translates a part of the expression and returns the type of its result.</summary>
    /// <exception cref="ExpressionErrorException">The part is not allowed.</exception>
    public ExpressionType Translate(Syntax part)
    {
        if (++_parts > ExpressionLimits.MaxParts)
        {
            throw ErrorAt(part, $"an expression can have at most {ExpressionLimits.MaxParts} parts");
        }

        if (++_depth > ExpressionLimits.MaxDepth)
        {
            throw ErrorAt(part, $"parts can be nested at most {ExpressionLimits.MaxDepth} levels deep");
        }

        var type = part switch
        {
            NumericLiteral literal => Write(Number(literal), ExpressionType.Number),
            BooleanLiteral literal => Write(literal.Value ? "true" : "false", ExpressionType.Truth),
            StringLiteral literal => Write(JsonSerializer.Serialize(literal.Value), ExpressionType.Text),
            Identifier name => Named(name),
            CallExpression { Optional: false, Callee: Identifier name } call => Call(name, call.Arguments, call),
            UnaryExpression unary => Unary(unary),
            LogicalExpression logical => Logical(logical),
            BinaryExpression binary => Binary(binary),
            ConditionalExpression choice => Choose(choice),
            _ => throw ErrorAt(part, ReasonFor(part)),
        };
        _depth--;
        return type;
    }

    private static string Number(NumericLiteral literal) => literal.Value.ToString("R", CultureInfo.InvariantCulture);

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

    private ExpressionType Write(string script, ExpressionType type)
    {
        _script.Append(script);
        return type;
    }

    private ExpressionType Named(Identifier name)
    {
        if (NodeIn(name.Name) is { } node)
        {
            return Write(node.ToString(CultureInfo.InvariantCulture), ExpressionType.Node);
        }

        return Call(name, default, name);
    }

    private static int? NodeIn(string name) =>
        name.Length is > 1 and < 9 && name[0] == 'n' && int.TryParse(name.AsSpan(1), NumberStyles.None,
            CultureInfo.InvariantCulture, out var number) ? number : null;

    private ExpressionType Call(Identifier name, in NodeList<Acornima.Ast.Expression> given, Syntax place)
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

        _script.Append('_').Append(function.Name).Append('(');
        for (var index = 0; index < given.Count; index++)
        {
            _script.Append(index == 0 ? "" : ",");
            TranslateArgument(function.Parameters[index], given[index]);
            if (FindConstant(given[index]) is { } number
                && function.Parameters[index].FindError(function, number) is { } error)
            {
                throw ErrorAt(given[index], error);
            }
        }

        return Write(")", function.ResultType);
    }

    private void TranslateArgument(FunctionParameter parameter, Syntax given)
    {
        if (parameter.Choices.Count > 0
            && (given is not StringLiteral text || !parameter.Choices.Contains(text.Value, StringComparer.Ordinal)))
        {
            var choices = string.Join(", ", parameter.Choices.Select(Quote));
            throw ErrorAt(given, $"{parameter.Name} must be one of {choices}");
        }

        Expect(parameter.Type, given);
    }

    // An argument that does not depend on the run is checked at once, the others in each evaluation.
    private static double? FindConstant(Syntax part) => part switch
    {
        NumericLiteral literal => literal.Value,
        UnaryExpression { Operator: Operator.UnaryNegation } unary => -FindConstant(unary.Argument),
        UnaryExpression { Operator: Operator.UnaryPlus } unary => FindConstant(unary.Argument),
        BinaryExpression binary when (FindConstant(binary.Left), FindConstant(binary.Right)) is ({ } x, { } y) =>
            binary.Operator switch
            {
                Operator.Addition => x + y,
                Operator.Subtraction => x - y,
                Operator.Multiplication => x * y,
                Operator.Division => x / y,
                Operator.Remainder => x % y,
                Operator.Exponentiation => Math.Pow(x, y),
                _ => null,
            },
        _ => null,
    };

    private static string Quote(string choice) => $"'{choice}'";

    private void Expect(ExpressionType wanted, Syntax part)
    {
        if (Translate(part) is var type && type != wanted)
        {
            throw ErrorAt(part, $"this is {TypeText.Of(type)}, but {TypeText.Of(wanted)} is needed");
        }
    }

    private ExpressionType Unary(UnaryExpression unary)
    {
        var (sign, type) = unary.Operator switch
        {
            Operator.LogicalNot => ("!", ExpressionType.Truth),
            Operator.UnaryNegation => ("-", ExpressionType.Number),
            Operator.UnaryPlus => ("+", ExpressionType.Number),
            _ => throw ErrorAt(unary, ReasonFor(unary)),
        };
        _script.Append('(').Append(sign).Append(' ');
        Expect(type, unary.Argument);
        return Write(")", type);
    }

    private ExpressionType Logical(LogicalExpression logical)
    {
        var sign = logical.Operator switch
        {
            Operator.LogicalAnd => "&&",
            Operator.LogicalOr => "||",
            _ => throw ErrorAt(logical, ReasonFor(logical)),
        };
        Pair(logical.Left, sign, logical.Right, ExpressionType.Truth);
        return ExpressionType.Truth;
    }

    private ExpressionType Binary(BinaryExpression binary)
    {
        if (Comparison(binary.Operator) is { } same)
        {
            _script.Append('(');
            var left = Translate(binary.Left);
            _script.Append(same);
            Expect(left, binary.Right);
            return Write(")", ExpressionType.Truth);
        }

        var (sign, gives) = binary.Operator switch
        {
            Operator.Addition => ("+", ExpressionType.Number),
            Operator.Subtraction => ("-", ExpressionType.Number),
            Operator.Multiplication => ("*", ExpressionType.Number),
            Operator.Division => ("/", ExpressionType.Number),
            Operator.Remainder => ("%", ExpressionType.Number),
            Operator.Exponentiation => ("**", ExpressionType.Number),
            Operator.LessThan => ("<", ExpressionType.Truth),
            Operator.LessThanOrEqual => ("<=", ExpressionType.Truth),
            Operator.GreaterThan => (">", ExpressionType.Truth),
            Operator.GreaterThanOrEqual => (">=", ExpressionType.Truth),
            _ => throw ErrorAt(binary, ReasonFor(binary)),
        };
        Pair(binary.Left, sign, binary.Right, ExpressionType.Number);
        return gives;
    }

    private static string? Comparison(Operator sign) => sign switch
    {
        Operator.Equality or Operator.StrictEquality => "===",
        Operator.Inequality or Operator.StrictInequality => "!==",
        _ => null,
    };

    // The spaces prevent two adjacent operators from merging into one.
    private void Pair(Syntax left, string sign, Syntax right, ExpressionType of)
    {
        _script.Append('(');
        Expect(of, left);
        _script.Append(' ').Append(sign).Append(' ');
        Expect(of, right);
        _script.Append(')');
    }

    private ExpressionType Choose(ConditionalExpression choice)
    {
        _script.Append('(');
        Expect(ExpressionType.Truth, choice.Test);
        _script.Append('?');
        var type = Translate(choice.Consequent);
        _script.Append(':');
        Expect(type, choice.Alternate);
        return Write(")", type);
    }

    /// <summary>Carries an error out of the recursive translation. It is always caught inside this namespace.</summary>
    internal sealed class ExpressionErrorException(ExpressionError error) : FormatException(error.Reason)
    {
        public ExpressionError Error { get; } = error;
    }
}
