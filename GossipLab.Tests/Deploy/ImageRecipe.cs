using System.Text.Json;
using System.Text.RegularExpressions;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Deploy;

/// <summary>The instructions of deploy/Dockerfile by stage.</summary>
internal sealed partial class ImageRecipe
{
    private readonly ILookup<string, Instruction> _stages;

    private ImageRecipe(IEnumerable<Instruction> instructions) => _stages = instructions.ToLookup(one => one.Stage);

    /// <summary>Parses the Dockerfile.</summary>
    public static ImageRecipe Read()
    {
        var text = Repository.Read("deploy", "Dockerfile").ReplaceLineEndings("\n");
        var lines = Continued().Replace(Comment().Replace(text, ""), " ").Split('\n');
        var stage = "";
        var found = new List<Instruction>();
        foreach (var words in lines.Select(line => line.Trim().Split(' ', 2)).Where(words => words.Length == 2))
        {
            stage = words[0] == "FROM" ? words[1].Split(" AS ")[1] : stage;
            found.Add(new Instruction(stage, words[0], words[1]));
        }

        return new ImageRecipe(found);
    }

    /// <summary>Returns the instructions of a stage, in their order.</summary>
    public IEnumerable<(string Word, string Arguments)> Steps(string stage) =>
        _stages[stage].Select(one => (one.Word, one.Rest));

    /// <summary>Returns the environment variables of a stage.</summary>
    public Dictionary<string, string> Variables(string stage) => All(stage, "ENV")
        .SelectMany(line => line.Split(' ')).Select(pair => pair.Split('=', 2))
        .ToDictionary(pair => pair[0], pair => pair[1]);

    /// <summary>Returns the entry point of a stage.</summary>
    public string[] EntryPoint(string stage) =>
        JsonSerializer.Deserialize<string[]>(All(stage, "ENTRYPOINT").Single())!;

    /// <summary>Returns the health check command of a stage.</summary>
    public string[] HealthCheck(string stage) =>
        JsonSerializer.Deserialize<string[]>(All(stage, "HEALTHCHECK").Single().Split("CMD ")[1])!;

    /// <summary>Returns the user that runs the program.</summary>
    public string User(string stage) => All(stage, "USER").Last();

    /// <summary>Returns the base image of a stage.</summary>
    public string From(string stage) => All(stage, "FROM").Single().Split(' ')[0];

    private IEnumerable<string> All(string stage, string word) =>
        _stages[stage].Where(one => one.Word == word).Select(one => one.Rest);

    [GeneratedRegex(@"\\\n\s*")]
    private static partial Regex Continued();

    [GeneratedRegex(@"^\s*#.*\n", RegexOptions.Multiline)]
    private static partial Regex Comment();

    private sealed record Instruction(string Stage, string Word, string Rest);
}
