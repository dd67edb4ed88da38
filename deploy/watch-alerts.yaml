# Prometheus rules for "gossiplab watch --metrics". The job of the command is called "gossiplab-watch" here.
groups:
  - name: gossiplab-watch
    rules:
      - alert: GossipMembersDown
        expr: gossiplab_watch_verdict{verdict="down"} == 1
        for: 1m
        labels: { severity: critical }
        annotations: { summary: "The cluster has failed members, has no leader, or refuses writes." }
      - alert: GossipMembersDisagree
        expr: gossiplab_watch_verdict{verdict="disagree"} == 1
        for: 2m
        labels: { severity: critical }
        annotations: { summary: Members disagree about each other or the leader. The network may be partitioned. }
      # Also covers a verdict that alternates, so that the rules above never last long enough.
      - alert: GossipNotKnownHealthy
        expr: avg_over_time(gossiplab_watch_verdict{verdict="healthy"}[5m]) < 0.5
        for: 5m
        labels: { severity: warning }
        annotations: { summary: The cluster was not known to be healthy for most of the time. }
      - alert: GossipWatchMissing
        expr: absent(gossiplab_watch_verdict{job="gossiplab-watch"})
        for: 5m
        labels: { severity: warning }
        annotations: { summary: Nobody watches the cluster. }
      - alert: GossipFrequentRefutations
        expr: increase(gossiplab_watch_refutations_total[15m]) > 10
        labels: { severity: warning }
        annotations: { summary: Members are often suspected. They are overloaded or have a bad network. }
