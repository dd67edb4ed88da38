using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.UserNodes;

/// <summary>Reads and writes the member <c>program</c> of a scenario file.</summary>
internal static class ScenarioJsonUserCode
{
    private const int MaxRequestLength = 65_536;
    private static readonly TimeSpan MaxSpan = TimeSpan.FromMinutes(10);
    private static readonly UserNodeOptions Usual = new("", 1);

    public static void Write(ScenarioJsonFields json, UserNodeOptions setup) => json.PutObject("program", fields =>
    {
        fields.Put("challenge", setup.Challenge);
        fields.Put("services", setup.HasServices, usual: false);
        fields.Put("detectsFailures", setup.DetectsFailures, usual: false);
        fields.Put("listsMembers", setup.ListsMembers, usual: false);
        fields.Put("joins", setup.Joins, Usual.Joins);
        fields.Put("followsValues", setup.FollowsValues, usual: false);
        fields.Put("clientsPerNode", setup.ClientsPerNode, Usual.ClientsPerNode);
        fields.Put("clientTimeoutMs", setup.ClientTimeout, Usual.ClientTimeout);
        fields.Put("availability", setup.Availability, Usual.Availability);
        fields.Put("forwardsOnce", setup.ForwardsOnce, usual: false);
        fields.Put("measured", setup.IsMeasured, usual: false);
        fields.Put("maxClockSkewMs", setup.MaxClockSkew, Usual.MaxClockSkew);
        (string Name, string? Text)[] texts =
        [
            ("afterInit", setup.AfterInit), ("write", setup.Write), ("script", setup.Script), ("record", setup.Record),
        ];
        foreach (var (name, text) in texts)
        {
            if (text is not null)
            {
                fields.Put(name, text);
            }
        }
    });

    /// <summary>Returns the scenario with the code of its file; unchanged if the file has none.</summary>
    public static Scenario Read(ScenarioJsonObject root, Scenario scenario)
    {
        if (root.Child("program") is not { } json)
        {
            return scenario;
        }

        string? TextOf(string name, Func<string, bool> isValid, string expected)
        {
            var text = json.Has(name) ? json.Text(name, "") : null;
            if (text is not null && !isValid(text))
            {
                json.AddError(name, $"must be {expected}");
            }

            return text;
        }

        const string Request = "a JSON object on one line, with a type and without a msg_id";
        var hasServices = json.Flag("services", false);
        var nodes = scenario.Nodes - (hasServices ? 1 : 0);
        var setup = new UserNodeOptions(json.Text("challenge", ""), Math.Clamp(nodes, 1, UserNodeOptions.MaxNodes))
        {
            HasServices = hasServices,
            DetectsFailures = json.Flag("detectsFailures", false),
            ListsMembers = json.Flag("listsMembers", false),
            Joins = json.Count("joins", Usual.Joins),
            FollowsValues = json.Flag("followsValues", false),
            ClientsPerNode = json.Count("clientsPerNode", Usual.ClientsPerNode),
            ClientTimeout = json.Span("clientTimeoutMs", Usual.ClientTimeout),
            Availability = json.Chance("availability", Usual.Availability),
            ForwardsOnce = json.Flag("forwardsOnce", false),
            IsMeasured = json.Flag("measured", false),
            MaxClockSkew = json.Span("maxClockSkewMs", Usual.MaxClockSkew),
            AfterInit = TextOf("afterInit", IsRequest, Request),
            Write = TextOf("write", IsRequest, Request),
            Script = TextOf("script", text => text.Length <= UserNodeOptions.MaxScriptLength,
                $"at most {UserNodeOptions.MaxScriptLength} characters long"),
            Record = TextOf("record", RecordedCode.MayBeRecord, "written by gossiplab challenge"),
        };
        CheckRanges(json, setup);
        json.Finish();
        if (nodes != setup.Nodes)
        {
            root.AddError("nodes", $"user code runs on 1 to {UserNodeOptions.MaxNodes} nodes");
        }

        return UserNodeProtocol.Attach(scenario, setup);
    }

    public static bool IsRequest(string body) => body.Length <= MaxRequestLength && NodeLine.IsRequest(body);

    private static void CheckRanges(ScenarioJsonObject json, UserNodeOptions setup)
    {
        if (setup.ClientsPerNode is < 1 or > UserNodeOptions.MaxClientsPerNode)
        {
            json.AddError("clientsPerNode", $"must be from 1 to {UserNodeOptions.MaxClientsPerNode}");
        }

        var maxJoins = setup.HasServices ? 0 : UserNodeOptions.MaxNodes - setup.Nodes;
        if (setup.Joins < 0 || setup.Joins > maxJoins)
        {
            json.AddError("joins", $"must be from 0 to {maxJoins}");
        }

        if (setup.ClientTimeout < TimeSpan.FromMilliseconds(1) || setup.ClientTimeout > MaxSpan)
        {
            json.AddError("clientTimeoutMs", "must be from 1 to 600000");
        }

        if (setup.MaxClockSkew < TimeSpan.Zero || setup.MaxClockSkew > MaxSpan)
        {
            json.AddError("maxClockSkewMs", "must be from 0 to 600000");
        }
    }
}
