using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using GossipLab.Analysis.Runs;
using GossipLab.Analysis.Sweeps;
using GossipLab.Core.Primitives;
using GossipLab.Simulation.Scenarios;
using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace GossipLab.Services.Sweeps;

/// <summary>
/// Stores sweeps on disk, run by run, in one SQLite file. If the process is killed, only the latest runs are lost. When
/// the limit is reached, the oldest sweeps are deleted. If the disk fills up or the file turns out to be damaged,
/// sweeps go on: a run that is not stored is measured again when it is needed.
/// </summary>
public sealed class SweepArchive : IDisposable
{
    /// <summary>Maximum number of stored sweeps.</summary>
    public const int MaxSweeps = 100;

    private const string Tables = """
        PRAGMA journal_mode = WAL;
        PRAGMA synchronous = NORMAL;
        CREATE TABLE IF NOT EXISTS sweeps (id TEXT PRIMARY KEY, plan TEXT NOT NULL, begun INTEGER NOT NULL);
        CREATE TABLE IF NOT EXISTS runs (
            sweep TEXT NOT NULL, point INTEGER NOT NULL, run INTEGER NOT NULL, result TEXT NOT NULL,
            PRIMARY KEY (sweep, point, run)) WITHOUT ROWID;
        """;

    private readonly SqliteConnection _connection;
    private readonly TimeProvider _time;
    private readonly Action<string>? _failed;

    // The connection can be used by only one thread at a time: threads that store runs, and pages that list the sweeps.
    private readonly Lock _turn = new();

    /// <summary>Opens an archive. The file is created if it does not exist.</summary>
    /// <param name="path">The path of the file; null for an archive in memory.</param>
    /// <param name="time">The clock for the start times of sweeps.</param>
    /// <param name="failed">Receives the first failure after opening, as a message with the path and advice.</param>
    /// <exception cref="IOException">
    /// The file cannot be created or is not an archive; the message says which.
    /// </exception>
    public SweepArchive(string? path, TimeProvider time, Action<string>? failed = null)
    {
        _time = time;
        _failed = failed;
        IsOnDisk = path is not null;
        var source = new SqliteConnectionStringBuilder { DataSource = path ?? ":memory:", Pooling = false };
        _connection = new SqliteConnection(source.ToString());
        try
        {
            if (path is not null && Path.GetDirectoryName(Path.GetFullPath(path)) is { } folder)
            {
                Directory.CreateDirectory(folder);
            }

            _connection.Open();
            Run(Tables);
        }
        catch (Exception wrong) when (wrong is SqliteException or IOException or UnauthorizedAccessException)
        {
            _connection.Dispose();
            throw new IOException(Describe(path, wrong), wrong);
        }
    }

    /// <summary>The default path of the archive.</summary>
    public static string DefaultPath => Path.Combine(
        // DoNotVerify: otherwise the path of a missing folder would be empty, and the file would be created in the
        // current folder.
        Environment.GetFolderPath(
            Environment.SpecialFolder.LocalApplicationData, Environment.SpecialFolderOption.DoNotVerify),
        "gossiplab", "sweeps.db");

    /// <summary>Whether the sweeps are stored on disk and survive a restart. False after any failure.</summary>
    public bool IsOnDisk { get; private set; }

    /// <summary>
    /// Returns the id of a plan; equal for equal plans with the same engine and measurement versions.
    /// </summary>
    public static string IdOf(SweepPlan plan)
    {
        var text = $"{Scenario.EngineVersion}\n{MeasuredRun.Version}\n{SweepJson.Write(plan)}";
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)))[..16];
    }

    /// <summary>Opens a stored sweep to continue it, or starts a new one.</summary>
    /// <param name="plan">A valid plan.</param>
    public SweepLedger Open(SweepPlan plan)
    {
        var ledger = new SweepLedger(plan);
        var id = IdOf(plan);
        Attempt(() =>
        {
            Run("INSERT OR IGNORE INTO sweeps VALUES ($id, $plan, $begun)",
                ("$id", id), ("$plan", SweepJson.Write(plan)), ("$begun", _time.GetUtcNow().ToUnixTimeMilliseconds()));
            DeleteOldest(id);
        });
        Attempt(() =>
        {
            using var command = Command("SELECT point, run, result FROM runs WHERE sweep = $id", ("$id", id));
            using var reader = command.ExecuteReader();
            while (reader.Read())
            {
                // A damaged row is treated as missing: the run is measured again with the same result.
                _ = ParserGuard.FindError(() => ledger.Add(new RunCell(reader.GetInt32(0), reader.GetInt32(1)),
                    JsonSerializer.Deserialize<RunResult>(reader.GetString(2)) ?? throw new JsonException("null")));
            }
        });
        return ledger;
    }

    /// <summary>Returns the plan of a stored sweep, or null.</summary>
    /// <param name="id">The id of the sweep.</param>
    public SweepPlan? Find(string id) => List().FirstOrDefault(kept => kept.Id == id)?.Plan;

    /// <summary>Stores the results of several runs in one transaction.</summary>
    /// <param name="id">The id of the sweep.</param>
    /// <param name="findings">The results of the runs.</param>
    public void Store(string id, IReadOnlyList<(RunCell Cell, RunResult Result)> findings)
    {
        ArgumentNullException.ThrowIfNull(findings);
        Attempt(() =>
        {
            using var transaction = _connection.BeginTransaction();
            foreach (var (cell, result) in findings)
            {
                Run("INSERT OR REPLACE INTO runs VALUES ($id, $point, $run, $result)", ("$id", id),
                    ("$point", cell.Point), ("$run", cell.Run), ("$result", JsonSerializer.Serialize(result)));
            }

            transaction.Commit();
        });
    }

    /// <summary>Returns the stored sweeps, the newest first. Unreadable plans are omitted.</summary>
    public IReadOnlyList<KeptSweep> List()
    {
        var list = new List<KeptSweep>();
        Attempt(() =>
        {
            using var command = Command("""
                SELECT id, plan, begun, (SELECT count(*) FROM runs WHERE sweep = id) FROM sweeps
                ORDER BY begun DESC, id
                """);
            using var reader = command.ExecuteReader();
            while (reader.Read())
            {
                // SQLite reads the missing end of a cut page as zeros, so a row can have nulls or any number.
                _ = ParserGuard.FindError(() =>
                {
                    if (SweepJson.Read(reader.GetString(1), out _) is { } plan)
                    {
                        var begun = DateTimeOffset.FromUnixTimeMilliseconds(reader.GetInt64(2));
                        list.Add(new KeptSweep(reader.GetString(0), plan, reader.GetInt32(3), begun));
                    }
                });
            }
        });
        return list;
    }

    /// <inheritdoc/>
    public void Dispose() => _connection.Dispose();

    private static string Describe(string? path, Exception error)
    {
        var isDamaged = error is SqliteException { SqliteErrorCode: raw.SQLITE_CORRUPT or raw.SQLITE_NOTADB };
        var advice = isDamaged
            ? "Move the file away to begin a new one" : "Check the free space and the permissions of its folder";
        return $"sweeps cannot be stored in {path}: {error.Message.TrimEnd('.')}. {advice}";
    }

    // Later calls try again, because the disk may have room by then.
    private void Attempt(Action access)
    {
        lock (_turn)
        {
            try
            {
                access();
            }
            catch (SqliteException error)
            {
                if (IsOnDisk)
                {
                    IsOnDisk = false;
                    _failed?.Invoke(Describe(_connection.DataSource, error));
                }
            }
        }
    }

    private void DeleteOldest(string newest)
    {
        Run(string.Create(CultureInfo.InvariantCulture, $"""
            DELETE FROM sweeps WHERE id <> $id AND id NOT IN (
                SELECT id FROM sweeps WHERE id <> $id ORDER BY begun DESC, id LIMIT {MaxSweeps - 1});
            DELETE FROM runs WHERE sweep NOT IN (SELECT id FROM sweeps);
            """), ("$id", newest));
    }

    private void Run(string text, params ReadOnlySpan<(string Name, object Value)> parameters)
    {
        using var command = Command(text, parameters);
        command.ExecuteNonQuery();
    }

    private SqliteCommand Command(string text, params ReadOnlySpan<(string Name, object Value)> parameters)
    {
        var command = _connection.CreateCommand();
#pragma warning disable CA2100 // Every text is one of the constants above; values are passed as parameters.
        command.CommandText = text;
#pragma warning restore CA2100
        foreach (var (name, value) in parameters)
        {
            command.Parameters.AddWithValue(name, value);
        }

        return command;
    }
}

/// <summary>A stored sweep.</summary>
/// <param name="Id">The id of the sweep; equal for equal plans with the same engine version.</param>
/// <param name="Plan">The plan of the sweep.</param>
/// <param name="Runs">Number of stored runs.</param>
/// <param name="BegunAt">The time when the sweep was started.</param>
public sealed record KeptSweep(string Id, SweepPlan Plan, int Runs, DateTimeOffset BegunAt);
