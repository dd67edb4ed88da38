using System.Runtime.CompilerServices;
using GossipLab.Core.Membership;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine.Tables;

namespace GossipLab.Tests.Simulation.Tables;

/// <summary>The matrix behaves like a dictionary, whatever the form of its columns.</summary>
public sealed class MemberColumnsTests
{
    private static readonly int[] Members = [0, 63, 64, 700];

    [Theory]
    [InlineData(1)]
    [InlineData(20)]
    [InlineData(600)]
    public void Entries_survive_while_columns_fill_empty_grow_and_are_restored(int nodes)
    {
        var (columns, rng) = (new MemberColumns<int>(), new Rng((ulong)nodes));
        var model = new Dictionary<(int Node, int Member), int>();
        foreach (var permille in (int[])[20, 900, 1_000, 3, 500, 0, 50, 1_000, 2, 1_000, 0])
        {
            columns.MakeRoomFor((nodes += 7) - 1);
            foreach (var key in Enumerable.Range(0, nodes).SelectMany(_ => Members, (node, member) => (node, member)))
            {
                var isWanted = rng.Below(1_000) < permille;
                if (isWanted && model.TryAdd(key, rng.Below(1_000)))
                {
                    columns.Add(key.node, key.member, model[key]);
                }
                else if (!isWanted && model.Remove(key))
                {
                    columns.Remove(key.node, key.member);
                }
            }

            Assert.Equal(model, EntriesOf(columns, nodes));
            columns = permille == 1_000 ? Restored(columns) : columns;
            Assert.Equal(model, EntriesOf(Restored(columns), nodes));
            Assert.True(Unsafe.IsNullRef(ref columns.Find(nodes, Members[0])));
        }
    }

    [Fact]
    public void A_crashed_node_keeps_its_suspicions_but_no_column()
    {
        var tables = new SharedTables(MembershipOptions.Lan);
        var (table, suspect) = (tables.Add(0), new NodeId(5));
        table.AddSuspicion(suspect, new Suspicion { Token = 7 });

        table.Freeze();

        Assert.Equal(7u, table.FindSuspicion(suspect).Token);
        Assert.Equal(-1, tables.Suspicions.NextMember(0, -1));
    }

    private static Dictionary<(int Node, int Member), int> EntriesOf(MemberColumns<int> columns, int nodes)
    {
        var entries = new Dictionary<(int Node, int Member), int>();
        for (var node = 0; node < nodes; node++)
        {
            for (var member = -1; (member = columns.NextMember(node, member)) >= 0;)
            {
                entries.Add((node, member), columns.Find(node, member));
            }
        }

        return entries;
    }

    private static MemberColumns<int> Restored(MemberColumns<int> columns)
    {
        var (saved, copy) = (new StateSerializer(), new MemberColumns<int>());
        columns.SyncState(saved, static (state, value) => state.Sync(value));
        copy.SyncState(saved.CreateReader(), static (state, value) => state.Sync(value));
        return copy;
    }
}
