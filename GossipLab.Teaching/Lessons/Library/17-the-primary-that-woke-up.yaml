slug: the-primary-that-woke-up
number: 17
title: The primary that woke up
goal: See how a replica takes over in Redis Cluster, and how an acknowledged write is lost.
chapter: Redis, Akka and Cassandra
why: >-
  A replica replaces a primary that seems dead. But a primary that was only frozen wakes up, and nobody has told it.
minutes: 5
takeaway: >-
  A primary acknowledges a write before any other node has seen it. If it was replaced meanwhile, that write is lost.
scenario:
  name: the-primary-that-woke-up
  seed: 2
  nodes: 6
  membership: { kind: redis, redisNodeTimeoutMs: 5000, redisReplicas: 1 }
  network: { latency: { kind: uniform, baseMs: 20, spreadMs: 10 } }
  commands:
    - { atMs: 4000, do: set-value, node: 1, value: 7 }
    - { atMs: 6000, do: pause-node, node: 1 }
    - { atMs: 20000, do: resume-node, node: 1 }
    - { atMs: 20000, do: set-value, node: 1, value: 9 }
steps:
  - title: A replica takes over
    text: >-
      Three Redis primaries have one replica each. n1 and its replica n0 form a shard, whose key has the value 7. The
      node timeout is 5 seconds. Now n1 freezes.
    from: now >= 5
    show:
      subject: 1
      count:
        Flag n1 as "fail": burying(n1)
        Votes for n0: count('Redis.Voted')
    until: count('Redis.Promoted') > 0
    at_most: 40
    ask:
      kind: number
      text: For how many seconds can nobody write this key?
      answer: first('Redis.Promoted') - 6
      tolerance: "1.5"
      unit: seconds
      timeline: { since: freeze, seconds: 20 }
      models:
        - text: That is the timeout alone. Then the primaries must agree, and the replica must be elected.
          when: 30 / nodes
    explain: >-
      For {first('Redis.Promoted') - 6} s. After {first('Redis.Majority') - 6} s, n1 was flagged as "fail". Then n0
      waited a moment, and won the votes of both other primaries.
    claims:
      - says: For {first('Redis.Promoted') - 6} s. ... both other primaries
        when: >-
          count_at('Redis.Promoted', n0) == 1 && count('Redis.Voted') == 2
          && first('Redis.VotesRequested') - first('Redis.Majority') >= 0.5
      - says: That is the timeout alone. ... must be elected
        when: first('Redis.Majority') - 6 > 5 && first('Redis.Promoted') > first('Redis.Majority')
    try:
      - { text: Valkey, change: { membership: { redisAsValkey: true } } }
  - title: The old primary wakes up
    text: >-
      n0 is the primary now, and n1 is still frozen. A client that is connected to n1 has sent it a write of 9, which
      waits in that connection. Now n1 resumes.
    from: now >= 19.5
    show:
      subject: value
      count:
        Nodes with 7: holders(7)
        Nodes with 9: holders(9)
    until: now >= 20.005
    at_most: 40
    ask:
      kind: choice
      text: What does n1 answer?
      options:
        - { text: it acknowledges the write, when: "value(n1) == 9" }
        - { text: it sends the client to n0, when: "count('Redis.WriteMoved') > 0" }
        - { text: it refuses the write, when: "count('Redis.WriteRefused') > 0" }
    explain: >-
      It acknowledges the write. n1 has not heard of the election yet, so it also sends n0 a copy. For a moment
      the key has two primaries: n1 with 9, and n0 with 7.
    claims:
      - says: It acknowledges the write. ... n0 with 7
        when: value(n1) == 9 && value(n0) == 7 && count('Redis.Promoted') == 1 && count('Redis.Demoted') == 0
      - says: A primary acknowledges a write before
        when: holders(9) == 1
  - title: What is left of the write
    text: >-
      n1 has told its client that 9 is written, and n0 still has 7. Both take themselves for the primary of this key.
      The copy of 9 is on its way to n0.
    from: now >= 20.005
    show:
      subject: value
      count:
        Nodes with 7: holders(7)
        Nodes with 9: holders(9)
    until: now >= 26
    at_most: 40
    ask:
      kind: choice
      text: Which value do both have in the end?
      options:
        - { text: "9, the last acknowledged write", when: holders(9) == 2 }
        - { text: "7, the older one", when: holders(7) == 2 }
    explain: >-
      n0 and n1 end with 7: the acknowledged 9 is lost. As the elected primary, n0 ignored the copy of 9. Then
      n1 became a replica, and replaced its data with a copy from n0.
    claims:
      - says: n0 and n1 end with ... a copy from n0
        when: holders(7) == 2 && count_at('Redis.Demoted', n1) == 1 && count_at('Redis.WriteLost', n1) == 1
      - says: If it was replaced meanwhile
        when: holders(9) == 2
        change: { membership: { redisNodeTimeoutMs: 15000 } }
