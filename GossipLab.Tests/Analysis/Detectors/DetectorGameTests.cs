using GossipLab.Analysis.Detectors;
using GossipLab.Core.Primitives;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Protocols.Manual;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Tests.Analysis.Detectors;

/// <summary>"You are the detector": its faults, what the player can know, and the scores.</summary>
public sealed class DetectorGameTests
{
    private static readonly DetectorGame Game = new(1);

    private static IEnumerable<DetectorGame> Games =>
        Enumerable.Range(0, 100).Select(seed => new DetectorGame((ulong)seed));

    [Fact]
    public void Every_game_has_each_kind_of_fault_at_four_members_other_than_the_player() => Assert.All(Games, game =>
    {
        Assert.Empty(ScenarioValidator.Validate(game.Scenario));
        Assert.Equal(Enum.GetValues<GameFaultKind>(), game.Faults.Select(fault => fault.Kind).Distinct().Order());
        Assert.Equal(4, game.Faults.Select(fault => fault.Member).Except([DetectorGame.Player]).Count());
    });

    [Fact]
    public void The_seed_decides_the_faults()
    {
        Assert.Equal(Game.Faults, new DetectorGame(1).Faults);
        Assert.NotEqual(Game.Faults, new DetectorGame(2).Faults);
    }

    [Theory]
    [InlineData(GameFaultKind.Kill)]
    [InlineData(GameFaultKind.Pause)]
    [InlineData(GameFaultKind.CutLink)]
    public void Without_a_friend_all_faults_look_the_same(GameFaultKind kind)
    {
        var fault = First(kind);

        var contact = ContactOf(fault, after: 2.5);

        Assert.Equal(new MemberContact(fault.Member, contact.Silence, IsDeclaredDead: false), contact);
        Assert.True(contact.IsSilent);
    }

    [Theory]
    [InlineData(GameFaultKind.Kill, FriendAnswer.Unreached)]
    [InlineData(GameFaultKind.Pause, FriendAnswer.Unreached)]
    [InlineData(GameFaultKind.CutLink, FriendAnswer.Reached)]
    public void A_friend_tells_a_cut_link_from_a_kill_but_not_a_pause(GameFaultKind kind, FriendAnswer expected)
    {
        var fault = First(kind);

        var contact = ContactOf(fault, after: 2.9, After(fault, 1.6, DetectorGame.AskFriend(fault.Member)));

        Assert.Equal(expected, contact.Asked?.Answer);
    }

    [Fact]
    public void Asking_again_and_again_does_not_delay_the_report()
    {
        var kill = First(GameFaultKind.Kill);
        var ask = DetectorGame.AskFriend(kill.Member);

        var contact = ContactOf(kill, after: 3.2, After(kill, 2, ask), After(kill, 2.4, ask), After(kill, 2.8, ask));

        Assert.Equal(FriendAnswer.Unreached, contact.Asked?.Answer);
    }

    [Fact]
    public void A_player_who_does_nothing_has_no_false_death_and_misses_every_kill()
    {
        var score = Game.Score(Game.Scenario);

        Assert.Equal((0, null), (score.FalseDeaths, score.MeanDelay));
        Assert.Equal(Game.Faults.Count(fault => fault.Kind == GameFaultKind.Kill), score.MissedKills);
    }

    [Fact]
    public void A_player_who_declares_each_silent_member_dead_is_quick_and_often_wrong() => Assert.All(Games, game =>
    {
        var verdicts = game.Faults.Select(fault => After(fault, 2, DetectorGame.DeclareDead(fault.Member)));

        var score = game.Score(With(game, [.. verdicts]));

        Assert.Equal((0, TimeSpan.FromSeconds(2)), (score.MissedKills, score.MeanDelay));
        Assert.Equal(game.Faults.Count(fault => fault.Kind != GameFaultKind.Kill), score.FalseDeaths);
    });

    [Fact]
    public void A_verdict_long_before_the_kill_is_false_and_does_not_count_for_it()
    {
        var kill = First(GameFaultKind.Kill);

        var score = Game.Score(With(Game, After(kill, -2.5, DetectorGame.DeclareDead(kill.Member))));

        Assert.Equal((1, null), (score.FalseDeaths, score.DelayOf(kill)));
    }

    [Fact]
    public void A_member_that_answers_again_is_no_longer_listed_as_dead()
    {
        var pause = First(GameFaultKind.Pause);

        var contact = ContactOf(pause, after: 9.5, After(pause, 2, DetectorGame.DeclareDead(pause.Member)));

        Assert.Equal((false, false, true), (contact.IsSilent, contact.IsDeclaredDead, contact.WasRetracted));
    }

    [Fact]
    public void Every_rival_notices_every_kill_and_accuses_only_members_with_a_fault()
    {
        foreach (var game in Games.Take(30))
        {
            Assert.All(DetectorGame.Rivals.Select(game.Score), score =>
            {
                Assert.Equal(0, score.MissedKills);
                Assert.InRange(score.MeanDelay!.Value.TotalSeconds, 3, 15); // No kill was missed.
                Assert.Empty(score.Verdicts.Select(one => one.Member).Except(game.Faults.Select(one => one.Member)));
            });
        }
    }

    private static GameFault First(GameFaultKind kind) => Game.Faults.First(fault => fault.Kind == kind);

    private static TimedCommand After(GameFault fault, double seconds, ClusterCommand decision) =>
        new(TimeOf(fault, seconds), decision);

    private static Instant TimeOf(GameFault fault, double seconds) => fault.At + TimeSpan.FromSeconds(seconds);

    private static Scenario With(DetectorGame game, params TimedCommand[] decisions) =>
        game.Scenario with { Commands = [.. game.Scenario.Commands.Concat(decisions).OrderBy(timed => timed.At)] };

    private static MemberContact ContactOf(GameFault fault, double after, params TimedCommand[] decisions)
    {
        var cluster = new SimulatedCluster(With(Game, decisions));
        cluster.RunUntil(TimeOf(fault, after));
        return DetectorGame.ReadContacts(cluster).Single(contact => contact.Member == fault.Member);
    }
}
