slug: neighbors
number: 13
title: Who may talk to whom
goal: The graph of neighbors decides how fast a value spreads, more than the number of neighbors.
chapter: Designing with gossip
why: >-
  Firewalls and large networks do not let every node reach every other one.
minutes: 9
takeaway: >-
  Gossip is fast where paths are short. A few random links shorten all paths; the same number of links between near
  nodes does not.
scenario:
  name: neighbors
  seed: 3
  nodes: 64
  dissemination: { mode: push, fanOut: 1, intervalMs: 1000, phase: lock-step }
  membership: { kind: static }
  network: { latency: { kind: fixed, baseMs: 20 } }
  overlay: { kind: ring }
  commands:
    - { atMs: 100, do: set-value, node: 0, value: 7 }
from: informed == 1
steps:
  - title: A ring
    text: >-
      So far every node could contact every other. Now {nodes} nodes form a ring, and each knows only its two neighbors.
      In every round each informed node sends the value to one of them.
    show:
      count:
        Round: round
        Informed nodes: informed
    until: share == 1
    at_most: 240
    ask:
      kind: number
      text: How many rounds until all {nodes} nodes know the value?
      answer: rounds_to(1)
      tolerance: nodes / 6
      unit: rounds
      models:
        - text: That would be doubling. On a ring only the two outermost informed nodes have an uninformed neighbor.
          when: log2(nodes)
        - text: That would be one step per round in both directions. Half of the time a node selects the wrong neighbor.
          when: nodes / 2
    explain: >-
      {rounds_to(1)} rounds. The informed part of the ring grows only at its two ends. Each end advances in every second
      round on average, so both together gain one node per round.
    claims:
      - says: "{rounds_to(1)} rounds"
        when: rounds_to(1) > 0.65 * nodes && rounds_to(1) < 1.4 * nodes
      - says: grows only at its two ends ... one node per round
        when: informed_after(20) >= 10 && informed_after(20) <= 32
      - says: That would be doubling. On a ... an uninformed neighbor
        when: informed_after(10) <= 1 + 2 * 10
      - says: That would be one step per ... the wrong neighbor
        when: rounds_to(1) > 0.65 * nodes
    try:
      - text: fan-out 2
        change: { dissemination: { fanOut: 2 } }
        explain: >-
          {rounds_to(1)} rounds: now every end advances in every round. It cannot be faster.
        claims:
          - says: "{rounds_to(1)} rounds: now every end advances ... cannot be faster"
            when: rounds_to(1) == nodes / 2
  - title: Four graphs
    text: >-
      The same {nodes} nodes on four graphs: a ring, a grid, four random neighbors each, and the complete graph, where
      every node may contact every other.
    change: { overlay: { kind: grid } }
    hint: Switch between the graphs above the stage.
    show:
      count:
        Round: round
        Informed nodes: informed
    until: share == 1
    at_most: 240
    ask:
      kind: curve
      text: Draw how many rounds it takes on each graph until all nodes know the value.
      most: 1.5 * nodes
      along: graph
      unit: rounds
      tolerance: "8"
      options:
        - { text: ring, when: rounds_to(1), change: { overlay: { kind: ring } } }
        - { text: grid, when: rounds_to(1) }
        - { text: random, when: rounds_to(1), change: { overlay: { kind: random-regular } } }
        - { text: complete, when: rounds_to(1), change: { overlay: { kind: complete } } }
    explain: >-
      The random graph is nearly as fast as the complete one, with 4 neighbors instead of {nodes - 1}. Most nodes of the
      grid have as many neighbors, but its corners are 14 steps apart, and it took {rounds_to(1)} rounds.
    claims:
      - says: The random graph is nearly as fast
        when: rounds_to(1) < 0.85 * {rounds_to(1)}
        change: { overlay: { kind: random-regular } }
        percent: 95
      - says: The random graph is nearly as fast as the complete one
        when: rounds_to(1) >= 7 && rounds_to(1) <= 16
        change: { overlay: { kind: complete } }
        percent: 95
      - says: corners are 14 steps apart
        when: rounds_to(1) >= 14
  - title: A few shortcuts
    text: >-
      Back to the ring, but each node also knows the neighbors of its neighbors. Then one in five links is moved to a
      random node, as in the small worlds of Watts and Strogatz.
    change: { overlay: { kind: small-world, degree: 4, rewire: 0.2 } }
    show:
      count:
        Round: round
        Informed nodes: informed
    until: share == 1
    at_most: 240
    ask:
      kind: choice
      text: How long does the value need to reach all nodes?
      options:
        - text: More than 32 rounds, because it moves along the ring.
          when: rounds_to(1) > 32
        - text: At most 32 rounds, because it jumps to other parts of the ring.
          when: rounds_to(1) <= 32
    explain: >-
      {rounds_to(1)} rounds, much less than without shortcuts. Each shortcut starts a new informed part, which grows at
      both ends.
    claims:
      - says: "{rounds_to(1)} rounds, much less than without shortcuts ... at both ends"
        when: rounds_to(1) > 1.3 * {rounds_to(1)}
        change: { overlay: { rewire: 0 } }
        percent: 95
      - says: Gossip is fast where ... near nodes does not
        when: rounds_to(1) > 1.3 * {rounds_to(1)}
        change: { overlay: { rewire: 0 } }
        percent: 95
    try:
      - text: no shortcuts
        change: { overlay: { rewire: 0 } }
        explain: >-
          {rounds_to(1)} rounds: the value moves along the ring, by at most two nodes per round in each direction.
        claims:
          - says: the value moves along the ring
            when: rounds_to(1) >= nodes / 4 && informed_after(5) <= 21
      - { text: all links random, change: { overlay: { rewire: 1 } } }
  - title: Sixteen times as many nodes
    text: >-
      {nodes} nodes with four random neighbors each. With 64 nodes, it took about 14 rounds.
    change: { nodes: 1024, overlay: { kind: random-regular, degree: 4 } }
    show:
      count:
        Round: round
        Informed nodes: informed
    until: share == 1
    at_most: 240
    ask:
      kind: number
      text: How many rounds until all {nodes} nodes know the value?
      answer: rounds_to(1)
      tolerance: "3"
      unit: rounds
      models:
        - text: That would be sixteen times as long. But the number of informed nodes grows by a factor in each round.
          when: 14 * 16
        - text: On a grid, the time grows with the square root of the nodes; on a random graph, with the logarithm.
          when: 14 * 4
    explain: >-
      {rounds_to(1)} rounds: not 16 times as many, but {rounds_to(1) - 14} more than 14. The time grows with the
      logarithm of the number of nodes.
    claims:
      - says: "{rounds_to(1)} rounds: not 16 times as many ... of nodes"
        when: rounds_to(1) - 14 >= 5 && rounds_to(1) - 14 <= 16
      - says: With 64 nodes, it took about 14 rounds
        when: abs(rounds_to(1) - 14) <= 4
        change: { nodes: 64 }
        percent: 95
      - says: That would be sixteen times as ... in each round
        when: rounds_to(1) < 14 * 4 && informed_after(12) > 2 * informed_after(8)
      - says: On a grid, the time grows ... with the logarithm
        when: rounds_to(1) > 2 * {rounds_to(1)}
        change: { overlay: { kind: grid } }
