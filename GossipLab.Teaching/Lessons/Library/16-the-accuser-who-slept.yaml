slug: the-accuser-who-slept
number: 16
title: The accuser who slept
goal: See a pause from the inside, where everybody else seems to be silent.
chapter: Redis, Akka and Cassandra
why: >-
  A node does not feel its own pause. When it resumes, its clock has jumped, and nobody has answered for a long time.
minutes: 6
takeaway: >-
  A node that was paused sees silence everywhere. A detector should count silence only while it was listening.
scenario:
  name: the-accuser-who-slept
  seed: 3
  nodes: 6
  membership: { kind: akka }
  network: { latency: { kind: uniform, baseMs: 1, spreadMs: 1 } }
  commands: [ { atMs: 3000, do: pause-node, node: 3, durationMs: 8000 } ]
from: now >= 2.5
steps:
  - title: Akka wakes up
    text: >-
      An Akka node lists another as unreachable at phi 8: when no heartbeat response has come for 4.5 seconds. Now n3
      stands still for 8 seconds.
    show:
      lens: 3
      node: 3
      count:
        Accused by n3: count_at('Akka.Unreachable', n3)
    until: count_at('Akka.Unreachable', n3) > 0 || now >= 11.5
    at_most: 40
    ask:
      kind: number
      text: How many of the five healthy nodes does n3 accuse when it resumes?
      answer: count_at('Akka.Unreachable', n3)
      unit: nodes
      models:
        - text: The others are healthy. But n3 sent no heartbeats, so no responses wait for it.
          when: nodes - running
    explain: >-
      It accuses {count_at('Akka.Unreachable', n3)}. For n3, the last response of each is 8 seconds old, so it even
      takes itself for the leader. A second after this picture it has new responses, and lifts its records.
    claims:
      - says: so it even takes itself for the leader
        when: belief(n3, n0) == 'dead' && belief(n3, n1) == 'dead' && belief(n3, n2) == 'dead'
        percent: 80
      - says: "{count_at('Akka.Unreachable', n3)}. For n3"
        when: count_at('Akka.Unreachable', n3) >= 4
        percent: 80
      - says: A second after this picture
        when: live_members(n3) == 6
        until: now >= 12.5
      - says: The others are healthy. ... wait for it
        when: running == nodes && count_at('Akka.Unreachable', n3) > 0
        percent: 80
      - says: A node that was paused sees
        when: count_at('Akka.Unreachable', n3) > 0
        percent: 80
  - title: Cassandra wakes up
    text: >-
      A Cassandra node marks another as DOWN at phi 8, a silence of 20 seconds or so. It checks that once a second. Now
      n3 stands still for 30 seconds.
    change:
      membership: { kind: cassandra }
      commands: [ { atMs: 20000, do: pause-node, node: 3, durationMs: 30000 } ]
    from: now >= 46
    show:
      lens: 3
      node: 3
      count:
        Accused by n3: count_at('Cassandra.Convicted', n3)
        Mark n3 as DOWN: burying(n3)
    until: now >= 57
    at_most: 90
    ask:
      kind: number
      text: How many nodes does n3 accuse when it resumes?
      answer: count_at('Cassandra.Convicted', n3)
      unit: nodes
      models:
        - text: That would follow from the silence alone. But n3 notices that its own check is late.
          when: nodes - 1
    explain: >-
      It accuses {count_at('Cassandra.Convicted', n3)}. n3 sees that its check comes 30 seconds late, and judges nobody
      for 5 seconds. By then gossip has brought new versions.
    claims:
      - says: "{count_at('Cassandra.Convicted', n3)}. n3 sees ... new versions"
        when: count_at('Cassandra.LocalPause', n3) == 1 && count_at('Cassandra.Convicted', n3) == 0
        percent: 90
      - says: That would follow ... check is late
        when: count_at('Cassandra.LocalPause', n3) == 1
  - title: Redis wakes up
    text: >-
      A Redis node counts from the moment at which it sent a ping that is still unanswered. Its timeout is 5 seconds,
      and n3 stands still for 8.
    change: { membership: { kind: redis, redisNodeTimeoutMs: 5000 } }
    show:
      lens: 3
      node: 3
      count:
        Accused by n3: count_at('Redis.TimedOut', n3)
    until: now >= 14
    at_most: 40
    ask:
      kind: number
      text: How many nodes does n3 accuse when it resumes?
      answer: count_at('Redis.TimedOut', n3)
      unit: nodes
    explain: >-
      It accuses {count_at('Redis.TimedOut', n3)}. While it stood still, n3 sent no pings, so none is unanswered.
    claims:
      - says: "{count_at('Redis.TimedOut', n3)}. While it stood still ... is unanswered"
        when: count_at('Redis.TimedOut', n3) == 0
      - says: A detector should count
        when: count_at('Redis.TimedOut', n3) == 0 && count_about('Redis.TimedOut', n3) > 0
  - title: Akka sleeps too long
    text: >-
      When a node has been unreachable for 20 seconds, the leader of Akka downs it, so that the cluster can go on. Now
      n3 stands still for 30 seconds.
    change: { commands: [ { atMs: 3000, do: pause-node, node: 3, durationMs: 30000 } ] }
    show:
      subject: 3
      count:
        Running nodes: running
    until: now >= 37
    at_most: 60
    ask:
      kind: choice
      text: What happens when n3 resumes?
      options:
        - { text: it is a member again, when: "up(n3) && belief(n0, n3) == 'alive'" }
        - { text: it goes on as a cluster of its own, when: "up(n3) && belief(n0, n3) != 'alive'" }
        - { text: it shuts down, when: "!up(n3)" }
    explain: >-
      It shuts down. The leader had downed it {first('Akka.Downed') - 3} s after the start of the pause, and that is
      final. Only a restart brings it back.
    claims:
      - says: It shuts down. ... is final
        when: "!up(n3) && first('Akka.Downed') < 33"
      - says: Only a restart
        when: belief(n0, n3) == 'alive' && up(n3)
        until: now >= 50
        change:
          commands:
            - { atMs: 3000, do: pause-node, node: 3, durationMs: 30000 }
            - { atMs: 38000, do: restart-node, node: 3, keepDisk: true }
