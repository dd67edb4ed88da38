using System.CommandLine;
using System.Text.Json;
using GossipLab.Analysis.Diagnosis;
using GossipLab.Services.Files;

namespace GossipLab.Cli;

/// <summary>Explains from logs why members were declared failed.</summary>
internal static class DiagnoseCommand
{
    private static readonly JsonSerializerOptions Indented = new() { WriteIndented = true };

    /// <summary>Creates the command.</summary>
    public static Command Create(Terminal terminal)
    {
        var files = new Argument<string[]>("files")
        {
            Description = "Logs of Serf, Consul, Nomad or a program with memberlist, best one per member, at level "
                + "DEBUG. Text, JSON or CSV, also as *.gz, *.xz, *.bz2, *.zst, *.zip, *.tgz or a folder; - reads "
                + "standard input. One of the files can be the configuration",
            Arity = ArgumentArity.OneOrMore,
        };
        var json = new Option<bool>("--json") { Description = "Prints the result as JSON" };
        var command = new Command(
            "diagnose", "Reads logs of a cluster and names the likely cause of suspected and failed members. It knows "
                + "Redis Cluster, Valkey, Cassandra, and programs with memberlist such as Consul.")
        {
            files, json,
        };
        command.SetAction(async (given, interrupt) =>
        {
            var reader = new LogFileReader { UnpacksAllFormats = true };
            foreach (var file in given.GetRequiredValue(files))
            {
                await ReadAsync(reader, file, interrupt);
            }

            var diagnosis = ClusterDiagnosis.Of(reader.Log.Finish()).WithSimulation();
            var answer = given.GetValue(json) ? Json(diagnosis) : DiagnosisReport.Write(diagnosis);
            await terminal.Out.WriteAsync(answer, CancellationToken.None);
            return diagnosis.Verdict == DiagnosisVerdict.NoLog ? ExitCode.InvalidInput : ExitCode.Done;
        });
        return command;
    }

    private static async Task ReadAsync(LogFileReader reader, string file, CancellationToken interrupt)
    {
        if (file == "-")
        {
            await using var input = Console.OpenStandardInput();
            await reader.ReadFileAsync("log", input, advanced: null, interrupt);
            return;
        }

        if (!Path.Exists(file))
        {
            throw new FormatException($"{file}: file not found");
        }

        try
        {
            await reader.ReadPathAsync(file, interrupt);
        }
        catch (InvalidDataException damaged)
        {
            throw new FormatException(damaged.Message, damaged);
        }
    }

    private static string NameOf(Enum value) => JsonNamingPolicy.KebabCaseLower.ConvertName($"{value}");

    private static object JsonOf(LikelyCause cause, ClusterLog log) => new
    {
        kind = NameOf(cause.Kind),
        members = cause.Members.Select(member => log.Members[member].Name),
        from = IncidentPeriod.Write(cause.Period.From),
        basis = NameOf(cause.Period.Basis),
        until = cause.Period.Until is { } end ? IncidentPeriod.Write(end) : null,
        status = NameOf(cause.Period.Status),
        stillAffected = cause.Affected.Select(member => log.Members[member].Name),
        lastSeen = cause.Period.LastSeen is { } last ? IncidentPeriod.Write(last) : null,
        mayEndEarlier = cause.Period.MayEndEarlier,
        explainedShare = Math.Round(cause.Share, 3),
        title = cause.Title,
        advice = string.Join(' ', cause.Steps),
        steps = cause.Steps,
        speaksFor = cause.For.Select(evidence => new { text = evidence.Text, lines = evidence.Lines }),
        speaksAgainst = cause.Against.Select(evidence => new { text = evidence.Text, lines = evidence.Lines }),
    };

    private static object JsonOf(AbsentMember absent, ClusterLog log) => new
    {
        member = log.Members[absent.Member].Name,
        kind = NameOf(absent.Kind),
        since = IncidentPeriod.Write(absent.Since.At),
        basis = NameOf(absent.Since.Basis),
        asOf = absent.AsOf is { } last ? IncidentPeriod.Write(last) : null,
        ranUntil = absent.RanUntil is { } own ? IncidentPeriod.Write(own) : null,
    };

    private static object JsonOf(EndState state, ClusterLog log) => new
    {
        at = IncidentPeriod.Write(state.At),
        text = state.Text,
        quorumLost = state.HasLostQuorum ? true : (bool?)null, // No log shows that a quorum lasts.
        absent = state.Absent.Where(one => one.AsOf is null).Select(one => JsonOf(one, log)),
        absentEarlier = state.Absent.Where(one => one.AsOf is not null).Select(one => JsonOf(one, log)),
    };

    private static string Json(ClusterDiagnosis diagnosis)
    {
        return JsonSerializer.Serialize(new
        {
            verdict = NameOf(diagnosis.Verdict),
            summary = diagnosis.Summary,
            coverage = diagnosis.Coverage,
            notes = diagnosis.Notes,
            dataRescue = diagnosis.Rescues,
            premise = diagnosis.Premise,
            state = diagnosis.State is { } state ? JsonOf(state, diagnosis.Log) : null,
            interruptions = diagnosis.Interruptions.Select(one => new
            {
                members = one.Members.Select(member => diagnosis.Log.Members[member].Name),
                from = IncidentPeriod.Write(one.From),
                basis = NameOf(one.Basis),
                until = one.Until is { } end ? IncidentPeriod.Write(end) : null,
                ongoing = one.IsOngoing,
                text = one.Text,
            }),
            causes = diagnosis.Causes.Select(cause => JsonOf(cause, diagnosis.Log)),
            otherIncidents = diagnosis.Others.Select(incident => JsonOf(incident, diagnosis.Log)),
            simulation = diagnosis.Check is not { } check ? null : new
            {
                summary = check.Summary,
                fits = check.Fits,
                withdrawn = check.IsRefuted,
                cannotTellFrom = check.Rivals.Where(rival => rival.IsMatch).Select(rival => NameOf(rival.Kind)),
            },
            messages = diagnosis.Log.Messages.Select(seen => new
            {
                message = seen.Note.Message,
                count = seen.Count,
                harmless = seen.Note.IsHarmless,
                meaning = seen.Note.Meaning,
            }),
            members = diagnosis.Log.Members.Where(member => !member.IsAddress).Select(member => member.Name),
            lines = diagnosis.Log.Lines,
            knownLines = diagnosis.Log.KnownLines,
            unknownWarnings = diagnosis.Log.UnknownWarnings is { } unknown
                ? new { text = unknown.Text, lines = unknown.Lines } : null,
            skippedEvents = diagnosis.Log.SkippedEvents,
        }, Indented) + "\n";
    }
}
