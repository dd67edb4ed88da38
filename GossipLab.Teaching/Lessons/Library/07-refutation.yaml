slug: refutation
number: 7
title: Suspicion and refutation
goal: A suspicion gives a node time to answer, and only the node itself can refute it.
chapter: Detecting failures
why: >-
  A server that pauses for a few seconds looks exactly like one that has crashed.
minutes: 10
takeaway: >-
  Incarnations order the statements about a node. A healthy node can refute a suspicion because it can raise its own
  incarnation. After a long pause, such as a GC pause, the refutation comes too late to prevent a false death.
see: stall-false-death
scenario:
  name: refutation
  seed: 17
  nodes: 16
  membership: { kind: swim, preset: lan }
  network: { latency: { kind: uniform, baseMs: 5, spreadMs: 10 } }
  commands: [ { atMs: 4000, do: pause-node, node: 3, durationMs: 2500 } ]
steps:
  - title: The length of a suspicion
    text: >-
      n3 has crashed. A node that gets no answer suspects it, and waits: n3 may only be slow. The wait is at least
      {suspicion_time(nodes) / log10(nodes)} seconds × log10(N), and log10({nodes}) is {log10(nodes)}.
    change:
      commands: [ { atMs: 2000, do: kill-node, node: 3 } ]
    from: "!up(n3)"
    show:
      count:
        Seconds since suspected: now - first_about('Swim.Suspect.Accepted', n3)
        Believe n3 dead: burying(n3)
    until: burying(n3) > 0
    at_most: 120
    ask:
      kind: number
      text: How many seconds does a suspicion last at least, in a cluster of {nodes} nodes?
      answer: suspicion_time(nodes)
      tolerance: 0.2
      unit: seconds
      timeline: { since: suspicion, seconds: 30 }
      models:
        - text: That leaves out the logarithm of the number of nodes.
          when: rounded(suspicion_time(nodes) / log10(nodes))
        - text: That is the length if no other node confirms it.
          when: rounded(10 * suspicion_time(0)) / 10
    explain: >-
      {suspicion_time(nodes)} s here; up to {suspicion_time(0)} s while no other node confirms it. A refutation takes
      longer to spread in a larger cluster, so the wait grows with it.
    claims:
      - says: "{suspicion_time(nodes)} s here"
        when: >-
          first_about('Swim.Suspicion.Timeout', n3) - first_about('Swim.Suspect.Accepted', n3) >= suspicion_time(nodes)
          - 0.1 && first_about('Swim.Suspicion.Timeout', n3) - first_about('Swim.Suspect.Accepted', n3) <=
          suspicion_time(0) + 0.1
      - says: so the wait grows with it
        when: suspicion_time(nodes) > {suspicion_time(nodes)}
        change: { nodes: 100 }
      - says: That leaves out the logarithm of ... number of nodes
        when: abs(suspicion_time(nodes) - 4 * log10(nodes)) < 0.01
      - says: That is the length if no ... node confirms it
        when: suspicion_time(0) > suspicion_time(1)
    try:
      - { text: 100 nodes, change: { nodes: 100 } }
      - { text: "1,000 nodes", change: { nodes: 1000 } }
  - title: A short pause
    text: >-
      n3 pauses for 2.5 seconds, like a process in a long garbage collection. It answers no pings meanwhile.
    from: now >= 4
    show:
      subject: 3
      count:
        Suspect n3: suspecting(n3)
        Believe n3 dead: burying(n3)
    until: now >= 12
    at_most: 60
    ask:
      kind: number
      text: How many of the {nodes} nodes believe n3 dead at some time?
      answer: count_about('Swim.Suspicion.Timeout', n3) + count_about('Swim.Dead.Accepted', n3)
      unit: nodes
      models:
        - text: That counts a suspicion as a death. But a suspicion leaves time to answer.
          when: nodes - 1
    explain: >-
      {count_about('Swim.Suspect.Accepted', n3)} nodes suspected n3, and {false_deaths} believed it dead. A suspicion
      lasts {suspicion_time(nodes)} s or more, longer than the pause: n3 resumed in time to refute it.
    claims:
      - says: and {false_deaths} believed it dead ... in time to refute it
        when: false_deaths == 0 && suspicion_time(nodes) > 2.5
      - says: n3 resumed in time to refute it
        when: count_about('Swim.Suspect.Accepted', n3) > 0 && refutations > 0
        percent: 80
      - says: That counts a suspicion as a ... time to answer
        when: count_about('Swim.Suspect.Accepted', n3) > 0 && false_deaths == 0
        percent: 80
  - title: Incarnations
    text: >-
      Every statement about n3 carries its incarnation. It starts at 1, and only n3 raises it. The higher incarnation
      wins. Now n3 pauses twice, and is suspected each time.
    change:
      commands:
        - { atMs: 4000, do: pause-node, node: 3, durationMs: 3500 }
        - { atMs: 11000, do: pause-node, node: 3, durationMs: 3500 }
    from: now >= 4
    show:
      subject: 3
      count:
        Suspect n3: suspecting(n3)
        Incarnation of n3: incarnation(n3)
    until: now >= 18
    at_most: 60
    ask:
      kind: number
      text: What is n3's incarnation at the end?
      answer: incarnation(n3)
    explain: >-
      It rose from 1 to {incarnation(n3)}. Each time n3 learned that it was suspected, it announced "alive" with the
      next higher incarnation, and that overruled the accusation.
    claims:
      - says: It rose from 1 ... overruled the accusation
        when: incarnation(n3) > 1 && incarnation(n4) == 1 && suspecting(n3) == 0
        percent: 80
      - says: is suspected each time
        when: incarnation(n3) == 3
        percent: 75
  - title: The strongest statement
    text: >-
      n3 is cut off for 3 seconds, so old and new statements about it travel at the same time. Of any two, the same one
      must win on every node.
    change:
      commands:
        - { atMs: 4000, do: create-partition, name: p1, side: [3] }
        - { atMs: 7000, do: remove-partition, name: p1 }
    from: now >= 4
    show:
      subject: 3
      count:
        Suspect n3: suspecting(n3)
        Incarnation of n3: incarnation(n3)
    until: now >= 12
    at_most: 20
    ask:
      kind: order
      text: Order the statements about n3 from the weakest to the strongest.
      options:
        - text: dead, incarnation 1
          when: strength('dead', 1)
        - text: alive, incarnation 1
          when: strength('alive', 1)
        - text: alive, incarnation 2
          when: strength('alive', 2)
        - text: suspect, incarnation 1
          when: strength('suspect', 1)
    explain: >-
      At equal incarnations, the worse state wins: that is how an accusation spreads. A higher incarnation overrules
      them all, and only n3 can announce one. Here its refutation needed the next higher incarnation.
    claims:
      - says: At equal incarnations, the worse state wins ... only n3 can announce one
        when: >-
          strength('dead', 1) > strength('suspect', 1) && strength('suspect', 1) > strength('alive', 1) &&
          strength('alive', 2) > strength('dead', 1)
      - says: its refutation needed the next higher incarnation
        when: incarnation(n3) > 1
        percent: 80
      - says: Incarnations order the statements ... its own incarnation
        when: strength('alive', 2) > strength('suspect', 1) && suspecting(n3) == 0 && false_deaths == 0
        percent: 95
  - title: A long pause
    text: >-
      Now n3 pauses for 20 seconds. That is longer than most suspicions last in a cluster of {nodes} nodes.
    change:
      commands: [ { atMs: 4000, do: pause-node, node: 3, durationMs: 20000 } ]
    from: now >= 4.2
    show:
      subject: 3
      count:
        Suspect n3: suspecting(n3)
        Believe n3 dead: burying(n3)
    until: now >= 23
    at_most: 60
    ask:
      kind: number
      text: How many nodes believe n3 dead one second before it resumes?
      answer: burying(n3)
      tolerance: "1"
      unit: nodes
      models:
        - text: n3 itself does not believe it.
          when: nodes
    explain: >-
      {burying(n3)} nodes, and all are wrong: n3 is only paused. The first node declared it dead
      {broken_at('a-live-node-is-not-believed-dead') - 4} s into the pause. No detector can distinguish a dead node from
      one that is late.
    claims:
      - says: longer than most suspicions last
        when: first_about('Swim.Suspicion.Timeout', n3) < 23
      - says: "{burying(n3)} nodes, and all are wrong"
        when: up(n3) && burying(n3) > nodes / 2
      - says: The first node declared it dead
        when: "!holds('a-live-node-is-not-believed-dead')"
      - says: No detector can distinguish
        when: burying(n3) == {burying(n3)}
        change: { commands: [ { atMs: 4000, do: kill-node, node: 3 } ] }
      - says: n3 itself does not believe it
        when: belief(n3, n3) != 'dead' && burying(n3) < nodes
  - title: Refuting a death
    text: >-
      A pause of 20 seconds among {nodes} nodes, and this time n3 resumes. Pings and accusations are waiting for it, all
      about its old incarnation.
    change:
      nodes: 8
      commands: [ { atMs: 4000, do: pause-node, node: 3, durationMs: 20000 } ]
    from: now >= 4
    show:
      subject: 3
      count:
        Suspect n3: suspecting(n3)
        Believe n3 dead: burying(n3)
        Incarnation of n3: incarnation(n3)
    until: now >= 24 && burying(n3) == 0
    at_most: 240
    ask:
      kind: order
      text: In which order does this happen?
      options:
        - text: n3 raises its incarnation
          when: first_at('Swim.Self.Refuted', n3)
        - text: another node believes n3 dead
          when: broken_at('a-live-node-is-not-believed-dead')
        - text: another node believes n3 alive again
          when: first_about('Swim.Alive.Revives', n3)
        - text: another node suspects n3
          when: first_about('Swim.Suspect.Accepted', n3)
    explain: >-
      Suspected {first_about('Swim.Suspect.Accepted', n3) - 4} s after the pause began, believed dead after
      {broken_at('a-live-node-is-not-believed-dead') - 4} s, refuted after {first_at('Swim.Self.Refuted', n3) - 4} s and
      believed alive again after {first_about('Swim.Alive.Revives', n3) - 4} s. A higher incarnation overrules even
      "dead".
    claims:
      - says: Suspected ... even "dead"
        when: first_at('Swim.Self.Refuted', n3) >= 24 && burying(n3) == 0 && incarnation(n3) > incarnation(n4)
      - says: After a long pause
        when: first_at('Swim.Self.Refuted', n3) > broken_at('a-live-node-is-not-believed-dead')
  - title: Incarnations raised by others
    text: >-
      n3 is overloaded and answers late. A new rule seems helpful: a node that suspects n3 and then gets a late answer
      announces that n3 is alive, and raises its incarnation.
    change:
      membership: { accusersRaiseIncarnation: true }
      commands:
        - { atMs: 4000, do: slow-node, node: 3, delayMs: 1000 }
        - { atMs: 24000, do: slow-node, node: 3, delayMs: 0 }
    show:
      subject: 3
      count:
        Suspect n3: suspecting(n3)
        Incarnation of n3: incarnation(n3)
    from: now >= 4.2
    until: now >= 30
    at_most: 60
    ask:
      kind: choice
      text: Does n3 stay in control of its incarnation?
      options:
        - text: yes, nodes believe only incarnations that n3 has announced
          when: holds('only-owner-raises-incarnation')
        - text: no, nodes believe incarnations that n3 never had
          when: "!holds('only-owner-raises-incarnation')"
    explain: >-
      Nodes believed an incarnation that n3 had never announced. Its own statements are then outdated: it must raise its
      incarnation again and again, up to {incarnation(n3)}. That is why only the owner may raise it.
    claims:
      - says: Nodes believed an incarnation that n3 had never announced
        when: "!holds('only-owner-raises-incarnation')"
      - says: it must raise its incarnation again ... only the owner may raise it
        when: incarnation(n3) < {incarnation(n3)}
        change: { membership: { accusersRaiseIncarnation: false } }
        percent: 75
    try:
      - text: only n3 may
        change: { membership: { accusersRaiseIncarnation: false } }
        explain: >-
          Without the new rule, no node uses an incarnation before n3 has announced it, up to {incarnation(n3)}.
        claims:
          - says: Without the new rule, no node uses
            when: holds('only-owner-raises-incarnation')
