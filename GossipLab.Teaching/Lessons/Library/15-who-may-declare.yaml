slug: who-may-declare
number: 15
title: Who may declare a death?
goal: Compare one observer, a majority, and each node for itself.
chapter: Redis, Akka and Cassandra
why: >-
  One bad cable should not remove a server. Whether it does depends on whose word counts.
minutes: 7
takeaway: >-
  If one observer decides, one bad link looks like a death. A majority ignores that link, but cannot decide when half of
  the nodes are gone. If each node decides for itself, the nodes disagree for a while.
scenario:
  name: who-may-declare
  seed: 4
  nodes: 6
  network: { latency: { kind: uniform, baseMs: 1, spreadMs: 1 } }
  commands: [ { atMs: 3000, do: cut-link, from: 4, to: 3, bothWays: true } ]
from: now >= 2.5
steps:
  - title: "Akka: one is enough"
    text: >-
      In Akka, nodes send each other heartbeats. Phi measures how unusual a silence is. At phi 8 a node records the
      other as unreachable, and gossip spreads the record. Now only the link between n3 and n4 is cut.
    change: { membership: { kind: akka } }
    show:
      subject: 3
      count:
        List n3 as unreachable: burying(n3)
    until: now >= 14
    at_most: 40
    ask:
      kind: number
      text: How many of the five other nodes list n3 as unreachable?
      answer: burying(n3)
      unit: nodes
      models:
        - text: Only n4 misses the responses of n3. But its record counts for everybody.
          when: nodes - 5
    explain: >-
      {burying(n3)}, although four of them still get responses from n3. One record is enough, and only its author can
      lift it. n3 records n4 in the same way, so the cut hits both ends.
    claims:
      - says: n3 records n4 ... both ends
        when: burying(n4) == 5 && count_at('Akka.Unreachable', n3) == 1
      - says: although four of them ... can lift it
        when: burying(n3) == 5 && count_about('Akka.Unreachable', n3) == 1
      - says: Only n4 misses the responses of n3. ... for everybody
        when: burying(n3) == 5 && count_about('Akka.Unreachable', n3) == 1
      - says: If one observer decides
        when: burying(n3) == 5 && running == nodes
  - title: "Redis: a majority"
    text: >-
      The same link is cut in a Redis Cluster with a node timeout of 5 seconds. "fail?" is the opinion of one node. Only
      a majority of the primaries turns it into "fail".
    change: { membership: { kind: redis, redisNodeTimeoutMs: 5000 } }
    show:
      subject: 3
      count:
        Flag "fail?": suspecting(n3)
        Flag "fail": burying(n3)
    until: now >= 18
    at_most: 40
    ask:
      kind: number
      text: How many nodes flag n3 as "fail"?
      answer: burying(n3)
      unit: nodes
    explain: >-
      {burying(n3)}. n4 flags n3 as "fail?" and says so in every ping, but it needs three more votes.
    claims:
      - says: "{burying(n3)}. n4 flags ... more votes"
        when: burying(n3) == 0 && suspecting(n3) == 1 && belief(n4, n3) == 'suspect'
  - title: "Redis: no majority left"
    text: All links work again, but three of the six primaries are killed at once.
    change:
      membership: { kind: redis, redisNodeTimeoutMs: 5000 }
      commands:
        - { atMs: 3000, do: kill-node, node: 3 }
        - { atMs: 3000, do: kill-node, node: 4 }
        - { atMs: 3000, do: kill-node, node: 5 }
    show:
      subject: 3
      count:
        Flag "fail?": suspecting(n3)
        Flag "fail": burying(n3)
    until: now >= 20
    at_most: 40
    ask:
      kind: choice
      text: Is n3 flagged as "fail"?
      options:
        - { text: "yes, all survivors agree", when: burying(n3) > 0 }
        - { text: "no, three votes are too few", when: burying(n3) == 0 }
    explain: >-
      No: a majority of six is four. The survivors cannot know whether the others have crashed or are only cut off, so
      they refuse writes.
    claims:
      - says: "No: a majority of six ... refuse writes"
        when: burying(n3) == 0 && suspecting(n3) == 3 && count('Redis.ClusterDown') == 3
      - says: A majority ignores that link
        when: burying(n3) == 0 && suspecting(n3) == 3
  - title: "Cassandra: each for itself"
    text: >-
      Each Cassandra node raises its version once a second, and gossip spreads the versions. A node marks another as
      DOWN when that version has stood still until its own phi reaches 8. It never tells anybody. n3 will be killed.
    change:
      membership: { kind: cassandra }
      commands: [ { atMs: 20000, do: kill-node, node: 3 } ]
    from: now >= 19.5
    show:
      subject: 3
      count:
        Seconds since the crash: max(0, now - 20)
        Mark n3 as DOWN: burying(n3)
    until: burying(n3) == 5
    at_most: 90
    ask:
      kind: number
      text: How many seconds pass between the first node's verdict and the last one's?
      answer: now - first('Cassandra.Convicted')
      tolerance: "1.5"
      unit: seconds
      timeline: { since: first verdict, seconds: 10 }
    explain: >-
      {now - first('Cassandra.Convicted')} s, and the first verdict came after {detection_time(n3)} s. Each of the
      {count('Cassandra.Convicted')} nodes waited for its own detector.
    claims:
      - says: and the first verdict came ... its own detector
        when: count('Cassandra.Convicted') == 5
      - says: If each node decides for itself
        when: now - first('Cassandra.Convicted') > 0.3
        percent: 90
