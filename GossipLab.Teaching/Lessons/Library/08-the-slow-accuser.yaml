slug: the-slow-accuser
number: 8
title: The slow node that suspects all others
goal: A node should check itself before it suspects others.
chapter: Detecting failures
why: >-
  Under load, one overloaded server can declare many healthy ones dead.
minutes: 10
takeaway: >-
  A node that gets no answers should doubt itself first. With Lifeguard's health score and longer suspicions, an
  overloaded node waits longer and declares far fewer healthy nodes dead.
scenario:
  name: the-slow-accuser
  seed: 23
  nodes: 32
  membership: { kind: swim, preset: lan, healthAwareProbe: false, dynamicSuspicion: false, buddySystem: false }
  network: { latency: { kind: uniform, baseMs: 5, spreadMs: 10 } }
  commands:
    - { atMs: 5000, do: slow-node, node: 7, delayMs: 700 }
    - { atMs: 25000, do: slow-node, node: 7, delayMs: 0 }
steps:
  - title: An overloaded node
    text: >-
      All {nodes} nodes run, but for 20 seconds n7 needs 700 ms for every message. It pings others on time, and their
      answers wait unread in its queue.
    show:
      lens: 7
      subject: all
      count:
        Unanswered pings of n7: count_at('Swim.Probe.Failed', n7)
    hint: The stage shows the cluster as n7 sees it.
    from: now >= 5
    until: now >= 24.5
    at_most: 60
    ask:
      kind: number
      text: How many of its pings does n7 believe unanswered?
      answer: count_at('Swim.Probe.Failed', n7)
      tolerance: 3
      unit: pings
      models:
        - text: The other nodes are healthy and answer at once. But n7 reads the answers too late.
          when: nodes - running
    explain: >-
      n7 believes that {count_at('Swim.Probe.Failed', n7)} pings were not answered, about one per second. Each time n7
      told the others that a healthy node may be dead. In fact all nodes run, and only n7 is overloaded.
    claims:
      - says: about one per second
        when: count_at('Swim.Probe.Failed', n7) >= 13 && count_at('Swim.Probe.Failed', n7) <= 20
      - says: Each time n7 told the others ... only n7 is overloaded
        when: running == nodes && nodes - live_members(n7) >= 3
      - says: The other nodes are healthy and ... answers too late
        when: running == nodes && lost == 0 && count_at('Swim.Probe.Failed', n7) > 0
  - title: False deaths
    text: >-
      The same overload, seen from outside. The accused nodes refute, but n7 reads that late, too. After
      {suspicion_time(0)} seconds of suspicion it declares a node dead.
    show:
      subject: all
      panel: matrix
      count:
        Deaths declared by n7: count_at('Swim.Suspicion.Timeout', n7)
        Refutations: refutations
    from: now >= 5
    until: now >= 24.5
    at_most: 60
    ask:
      kind: number
      text: How many deaths does n7 declare by the end?
      answer: count_at('Swim.Suspicion.Timeout', n7)
      tolerance: 3
      unit: deaths
      models:
        - text: No node died. But n7 declares what it believes.
          when: nodes - running
        - text: >-
            That is the number of accusations. But the latest suspicions have not ended yet.
          when: count_at('Swim.Probe.Failed', n7)
    explain: >-
      n7 declared {count_at('Swim.Suspicion.Timeout', n7)} deaths, and every one is wrong. The accused nodes have to
      refute it. n7 also answers others too late, so they suspect it, and even declare it dead. One overloaded node
      disturbs the whole cluster.
    claims:
      - says: and every one is wrong
        when: running == nodes && count_at('Swim.Suspicion.Timeout', n7) >= 5
      - says: The accused nodes have to refute it
        when: refutations >= 5
      - says: n7 also answers others too late ... the whole cluster
        when: count_about('Swim.Suspect.Accepted', n7) >= 5 && count_about('Swim.Suspicion.Timeout', n7) > 0
      - says: No node died. But n7 declares what it believes
        when: running == nodes && count_at('Swim.Suspicion.Timeout', n7) > 0
      - says: That is the number of accusations. ... not ended yet
        when: count_at('Swim.Suspicion.Timeout', n7) < count_at('Swim.Probe.Failed', n7) && suspicions > 0
  - title: The health score
    text: >-
      With Lifeguard a node rates itself, from 0 (healthy) to 7. An unanswered ping raises this score by up to
      {helpers}; an answer lowers it by 1. It waits score + 1 times as long.
    show:
      subject: all
      count:
        Health score of n7: health(n7)
        Unanswered pings of n7: count_at('Swim.Probe.Failed', n7)
    change: { membership: { healthAwareProbe: true, dynamicSuspicion: true, buddySystem: true } }
    from: now >= 5
    until: now >= 15
    at_most: 60
    ask:
      kind: number
      text: What is n7's health score after 10 seconds of overload?
      answer: health(n7)
      tolerance: 1
      models:
        - text: That is the score of a healthy node.
          when: health(n8)
    explain: >-
      n7's score is {health(n7)}, n8's {health(n8)}. n7 now waits {health(n7) + 1} times as long for an answer, and it
      has had {count_at('Swim.Probe.Failed', n7)} pings without an answer instead of about one per second.
    claims:
      - says: n7's score is
        when: health(n7) > 2 && health(n8) <= 1
      - says: instead of about one per second
        when: count_at('Swim.Probe.Failed', n7) > {count_at('Swim.Probe.Failed', n7)}
        change: { membership: { healthAwareProbe: false } }
      - says: That is the score of a healthy node
        when: health(n8) <= 1 && health(n7) > health(n8)
  - title: With all of Lifeguard
    text: >-
      The same 20 seconds of overload, now with all parts of Lifeguard. Without Lifeguard n7 declared a dozen healthy
      nodes dead.
    show:
      lens: 7
      subject: all
      count:
        Unanswered pings of n7: count_at('Swim.Probe.Failed', n7)
        Deaths declared by n7: count_at('Swim.Suspicion.Timeout', n7)
    change: { membership: { healthAwareProbe: true, dynamicSuspicion: true, buddySystem: true } }
    from: now >= 5
    hint: The stage shows the cluster as n7 sees it.
    until: now >= 40
    at_most: 60
    ask:
      kind: number
      text: How many healthy nodes does n7 declare dead now?
      answer: count_at('Swim.Suspicion.Timeout', n7)
      tolerance: 1
      unit: deaths
      models:
        - text: >-
            That is the number of accusations. But an unconfirmed suspicion now lasts far longer, and the refutation
            arrives in time.
          when: count_at('Swim.Probe.Failed', n7)
    explain: >-
      n7 declared {count_at('Swim.Suspicion.Timeout', n7)} healthy nodes dead. It accused
      {count_at('Swim.Probe.Failed', n7)} times, and no node confirmed it. With Lifeguard an unconfirmed suspicion lasts
      {suspicion_time(0)} s, long enough for every refutation.
    claims:
      - says: Without Lifeguard n7 declared a dozen healthy nodes dead
        when: count_at('Swim.Suspicion.Timeout', n7) >= 8 && count_at('Swim.Suspicion.Timeout', n7) <= 16
        change: { membership: { healthAwareProbe: false, dynamicSuspicion: false, buddySystem: false } }
      - says: "n7 declared {count_at('Swim.Suspicion.Timeout', n7)} ... long enough for every refutation"
        when: count_at('Swim.Suspicion.Timeout', n7) == 0
        percent: 90
      - says: should doubt itself first ... healthy nodes dead
        when: count_at('Swim.Suspicion.Timeout', n7) > 4 * {count_at('Swim.Suspicion.Timeout', n7)}
        change: { membership: { healthAwareProbe: false, dynamicSuspicion: false, buddySystem: false } }
      - says: That is the number of accusations. ... arrives in time
        when: count_at('Swim.Suspicion.Timeout', n7) == 0 && suspicion_time(0) > 4 * suspicion_time(nodes)
        percent: 90
    try:
      - text: health score only
        change: { membership: { dynamicSuspicion: false, buddySystem: false } }
        explain: >-
          n7 declared {count_at('Swim.Suspicion.Timeout', n7)} healthy nodes dead. It accused only
          {count_at('Swim.Probe.Failed', n7)} times, but each suspicion lasted {suspicion_time(0)} s, too short for n7
          to read the refutation.
        claims:
          - says: "n7 declared {count_at('Swim.Suspicion.Timeout', n7)} ... to read the refutation"
            when: count_at('Swim.Suspicion.Timeout', n7) > {count_at('Swim.Suspicion.Timeout', n7)}
      - text: long suspicions only
        change: { membership: { healthAwareProbe: false, buddySystem: false } }
        explain: >-
          n7 declared {count_at('Swim.Suspicion.Timeout', n7)} healthy nodes dead. It accused
          {count_at('Swim.Probe.Failed', n7)} times, as before, but every refutation came in time: an unconfirmed
          suspicion lasts {suspicion_time(0)} s.
        claims:
          - says: "n7 declared {count_at('Swim.Suspicion.Timeout', n7)} ... lasts {suspicion_time(0)} s"
            when: >-
              count_at('Swim.Suspicion.Timeout', n7) <= 1 && count_at('Swim.Probe.Failed', n7) >
              {count_at('Swim.Probe.Failed', n7)}
  - title: Confirmations
    text: >-
      A single accuser may be overloaded itself, so a suspicion is long at first. Each other node that also gets no
      answer confirms it and shortens it. Now n9 really crashes.
    change:
      nodes: 12
      membership: { healthAwareProbe: true, dynamicSuspicion: true, buddySystem: true }
      commands: [ { atMs: 5000, do: kill-node, node: 9 } ]
    show:
      subject: 9
      count:
        Unanswered pings to n9: count_about('Swim.Probe.Failed', n9)
    from: now >= 5
    until: burying(n9) == running
    at_most: 90
    ask:
      kind: curve
      text: Draw how long a suspicion lasts, by the number of other nodes that confirm it.
      most: suspicion_time(0)
      along: confirmations
      unit: seconds
      tolerance: suspicion_time(0) / 12
      options:
        - { text: "0", when: suspicion_time(0) }
        - { text: "1", when: suspicion_time(1) }
        - { text: "2", when: suspicion_time(2) }
        - { text: "3", when: suspicion_time(3) }
    explain: >-
      From {suspicion_time(0)} s without a confirmation to {suspicion_time(1)} s with one and {suspicion_time(2)} s with
      two. More do not shorten it: the suspect needs time to refute. One slow node stays alone; a real crash is
      confirmed by many nodes.
    claims:
      - says: From {suspicion_time(0)} s ... time to refute
        when: >-
          suspicion_time(0) > suspicion_time(1) && suspicion_time(1) > suspicion_time(2) && suspicion_time(3) ==
          suspicion_time(2)
      - says: a real crash is confirmed by many nodes
        when: first_about('Swim.Suspicion.Timeout', n9) - first_about('Swim.Suspect.Accepted', n9) < suspicion_time(1)
  - title: The cost of longer suspicions
    text: >-
      n9 crashes among {nodes} nodes. An unconfirmed suspicion lasts {suspicion_time(0)} s here, a confirmed one
      {suspicion_time(2)} s. Does that delay the detection of a real crash?
    change:
      membership: { healthAwareProbe: true, dynamicSuspicion: true, buddySystem: true }
      commands: [ { atMs: 5000, do: kill-node, node: 9 } ]
    from: now >= 5
    show:
      count:
        Seconds since the crash: now - 5
        Believe n9 dead: burying(n9)
    until: burying(n9) == running
    at_most: 90
    ask:
      kind: number
      text: How many seconds pass from n9's crash until the first node believes it dead?
      answer: detection_time(n9)
      tolerance: 2
      unit: seconds
      timeline: { since: crash, seconds: 40 }
      models:
        - text: That is the length of an unconfirmed suspicion. But many nodes get no answer from n9 and confirm it.
          when: suspicion_time(0)
        - text: That is the length with one confirmation. Two confirmations shorten it to the minimum.
          when: suspicion_time(1)
    explain: >-
      It took {detection_time(n9)} s, of which {suspicion_time(2)} s were the suspicion: two confirmations soon
      shortened it to the minimum. Lifeguard costs hardly any time when a node is really dead.
    claims:
      - says: s were the suspicion
        when: >-
          first_about('Swim.Suspicion.Timeout', n9) - first_about('Swim.Suspect.Accepted', n9) < suspicion_time(2) + 1
      - says: Lifeguard costs hardly any time
        when: abs(detection_time(n9) - {detection_time(n9)}) < 3
        change: { membership: { healthAwareProbe: false, dynamicSuspicion: false, buddySystem: false } }
      - says: That is the length of an ... and confirm it
        when: detection_time(n9) < suspicion_time(0)
      - says: That is the length with one ... to the minimum
        when: detection_time(n9) < suspicion_time(1) && suspicion_time(2) == suspicion_time(nodes)
    try:
      - text: without Lifeguard
        change: { membership: { healthAwareProbe: false, dynamicSuspicion: false, buddySystem: false } }
        explain: >-
          It took {detection_time(n9)} s, of which {suspicion_time(0)} s were the suspicion. With Lifeguard the time is
          the same, if two confirmations arrive in time.
        claims:
          - says: "{detection_time(n9)} s, of which"
            when: >-
              first_about('Swim.Suspicion.Timeout', n9) - first_about('Swim.Suspect.Accepted', n9) < suspicion_time(0) +
              1
          - says: With Lifeguard the time is the same
            when: abs(detection_time(n9) - {detection_time(n9)}) < 3
