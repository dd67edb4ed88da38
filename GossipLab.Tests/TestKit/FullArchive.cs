using GossipLab.Services.Sweeps;
using Microsoft.Data.Sqlite;

namespace GossipLab.Tests.TestKit;

/// <summary>A file of sweeps that can be opened, but refuses new rows as on a full disk.</summary>
internal static class FullArchive
{
    /// <summary>Creates the file and returns its path.</summary>
    /// <param name="folder">The folder of the file.</param>
    /// <param name="table">The table that refuses rows.</param>
    public static string CreateIn(string folder, string table = "runs")
    {
        var path = Path.Combine(folder, "sweeps.db");
        new SweepArchive(path, TimeProvider.System).Dispose();
        using var connection = new SqliteConnection($"Data Source={path};Pooling=False");
        connection.Open();
        using var command = connection.CreateCommand();
#pragma warning disable CA2100 // The name is a constant of a test.
        command.CommandText =
            $"CREATE TRIGGER no_room BEFORE INSERT ON {table} BEGIN SELECT RAISE(ABORT, 'disk is full'); END";
#pragma warning restore CA2100
        command.ExecuteNonQuery();
        return path;
    }
}
