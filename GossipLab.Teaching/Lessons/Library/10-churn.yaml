slug: churn
number: 10
title: Churn and lost disks
goal: Views of the members are never fully up to date.
chapter: Partitions and churn
why: >-
  In a cloud, machines come and go all day. The list of members is never quite right.
minutes: 10
takeaway: >-
  While nodes come and go, views can differ, and most wrong beliefs are changes that no node has detected yet. A node
  that returns needs a higher incarnation than the one with which it died.
scenario:
  name: churn
  seed: 37
  nodes: 24
  membership: { kind: swim, preset: lan }
  network: { latency: { kind: uniform, baseMs: 5, spreadMs: 10 } }
  commands:
    - { atMs: 5000, do: kill-node, node: 16 }
    - { atMs: 10000, do: kill-node, node: 23 }
    - { atMs: 15000, do: restart-node, node: 16, keepDisk: true }
    - { atMs: 15000, do: kill-node, node: 13 }
    - { atMs: 20000, do: restart-node, node: 23, keepDisk: true }
    - { atMs: 20000, do: kill-node, node: 8 }
    - { atMs: 25000, do: restart-node, node: 13, keepDisk: true }
    - { atMs: 25000, do: kill-node, node: 5 }
    - { atMs: 30000, do: restart-node, node: 8, keepDisk: true }
    - { atMs: 30000, do: kill-node, node: 14 }
    - { atMs: 35000, do: restart-node, node: 5, keepDisk: true }
    - { atMs: 35000, do: kill-node, node: 22 }
    - { atMs: 40000, do: restart-node, node: 14, keepDisk: true }
    - { atMs: 40000, do: kill-node, node: 21 }
    - { atMs: 45000, do: restart-node, node: 22, keepDisk: true }
    - { atMs: 45000, do: kill-node, node: 20 }
    - { atMs: 50000, do: restart-node, node: 21, keepDisk: true }
    - { atMs: 50000, do: kill-node, node: 19 }
    - { atMs: 55000, do: restart-node, node: 20, keepDisk: true }
    - { atMs: 55000, do: kill-node, node: 11 }
    - { atMs: 60000, do: restart-node, node: 19, keepDisk: true }
    - { atMs: 60000, do: kill-node, node: 9 }
    - { atMs: 65000, do: restart-node, node: 11, keepDisk: true }
    - { atMs: 65000, do: kill-node, node: 3 }
    - { atMs: 70000, do: restart-node, node: 9, keepDisk: true }
    - { atMs: 70000, do: kill-node, node: 17 }
    - { atMs: 75000, do: restart-node, node: 3, keepDisk: true }
    - { atMs: 75000, do: kill-node, node: 4 }
    - { atMs: 80000, do: restart-node, node: 17, keepDisk: true }
    - { atMs: 80000, do: kill-node, node: 7 }
    - { atMs: 85000, do: restart-node, node: 4, keepDisk: true }
    - { atMs: 85000, do: kill-node, node: 18 }
    - { atMs: 90000, do: restart-node, node: 7, keepDisk: true }
    - { atMs: 90000, do: kill-node, node: 15 }
    - { atMs: 95000, do: restart-node, node: 18, keepDisk: true }
    - { atMs: 100000, do: restart-node, node: 15, keepDisk: true }
steps:
  - title: Constant churn
    text: >-
      Every 5 seconds one of {nodes} nodes crashes, and 10 seconds later it restarts. At 86 seconds, the belief of every
      running node about every other node is checked.
    show:
      panel: matrix
      count:
        Seconds: floor(now)
        Wrong beliefs (%): 100 * false_beliefs
    from: now >= 60
    until: now >= 86
    at_most: 150
    ask:
      kind: number
      text: How many of 100 beliefs are wrong at that moment?
      answer: 100 * false_beliefs
      tolerance: 2.5
      unit: beliefs
      models:
        - text: That would require every crash to be known at once. But detection takes seconds.
          when: 0 * nodes
    explain: >-
      {100 * false_beliefs} of 100. {nodes - running} nodes are down. The node that crashed six seconds ago is suspected
      by nearly all, the one that crashed one second ago by none. Views agree about the past, but they are always behind
      the present.
    claims:
      - says: "{nodes - running} nodes are down"
        when: nodes - running == 2 && false_beliefs > 0 && false_beliefs < 0.2
      - says: The node that crashed six seconds ago ... behind the present
        when: suspecting(n7) + burying(n7) >= running - 1 && suspecting(n18) == 0
        percent: 50
      - says: "{100 * false_beliefs} of 100."
        when: false_beliefs > 0
      - says: That would require every crash ... takes seconds
        when: "!up(n18) && burying(n18) == 0 && false_beliefs > 0"
  - title: A lost disk
    text: >-
      n3 pauses, is declared dead and refutes it. Later it crashes with incarnation {incarnation(n3)} and loses its
      disk. Now it restarts: a new node with an old name.
    change:
      commands:
        - { atMs: 4000, do: pause-node, node: 3, durationMs: 14000 }
        - { atMs: 60000, do: kill-node, node: 3 }
        - { atMs: 90000, do: restart-node, node: 3, keepDisk: false }
    from: now >= 89
    show:
      subject: 3
      count:
        Incarnation of n3: incarnation(n3)
        Believe n3 dead: burying(n3)
    until: now >= 96
    at_most: 200
    ask:
      kind: number
      text: What is n3's incarnation at the end?
      answer: incarnation(n3)
      tolerance: "1"
      models:
        - text: That is the first incarnation of a new node. But "dead" with a higher incarnation would always win.
          when: incarnation(n4)
    explain: >-
      {incarnation(n3)}. The first update that n3 received was that it is dead, with its old incarnation. It announced
      "alive" with the next one. A node learns its own incarnation from its accusers. {burying(n3)} nodes still believe
      it dead.
    claims:
      - says: "{incarnation(n3)}. ... still believe it dead"
        when: incarnation(n3) > incarnation(n4) && burying(n3) == 0 && count_at('Swim.Self.Refuted', n3) > 1
      - says: A node that returns needs
        when: burying(n3) == running && incarnation(n3) < {incarnation(n3)}
        until: now >= 85
      - says: is declared dead and refutes it
        when: false_deaths > 0 && incarnation(n3) > incarnation(n4)
        until: now >= 59
      - says: That is the first incarnation of ... would always win
        when: incarnation(n3) > incarnation(n4)
  - title: A surviving disk
    text: >-
      The same events, but now n3 stores its incarnation on a disk that survives, and announces the next one when it
      restarts. By default, as in memberlist, it does not.
    change:
      membership: { keepIncarnation: true }
      commands:
        - { atMs: 4000, do: pause-node, node: 3, durationMs: 14000 }
        - { atMs: 60000, do: kill-node, node: 3 }
        - { atMs: 90000, do: restart-node, node: 3, keepDisk: true }
    from: now >= 89
    show:
      subject: 3
      count:
        Incarnation of n3: incarnation(n3)
        Believe n3 dead: burying(n3)
    until: now > 90 && burying(n3) == 0
    at_most: 200
    ask:
      kind: number
      text: How many seconds after its restart does the last node believe n3 alive again?
      answer: now - 90
      tolerance: 1
      unit: seconds
      timeline: { since: restart, seconds: 30 }
      models:
        - text: >-
            That is the time between full state exchanges. But n3 exchanges its state as soon as it joins, and gossip
            does the rest.
          when: sync_interval
    explain: >-
      {now - 90} s. It joined with an incarnation that overrules its death, so no correction was needed, and the update
      "n3 is alive" spread like any other.
    claims:
      - says: "{now - 90} s. ... spread like any other"
        when: now - 90 < 5 && incarnation(n3) > incarnation(n4) && count_at('Swim.Self.Refuted', n3) == 1
      - says: That is the time between full ... does the rest
        when: now - 90 < sync_interval / 4
  - title: A power failure
    text: >-
      At 30 seconds a power failure ends all {nodes} processes; one second later all of them restart with empty disks.
      Each joins through a node that runs.
    change:
      commands:
        - { atMs: 30000, do: kill-node, node: 0 }
        - { atMs: 30000, do: kill-node, node: 1 }
        - { atMs: 30000, do: kill-node, node: 2 }
        - { atMs: 30000, do: kill-node, node: 3 }
        - { atMs: 30000, do: kill-node, node: 4 }
        - { atMs: 30000, do: kill-node, node: 5 }
        - { atMs: 30000, do: kill-node, node: 6 }
        - { atMs: 30000, do: kill-node, node: 7 }
        - { atMs: 30000, do: kill-node, node: 8 }
        - { atMs: 30000, do: kill-node, node: 9 }
        - { atMs: 30000, do: kill-node, node: 10 }
        - { atMs: 30000, do: kill-node, node: 11 }
        - { atMs: 30000, do: kill-node, node: 12 }
        - { atMs: 30000, do: kill-node, node: 13 }
        - { atMs: 30000, do: kill-node, node: 14 }
        - { atMs: 30000, do: kill-node, node: 15 }
        - { atMs: 30000, do: kill-node, node: 16 }
        - { atMs: 30000, do: kill-node, node: 17 }
        - { atMs: 30000, do: kill-node, node: 18 }
        - { atMs: 30000, do: kill-node, node: 19 }
        - { atMs: 30000, do: kill-node, node: 20 }
        - { atMs: 30000, do: kill-node, node: 21 }
        - { atMs: 30000, do: kill-node, node: 22 }
        - { atMs: 30000, do: kill-node, node: 23 }
        - { atMs: 31000, do: restart-node, node: 0, keepDisk: false }
        - { atMs: 31000, do: restart-node, node: 1, keepDisk: false }
        - { atMs: 31000, do: restart-node, node: 2, keepDisk: false }
        - { atMs: 31000, do: restart-node, node: 3, keepDisk: false }
        - { atMs: 31000, do: restart-node, node: 4, keepDisk: false }
        - { atMs: 31000, do: restart-node, node: 5, keepDisk: false }
        - { atMs: 31000, do: restart-node, node: 6, keepDisk: false }
        - { atMs: 31000, do: restart-node, node: 7, keepDisk: false }
        - { atMs: 31000, do: restart-node, node: 8, keepDisk: false }
        - { atMs: 31000, do: restart-node, node: 9, keepDisk: false }
        - { atMs: 31000, do: restart-node, node: 10, keepDisk: false }
        - { atMs: 31000, do: restart-node, node: 11, keepDisk: false }
        - { atMs: 31000, do: restart-node, node: 12, keepDisk: false }
        - { atMs: 31000, do: restart-node, node: 13, keepDisk: false }
        - { atMs: 31000, do: restart-node, node: 14, keepDisk: false }
        - { atMs: 31000, do: restart-node, node: 15, keepDisk: false }
        - { atMs: 31000, do: restart-node, node: 16, keepDisk: false }
        - { atMs: 31000, do: restart-node, node: 17, keepDisk: false }
        - { atMs: 31000, do: restart-node, node: 18, keepDisk: false }
        - { atMs: 31000, do: restart-node, node: 19, keepDisk: false }
        - { atMs: 31000, do: restart-node, node: 20, keepDisk: false }
        - { atMs: 31000, do: restart-node, node: 21, keepDisk: false }
        - { atMs: 31000, do: restart-node, node: 22, keepDisk: false }
        - { atMs: 31000, do: restart-node, node: 23, keepDisk: false }
    from: now >= 29
    hint: The stage shows the cluster as n1 sees it.
    show:
      lens: 1
      panel: matrix
      count:
        Members alive for n1: live_members(n1)
        Running nodes: running
    until: now >= 60
    at_most: 100
    ask:
      kind: number
      text: How many members does n1 believe alive half a minute later?
      answer: live_members(n1)
      tolerance: "1"
      unit: members
      models:
        - text: No node was left that remembered a death, so no node is believed dead.
          when: nodes - running
    explain: >-
      {live_members(n1)} of {running}. Only running nodes remember deaths. When all of them lose their state at once,
      the cluster starts from scratch, and {100 * false_beliefs} of 100 beliefs are wrong.
    claims:
      - says: "{live_members(n1)} of {running}. ... of 100 beliefs are wrong"
        when: live_members(n1) == nodes && false_beliefs == 0
      - says: No node was left that remembered ... is believed dead
        when: deaths == 0 && live_members(n1) == nodes
  - title: More frequent exchanges
    text: >-
      The churn of the first step again. Each node also exchanges its full state with another one, every {sync_interval}
      seconds by default. Would more frequent exchanges make the beliefs more accurate?
    show:
      count:
        Wrong beliefs (%): 100 * false_beliefs
    from: now >= 74
    until: now >= 86
    at_most: 150
    ask:
      kind: curve
      text: Draw how many of 100 beliefs are wrong, by the seconds between two such exchanges.
      most: sync_interval / 2
      along: seconds between exchanges
      unit: beliefs
      tolerance: "1"
      options:
        - { text: "5", when: 100 * false_beliefs, change: { membership: { syncIntervalMs: 5000 } } }
        - { text: "30", when: 100 * false_beliefs }
        - { text: never, when: 100 * false_beliefs, change: { membership: { syncIntervalMs: 0 } } }
    explain: >-
      It makes no difference. Updates spread fast enough; the wrong beliefs are about changes that no node has detected
      yet, because a crash must first be detected by a ping. Only a faster detector helps.
    claims:
      - says: It makes no difference ... detected by a ping
        when: abs(false_beliefs - {false_beliefs}) < 0.02
        change: { membership: { syncIntervalMs: 5000 } }
        percent: 90
      - says: Only a faster detector helps
        when: false_beliefs < {false_beliefs}
        change: { membership: { probeIntervalMs: 250, probeTimeoutMs: 125 } }
        percent: 90
      - says: While nodes come and go
        when: suspecting(n18) == 0 && running > false_beliefs * running * (nodes - 1) / 2
        percent: 90
    try:
      - text: ping four times as often
        change: { membership: { probeIntervalMs: 250, probeTimeoutMs: 125 } }
        explain: >-
          {100 * false_beliefs} of 100. That helps: a crash is detected sooner. It costs four times the pings, and a
          node that only pauses is also declared dead sooner.
        claims:
          - says: "{100 * false_beliefs} of 100. That helps"
            when: false_beliefs < {false_beliefs}
            percent: 90
          - says: It costs four times the pings ... declared dead sooner
            when: messages_of('ping') > 3 * {messages_of('ping')} && suspicion_time(nodes) < {suspicion_time(nodes)}
          - says: "{100 * false_beliefs} of 100."
            when: false_beliefs < 0.1
      - text: ping every 4 seconds
        change: { membership: { probeIntervalMs: 4000 } }
        explain: >-
          {100 * false_beliefs} of 100. With rare pings the beliefs are out of date, no matter how often the nodes
          exchange them.
        claims:
          - says: "{100 * false_beliefs} of 100. ... exchange them"
            when: false_beliefs >= {false_beliefs}
            percent: 90
