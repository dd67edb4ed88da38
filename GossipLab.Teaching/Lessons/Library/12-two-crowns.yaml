slug: two-crowns
number: 12
title: What gossip cannot do
goal: Know when you need consensus instead.
chapter: Designing with gossip
why: >-
  Locks, leaders and account balances need more than gossip can give.
minutes: 10
takeaway: >-
  Gossip gives eventual, probable agreement about facts. Exclusivity, order and bounds need consensus, and consensus
  needs a majority that can communicate.
scenario:
  name: two-crowns
  seed: 41
  nodes: 9
  dissemination: { mode: push, fanOut: 2, intervalMs: 1000 }
  membership: { kind: static }
  network: { latency: { kind: uniform, baseMs: 5, spreadMs: 10 } }
  commands:
    - { atMs: 2000, do: create-partition, name: p1, side: ["0-3"] }
    - { atMs: 5000, do: set-value, node: 2, value: 7 }
from: now >= 3
steps:
  - title: Read after write
    text: >-
      A partition separates n0 to n3 from n4 to n8. A client writes 7 at n2, and n2 confirms the write. Later one client
      reads at each node.
    show:
      count:
        Nodes with 7: holders(7)
        Nodes with the old value: nodes - holders(7)
    until: now >= 20
    at_most: 60
    ask:
      kind: number
      text: How many of the {nodes} readers do not get 7?
      answer: nodes - holders(7)
      unit: readers
      models:
        - text: The write was confirmed. But only n2 confirmed it, and the update cannot cross the partition.
          when: nodes - running
    explain: >-
      {nodes - holders(7)} readers get the old value, and nothing indicates it. Every node answers with the value that
      it has: that is availability without agreement.
    claims:
      - says: "{nodes - holders(7)} readers get the old value ... without agreement"
        when: holders(7) == 4 && value(n8) != 7
      - says: The write was confirmed. But only ... cross the partition
        when: count('Value.Set') == 1 && holders(7) == 4
  - title: Majority writes
    text: >-
      A new rule: before a node accepts a write, more than half of all {nodes} nodes must have answered it. During the
      same partition one client writes 7 at n2, another writes 9 at n6.
    change:
      value: { needsMajority: true }
      commands:
        - { atMs: 2000, do: create-partition, name: p1, side: ["0-3"] }
        - { atMs: 5000, do: set-value, node: 2, value: 7 }
        - { atMs: 5000, do: set-value, node: 6, value: 9 }
    show:
      count:
        Writes accepted: count('Value.Set')
        Writes refused: count('Value.Quorum.Missed')
    until: now >= 12
    at_most: 60
    ask:
      kind: choice
      text: Which of the two clients is refused?
      options:
        - text: the one at n2
          when: count_at('Value.Quorum.Missed', n2) > 0 && count_at('Value.Quorum.Missed', n6) == 0
        - text: the one at n6
          when: count_at('Value.Quorum.Missed', n6) > 0 && count_at('Value.Quorum.Missed', n2) == 0
        - text: both
          when: count_at('Value.Quorum.Missed', n2) > 0 && count_at('Value.Quorum.Missed', n6) > 0
        - text: neither
          when: count('Value.Quorum.Missed') == 0
    explain: >-
      The client at n2 is refused, the one at n6 is not. The smaller side cannot reach a majority and refuses the write.
      It gives up availability to keep agreement; only one side can ever have a majority.
    claims:
      - says: The client at n2 is refused ... have a majority
        when: count('Value.Quorum.Missed') == 1 && count('Value.Set') == 1 && holders(9) == 5 && holders(7) == 0
      - says: Exclusivity, order and bounds
        when: "{count('Value.Set')} == 1 && count('Value.Set') == 2"
        change: { value: { needsMajority: false } }
    try:
      - text: without the rule
        change: { value: { needsMajority: false } }
        explain: >-
          {count('Value.Set')} sets, and no client is refused. n0 reads {value(n0)}, n8 reads {value(n8)}.
        claims:
          - says: "{count('Value.Set')} sets ... reads {value(n8)}"
            when: count('Value.Set') == 2 && count('Value.Quorum.Missed') == 0 && value(n0) != value(n8)
  - title: Two leaders
    text: >-
      The nodes need one leader, and all use the same rule: it is the lowest-numbered node that they believe alive. The
      network is partitioned.
    change: { membership: { kind: swim, preset: lan } }
    show:
      lens: 8
      panel: matrix
      count:
        Leaders: leaders
    hint: The stage shows the cluster as n8 sees it.
    until: now >= 60
    at_most: 100
    ask:
      kind: number
      text: How many leaders are there after a minute?
      answer: leaders
      unit: leaders
      models:
        - text: All use the same rule. But they apply it to different beliefs.
          when: leaders - 1
        - text: The nodes on each side agree about their members, so each side has one leader.
          when: nodes
    explain: >-
      There are {leaders} leaders. n0 counts {live_members(n0)} members and n8 counts {live_members(n8)}; each side
      selected its lowest. No rule about local beliefs can guarantee a single leader.
    claims:
      - says: There are {leaders} leaders ... a single leader
        when: leaders == 2 && live_members(n0) == 4 && live_members(n8) == 5
      - says: All use the same rule. But ... to different beliefs
        when: leaders == 2 && live_members(n0) != live_members(n8)
      - says: The nodes on each side agree ... has one leader
        when: leaders == 2 && live_members(n0) + live_members(n8) == nodes
    try:
      - text: a second partition
        change:
          commands:
            - { atMs: 2000, do: create-partition, name: p1, side: ["0-3"] }
            - { atMs: 2000, do: create-partition, name: p2, side: ["4-5"] }
  - title: The last item
    text: >-
      The value is a stock of one item. During the partition one client buys it at n2 and another at n6: both read 1 and
      write 0. Then the partition ends, and the nodes exchange their values.
    change:
      value: { initial: 1 }
      commands:
        - { atMs: 2000, do: create-partition, name: p1, side: ["0-3"] }
        - { atMs: 5000, do: set-value, node: 2, value: 0 }
        - { atMs: 5000, do: set-value, node: 6, value: 0 }
        - { atMs: 20000, do: remove-partition, name: p1 }
    show:
      count:
        Stock at n0: value(n0)
        Stock at n8: value(n8)
        Items sold: count('Value.Set')
    until: now >= 40
    at_most: 60
    ask:
      kind: number
      text: What stock do all nodes read in the end?
      answer: value(n0)
      models:
        - text: >-
            That would be the correct balance, two sold of one. But "set to 0" does not contain the number of items
            sold.
          when: value(n0) - 1
    explain: >-
      All {holders(0)} nodes read {value(n0)}, and two items were sold. One sale is lost without a trace: agreement on a
      value is not agreement on what happened.
    claims:
      - says: All {holders(0)} nodes read ... what happened
        when: value(n0) == 0 && holders(0) == nodes && count('Value.Set') == 2
      - says: Gossip gives eventual
        when: holders(0) == nodes
      - says: That would be the correct balance, ... of items sold
        when: count('Value.Set') == 2 && value(n0) == 0
  - title: A mergeable counter
    text: >-
      Now each node stores the changes of every writer and adds them up: a mergeable counter (PN-counter). The same two
      sales during the same partition.
    change:
      value: { initial: 1, tieBreak: sum }
      commands:
        - { atMs: 2000, do: create-partition, name: p1, side: ["0-3"] }
        - { atMs: 5000, do: set-value, node: 2, value: 0 }
        - { atMs: 5000, do: set-value, node: 6, value: 0 }
        - { atMs: 20000, do: remove-partition, name: p1 }
    show:
      count:
        Stock at n0: value(n0)
        Stock at n8: value(n8)
        Items sold: count('Value.Set')
    until: now >= 40
    at_most: 60
    ask:
      kind: number
      text: What stock do all nodes read in the end?
      answer: value(n0)
      models:
        - text: That was the result when the last writer won. The counter lost no sale.
          when: value(n0) + 1
    explain: >-
      All nodes read {value(n0)}. The counter converges and loses nothing, but the result comes too late: no node could
      know at the sale that the item was gone. "Never below zero" requires coordination before the write.
    claims:
      - says: "All nodes read {value(n0)}. The counter ... coordination before the write"
        when: value(n0) == -1 && value(n8) == -1
      - says: That was the result when the ... lost no sale
        when: value(n0) == {value(n0)} + 1
        change: { value: { tieBreak: highest-writer } }
