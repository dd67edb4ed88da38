namespace GossipLab.Benchmarks.Tuning;

/// <summary>Counts failed probes and false deaths in the logs of running Serf agents, as a search does.</summary>
internal sealed class SerfObservations
{
    private readonly Lock _turn = new(); // Each agent's lines arrive on another thread.
    private readonly HashSet<(int Observer, string Subject)> _believedDead = [];
    private volatile bool _isCounting;

    public bool IsCounting
    {
        get => _isCounting;
        set => _isCounting = value;
    }

    /// <summary>Number of times that an agent learned of a member, itself included.</summary>
    public int Joins { get; private set; }

    public int FailedProbes { get; private set; }

    /// <summary>Number of episodes from the first agent that believes a member dead until none does.</summary>
    public int FalseDeaths { get; private set; }

    public void Read(int observer, string line)
    {
        lock (_turn)
        {
            if (WordAfter("EventMemberFailed: ") is { } failed)
            {
                if (IsCounting && _believedDead.All(pair => pair.Subject != failed))
                {
                    FalseDeaths++;
                }

                _believedDead.Add((observer, failed));
            }
            else if (WordAfter("EventMemberJoin: ") is { } joined)
            {
                Joins++;
                _believedDead.Remove((observer, joined));
            }
            else if (IsCounting && WordAfter("memberlist: Suspect ") is not null)
            {
                FailedProbes++;
            }
        }

        string? WordAfter(string marker) => line.Split(marker) is [_, var rest] ? rest.Split(' ')[0] : null;
    }
}
