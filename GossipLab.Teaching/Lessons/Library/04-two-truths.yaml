slug: two-truths
number: 4
title: One generation, two values
goal: A counter on each node is not a version; equal generations can hide different values.
chapter: Spreading a value
why: >-
  Two clients will write at the same moment, sooner or later. A database must not lose a write in silence.
minutes: 12
takeaway: >-
  Without a total order or a merge, "newest" is undefined. Last writer wins means that some writes are lost, by design.
scenario:
  name: two-truths
  seed: 42
  nodes: 16
  dissemination: { mode: push, fanOut: 2, intervalMs: 2000, phase: lock-step }
  membership: { kind: static }
  value: { tieBreak: keep-mine }
  network: { latency: { kind: uniform, baseMs: 20, spreadMs: 10 } }
  commands:
    - { atMs: 100, do: set-value, node: 0, value: 5 }
    - { atMs: 100, do: set-value, node: 8, value: 7 }
from: generation > 0
steps:
  - title: Two simultaneous writes
    text: >-
      A set raises the generation at its node by one. A node accepts only a greater generation than its own. One client
      sets 5 at n0 while another sets 7 at n8.
    show:
      count:
        Round: round
        Nodes with 5: holders(5)
        Nodes with 7: holders(7)
    until: now >= 10.5 * interval
    at_most: 120
    ask:
      kind: number
      text: How many distinct values are there after 10 rounds?
      answer: distinct_values
      unit: values
      models:
        - text: That would be ideal. But both values have generation 1, so neither can replace the other.
          when: distinct_values / distinct_values
        - text: An uninformed node takes the first value that it receives, so there are no other values than those set.
          when: nodes
    explain: >-
      {holders(5)} nodes hold 5 and {holders(7)} hold 7, all with generation {generation}. The two camps stay until a
      newer value is set.
    claims:
      - says: "{holders(5)} nodes hold 5 ... a newer value is set"
        when: holders(5) > 0 && holders(7) > 0 && holders(5) + holders(7) == nodes && generation == 1
      - says: Without a total order or a merge
        when: distinct_values == 2 && generation == 1
      - says: That would be ideal. But both ... replace the other
        when: generation == 1 && distinct_values == 2
      - says: An uninformed node takes the first ... than those set
        when: holders(5) + holders(7) == nodes
    try:
      - text: a third client, 9 at n12
        change:
          commands:
            - { atMs: 100, do: set-value, node: 0, value: 5 }
            - { atMs: 100, do: set-value, node: 8, value: 7 }
            - { atMs: 100, do: set-value, node: 12, value: 9 }
        explain: >-
          {distinct_values} values, held by {holders(5)}, {holders(7)} and {holders(9)} nodes. Any number of clients
          could split the cluster like this.
        claims:
          - says: "{distinct_values} values, held by ... like this"
            when: distinct_values == 3
      - text: the higher value wins
        change: { value: { tieBreak: highest-value } }
        explain: >-
          One value: {holders(7)} nodes hold 7. The cluster agrees, and the client that set 5 has lost its write.
        claims:
          - says: "One value: ... lost its write"
            when: holders(7) == nodes && holders(5) == 0
  - title: Which rule refused it?
    text: >-
      The cluster is split into two groups that exchange messages in every round, and nothing changes.
    from: now >= 10.5 * interval
    show:
      count:
        Values refused: count('Value.Tie.Lost')
        Lost messages: lost
    until: now >= 12.5 * interval
    at_most: 120
    ask:
      kind: choice
      text: Which rule prevents a node with 5 from accepting 7?
      options:
        - text: the rule "accept only a greater generation", because 1 > 1 is false
          when: count('Value.Tie.Lost') > 0 && count('Value.Older') == 0 && count('Value.OutOfBounds') == 0
        - text: the rule "refuse an older generation"
          when: count('Value.Older') > 0
        - text: the rule "refuse a generation out of bounds"
          when: count('Value.OutOfBounds') > 0
        - text: no rule, because the messages were lost
          when: lost > 0
    explain: >-
      Nodes refused the other value {count('Value.Tie.Lost')} times, and no message was lost. Every node works as
      specified: two counters that start at 0 give both values the same number.
    claims:
      - says: The cluster is split into two groups
        when: holders(5) > 0 && holders(7) > 0 && holders(5) + holders(7) == nodes
        at: start
      - says: Nodes refused the other value ... the same number
        when: >-
          lost == 0 && count('Value.Tie.Lost') > 0 && generation_of(n0) == generation_of(n8) && value(n0) != value(n8)
  - title: A third set
    text: >-
      A newer value ends the split: a client now sets 9 at n5. n5 holds one of the two values, so 9 gets generation 2.
    change:
      commands:
        - { atMs: 100, do: set-value, node: 0, value: 5 }
        - { atMs: 100, do: set-value, node: 8, value: 7 }
        - { atMs: 40100, do: set-value, node: 5, value: 9 }
    from: now >= 19.5 * interval
    show:
      count:
        Nodes with 5: holders(5)
        Nodes with 7: holders(7)
        Nodes with 9: holders(9)
    until: now > 20.1 * interval && holders(9) == nodes
    at_most: 240
    ask:
      kind: number
      text: How many distinct values are there in the end?
      answer: distinct_values
      unit: values
      models:
        - text: The third value is newer than both, so it replaces both.
          when: 3 * distinct_values
        - text: Generation 2 is greater than 1 in both groups.
          when: 2 * distinct_values
    explain: >-
      Generation {generation} wins everywhere, and the cluster looks healthy again. But 5 and 7 were both accepted from
      clients. The client that set 9 could have read only one of them. The other was lost unseen, and no client was
      informed.
    claims:
      - says: Generation {generation} wins everywhere
        when: generation == 2 && holders(9) == nodes
      - says: But 5 and 7 were both accepted ... no client was informed
        when: count('Value.Set') == 3 && holders(5) == 0 && holders(7) == 0
      - says: so 9 gets generation 2
        when: generation_of(n5) == 2 && value(n5) == 9
      - says: The third value is newer than ... it replaces both
        when: holders(9) == nodes
      - says: Generation 2 is greater than 1 in both groups
        when: generation == 2 && holders(5) + holders(7) == 0
  - title: An empty disk
    text: >-
      All nodes agree on generation 2. Then n3 restarts with an empty disk, and a client sets 1 there. n3 counts from 0,
      so it confirms the write with generation 1.
    change:
      commands:
        - { atMs: 100, do: set-value, node: 0, value: 5 }
        - { atMs: 20100, do: set-value, node: 0, value: 9 }
        - { atMs: 44100, do: kill-node, node: 3 }
        - { atMs: 44200, do: restart-node, node: 3, keepDisk: false }
        - { atMs: 44300, do: set-value, node: 3, value: 1 }
    from: now >= 44
    show:
      count:
        Nodes with 1: holders(1)
        Generation of n3: generation_of(n3)
    until: now > 44.4 && holders(1) == 0
    at_most: 240
    ask:
      kind: number
      text: After how many rounds does no node hold 1 any more?
      answer: round - floor(44.3 / interval)
      tolerance: "1"
      unit: rounds
      models:
        - text: A write that was acknowledged should stay. This one does not.
          when: nodes
    explain: >-
      The first value that n3 receives replaces 1: generation 2 is greater than 1. The write was acknowledged and
      existed for {now - 44.3} seconds. A counter that can restart at 0 cannot order writes.
    claims:
      - says: All nodes agree on generation 2
        when: generation == 2 && share == 1 && distinct_values == 1
        at: start
      - says: The first value that n3 receives ... cannot order writes
        when: generation_of(n3) == 2 && value(n3) == 9 && count('Value.Set') == 3 && now - 44.3 < 10
      - says: A write that was acknowledged should ... one does not
        when: count('Value.Set') == 3 && holders(1) == 0
  - title: Which rule loses nothing?
    text: >-
      Two writes at once again: 5 at n0 and 7 at n8. What should a node do with two values of the same generation? The
      cluster runs once with each rule.
    change: { value: { tieBreak: highest-value } }
    show:
      count:
        Nodes with 5: holders(5)
        Nodes with 7: holders(7)
    until: now >= 12.5 * interval
    at_most: 120
    ask:
      kind: choice
      text: With which rule can every node still return both writes?
      options:
        - text: the higher value wins
          label: value
          when: holders(5) == nodes && holders(7) == nodes
          change: { value: { tieBreak: highest-value } }
        - text: the highest writer wins
          label: writer
          when: holders(5) == nodes && holders(7) == nodes
          change: { value: { tieBreak: highest-writer } }
        - text: every node keeps what it has
          label: keep mine
          when: holders(5) == nodes && holders(7) == nodes
          change: { value: { tieBreak: keep-mine } }
        - text: every node keeps both, until a client that has seen both sets a new one
          label: keep both
          when: holders(5) == nodes && holders(7) == nodes
          change: { value: { tieBreak: keep-both } }
    explain: >-
      A rule that selects one value makes all nodes agree, and loses a write. Only a node that keeps both values can
      return both; then a client has to choose.
    claims:
      - says: loses a write
        when: distinct_values == 1 && (holders(5) == 0 || holders(7) == 0)
      - says: A rule that selects one
        when: distinct_values == 1 && (holders(5) == 0 || holders(7) == 0)
        change: { value: { tieBreak: highest-writer } }
      - says: Only a node that keeps both
        when: holders(5) == nodes && holders(7) == nodes
        change: { value: { tieBreak: keep-both } }
      - says: Last writer wins means
        when: count('Value.Set') == 2 && holders(5) == 0
        change: { value: { tieBreak: highest-writer } }
  - title: The shared loop variable
    text: >-
      The article tells two different peers per round. But its code starts two tasks that share the loop variable, so
      both send to the same node.
    change:
      dissemination: { peers: same-peer-twice }
      commands: [ { atMs: 100, do: set-value, node: 0, value: 5 } ]
    show:
      count:
        Round: round
        Informed nodes: informed
        Redundant messages: wasted
    until: share == 1
    at_most: 240
    ask:
      kind: number
      text: How many rounds until all {nodes} nodes know the value?
      answer: rounds_to(1)
      tolerance: "1"
      unit: rounds
      models:
        - text: That is about what two different peers take.
          when: ceil(log2(nodes))
    explain: >-
      {rounds_to(1)} rounds: a nominal fan-out of {fanout} works like 1. Of the messages that have arrived so far,
      {wasted} were redundant. The bug is not visible in any single message; only the number of rounds shows it.
    claims:
      - says: works like 1
        when: abs(rounds_to(1) - {rounds_to(1)}) <= 4
        change: { dissemination: { peers: uniform, fanOut: 1 } }
        percent: 90
      - says: were redundant ... only the number of rounds shows it
        when: rounds_to(1) < {rounds_to(1)} && wasted < {wasted}
        change: { dissemination: { peers: uniform } }
        percent: 90
      - says: about what two different peers take
        when: abs(rounds_to(1) - log2(nodes)) <= 1
        change: { dissemination: { peers: uniform } }
        percent: 85
    try:
      - text: as the text says
        change: { dissemination: { peers: uniform } }
        explain: >-
          {rounds_to(1)} rounds with two different peers, and {wasted} redundant messages have arrived so far.
        claims:
          - says: "{rounds_to(1)} rounds with two different peers"
            when: rounds_to(1) < {rounds_to(1)} && wasted < {wasted}
            percent: 90
