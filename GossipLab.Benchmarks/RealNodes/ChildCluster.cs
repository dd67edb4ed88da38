using System.Globalization;
using GossipLab.Core.Protocol;

namespace GossipLab.Benchmarks.RealNodes;

/// <summary>A cluster of node processes with a temporary folder for their data.</summary>
public sealed class ChildCluster : IDisposable
{
    private readonly List<ChildNode> _nodes = [];
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("gossiplab-nodes");

    /// <summary>HTTP client for requests to the nodes.</summary>
    public HttpClient Client { get; } = new(new SocketsHttpHandler { UseProxy = false })
    {
        Timeout = TimeSpan.FromSeconds(30),
    };

    /// <summary>All nodes of the cluster, including stopped ones.</summary>
    public IReadOnlyList<ChildNode> Nodes => _nodes;

    /// <summary>Adds a node without starting it.</summary>
    /// <param name="contact">Node that the new node contacts to join; null for none.</param>
    /// <param name="flags">Command-line flags of the node.</param>
    public ChildNode Add(ChildNode? contact, params string[] flags)
    {
        string[] join = contact is null ? [] : ["--join", contact.Address];
        var node = new ChildNode(
            string.Create(CultureInfo.InvariantCulture, $"n{_nodes.Count}"), Client, [.. join, .. flags]);
        _nodes.Add(node);
        return node;
    }

    /// <summary>Returns the path of a data folder for a node.</summary>
    /// <param name="name">Name of the folder.</param>
    public string FolderOf(string name) => Path.Combine(_folder.FullName, name);

    /// <summary>Starts a number of nodes and waits until all of them know each other.</summary>
    /// <param name="count">Number of nodes.</param>
    /// <param name="flags">Command-line flags of the nodes.</param>
    public Task StartAsync(int count, params string[] flags) => StartAsync(count, _ => flags);

    /// <summary>Starts a number of nodes and waits until all of them know each other.</summary>
    /// <param name="count">Number of nodes.</param>
    /// <param name="flagsOf">Returns the command-line flags of the node with a number.</param>
    public async Task StartAsync(int count, Func<int, string[]> flagsOf)
    {
        Add(null, flagsOf(0)).Start();
        await UntilUpAsync(_nodes[0]);
        for (var index = 1; index < count; index++)
        {
            Add(_nodes[0], flagsOf(index)).Start();
        }

        foreach (var node in _nodes)
        {
            await UntilUpAsync(node);
        }

        foreach (var node in _nodes)
        {
            await UntilBelievedAsync(_nodes.Where(other => other != node), node, MemberState.Alive);
        }
    }

    private static Task<TimeSpan> UntilUpAsync(ChildNode node) => ChildNode.UntilAsync(() =>
    {
        node.MoveIfPortTaken();
        return node.IsUpAsync();
    });

    /// <summary>Waits until the observers believe another node to be in a given state.</summary>
    /// <returns>Time that it took.</returns>
    public static Task<TimeSpan> UntilBelievedAsync(
        IEnumerable<ChildNode> observers, ChildNode subject, MemberState state)
    {
        var waiting = observers.ToList();
        return ChildNode.UntilAsync(async () =>
        {
            while (waiting.Count > 0 && await waiting[^1].BeliefOfAsync(subject) == state)
            {
                waiting.RemoveAt(waiting.Count - 1);
            }

            return waiting.Count == 0;
        });
    }

    /// <summary>Waits until all nodes hold a value.</summary>
    /// <returns>Time that it took.</returns>
    public Task<TimeSpan> UntilAllHoldAsync(string value)
    {
        var waiting = _nodes.ToList();
        return ChildNode.UntilAsync(async () =>
        {
            while (waiting.Count > 0 && await waiting[^1].GetAsync() == value)
            {
                waiting.RemoveAt(waiting.Count - 1);
            }

            return waiting.Count == 0;
        });
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _nodes.ForEach(node => node.Dispose());
        Client.Dispose();
        _folder.Delete(recursive: true);
    }
}
