slug: loss-and-stopping
number: 3
title: Message loss and stop rules
goal: Redundancy compensates for loss; a node that stops sending too early leaves others uninformed.
chapter: Spreading a value
why: >-
  Real networks lose messages, and no node can send forever. Both can leave a node with an old value.
minutes: 10
takeaway: >-
  Sending without end compensates even for heavy loss, but the traffic never stops. A stop rule needs a margin that
  grows with log N, and a second mechanism for the nodes it misses.
scenario:
  name: loss-and-stopping
  seed: 3
  nodes: 32
  dissemination: { mode: push, fanOut: 2, intervalMs: 2000, phase: lock-step }
  membership: { kind: static }
  network: { latency: { kind: uniform, baseMs: 20, spreadMs: 10 }, loss: 0.5 }
  commands:
    - { atMs: 100, do: set-value, node: 0, value: 7 }
from: informed == 1
steps:
  - title: Half of all messages are lost
    text: >-
      This network loses half of all messages, and no node notices. Without loss it takes five or six rounds until all
      {nodes} nodes know the value.
    show:
      count:
        Round: round
        Informed nodes: informed
        Lost messages: lost
    until: share == 1
    at_most: 240
    ask:
      kind: number
      text: How many rounds until all {nodes} nodes know the value?
      answer: rounds_to(1)
      tolerance: "1"
      unit: rounds
      models:
        - text: It usually takes less time, because every informed node sends again in every round.
          when: 3 * log2(nodes)
    explain: >-
      {rounds_to(1)} rounds, with {lost} messages lost. A lost message costs only a little time: every informed node
      sends again in the next round, to other nodes.
    claims:
      - says: Without loss it takes five or six rounds
        when: rounds_to(1) >= 5 && rounds_to(1) <= 6
        change: { network: { loss: 0 } }
        percent: 80
      - says: with {lost} messages lost ... to other nodes
        when: rounds_to(1) < {rounds_to(1)} && 3 * rounds_to(1) > {rounds_to(1)}
        change: { network: { loss: 0 } }
        percent: 95
      - says: It usually takes less time
        when: rounds_to(1) < 3 * log2(nodes)
        percent: 90
    try:
      - { text: no loss, change: { network: { loss: 0 } } }
      - { text: 20 % loss, change: { network: { loss: 0.2 } } }
      - { text: 70 % loss, change: { network: { loss: 0.7 } } }
  - title: Increasing loss
    text: >-
      The same cluster on six networks, from one without loss to one that loses nine of ten messages.
    change: { seed: 22, network: { loss: 0.9 } }
    show:
      count:
        Round: round
        Informed nodes: informed
    until: share == 1
    at_most: 1200
    ask:
      kind: curve
      text: Draw how many rounds it takes until all {nodes} nodes know the value.
      most: 2 * nodes
      along: "% lost"
      unit: rounds
      tolerance: "2"
      options:
        - { text: "0", when: rounds_to(1), change: { network: { loss: 0 } } }
        - { text: "20", when: rounds_to(1), change: { network: { loss: 0.2 } } }
        - { text: "40", when: rounds_to(1), change: { network: { loss: 0.4 } } }
        - { text: "60", when: rounds_to(1), change: { network: { loss: 0.6 } } }
        - { text: "80", when: rounds_to(1), change: { network: { loss: 0.8 } } }
        - { text: "90", when: rounds_to(1) }
    explain: >-
      The curve is flat for long, then steep: {rounds_to(1)} rounds with nine of ten messages lost. But all {informed}
      nodes know the value in the end. If informed nodes never stop sending, every node is reached sooner or later.
    claims:
      - says: flat for long, then steep
        when: 3 * rounds_to(1) < {rounds_to(1)}
        change: { network: { loss: 0.4 } }
        percent: 90
      - says: all {informed} nodes know the value in the end ... sooner or later
        when: informed == nodes
      - says: Sending without end compensates
        when: informed == nodes && count('Spread.Stopped') == 0
  - title: One round of sending
    text: >-
      Now {nodes} nodes without loss, and a stop rule: each node sends the value in {stop_after} round after it received
      it, and then stops.
    change:
      seed: 21
      nodes: 64
      dissemination: { stop: after-rounds, stopAfter: 1 }
      network: { loss: 0 }
    show:
      count:
        Round: round
        Informed nodes: informed
    until: now >= 14.5 * interval
    at_most: 240
    ask:
      kind: number
      text: How many of the {nodes} nodes ever receive the value?
      answer: informed
      tolerance: nodes / 16
      unit: nodes
      models:
        - text: All nodes would be reached only if informed nodes continued to send.
          when: nodes
    explain: >-
      {informed} of {nodes}. A node that nobody selected in time never gets the value, because all nodes have stopped
      sending. Theory predicts about 80 % of a large cluster.
    claims:
      - says: "{informed} of {nodes}. ... have stopped sending"
        when: informed < nodes && value_messages == fanout * stop_after * informed
        percent: 95
      - says: about 80 % of a large cluster
        when: abs(1 - exp(-2 * 0.797) - 0.797) < 0.001 && abs(100 * informed / nodes - 80) < 15
        percent: 90
      - says: only if informed nodes continued to send
        when: informed == nodes
        change: { dissemination: { stop: never } }
    try:
      - { text: two rounds, change: { dissemination: { stopAfter: 2 } } }
      - { text: three rounds, change: { dissemination: { stopAfter: 3 } } }
      - { text: four rounds, change: { dissemination: { stopAfter: 4 } } }
  - title: A margin
    text: >-
      One round of sending missed some nodes. So each node now sends the value in more rounds before it stops.
    change:
      seed: 21
      nodes: 64
      dissemination: { stop: after-rounds, stopAfter: 2 }
      network: { loss: 0 }
    show:
      count:
        Round: round
        Uninformed nodes: nodes - informed
    until: now >= 14.5 * interval
    at_most: 240
    ask:
      kind: curve
      text: >-
        Draw how many of the {nodes} nodes never receive the value, by the number of rounds in which each node sends it.
      most: nodes / 2
      along: rounds of sending
      unit: nodes
      tolerance: "1"
      options:
        - { text: "1", when: nodes - informed, change: { dissemination: { stopAfter: 1 } } }
        - { text: "2", when: nodes - informed }
        - { text: "3", when: nodes - informed, change: { dissemination: { stopAfter: 3 } } }
        - { text: "4", when: nodes - informed, change: { dissemination: { stopAfter: 4 } } }
        - { text: "5", when: nodes - informed, change: { dissemination: { stopAfter: 5 } } }
    explain: >-
      Each further round misses far fewer nodes. With five rounds of sending no node is missed in 95 of 100 runs: this
      margin is large enough.
    claims:
      - says: Each further round misses far fewer nodes
        when: nodes - informed > 2 * (nodes - {informed})
        change: { dissemination: { stopAfter: 1 } }
        percent: 90
      - says: 95 of 100 runs ... margin is large enough
        when: informed == nodes
        change: { dissemination: { stopAfter: 5 } }
        percent: 95
      - says: A stop rule needs a margin
        when: nodes - informed > {nodes - informed}
        change: { nodes: 512 }
        percent: 90
      - says: One round of sending missed some nodes
        when: informed < nodes
        change: { dissemination: { stopAfter: 1 } }
        percent: 95
  - title: What memberlist does
    text: >-
      memberlist, the library inside Consul, sends each update 4 × ⌈log10(N + 1)⌉ times for N nodes. This rarely misses
      a node.
    change:
      seed: 21
      nodes: 64
      dissemination: { stop: after-rounds, stopAfter: 4 }
      network: { loss: 0 }
    show:
      count:
        Informed nodes: informed
        Messages per informed node: value_messages / informed
    until: now >= 14.5 * interval
    at_most: 240
    ask:
      kind: number
      text: How often does a node send one update in a cluster of {nodes} nodes?
      answer: 4 * ceil(log10(nodes + 1))
      unit: times
      models:
        - text: That is the multiplier alone, for a cluster of up to 9.
          when: stop_after
    explain: >-
      {4 * ceil(log10(nodes + 1))} times for {nodes} nodes, {4 * ceil(log10(1001))} for 1,000 and {4 *
      ceil(log10(1000001))} for a million. The margin grows with the logarithm of N, as the number of rounds does.
    claims:
      - says: This rarely misses a node
        when: informed == nodes
        percent: 90
      - says: "{4 * ceil(log10(nodes + 1))} times ... number of rounds does"
        when: informed == nodes
        change: { nodes: 1000, dissemination: { stopAfter: 8 } }
        percent: 95
      - says: That is the multiplier alone, for ... up to 9
        when: "4 * ceil(log10(9 + 1)) == stop_after && 4 * ceil(log10(10 + 1)) > stop_after"
