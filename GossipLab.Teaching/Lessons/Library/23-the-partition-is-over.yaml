slug: the-partition-is-over
number: 23
title: The partition is over, the split is not
goal: See two halves of an overlay stay apart on a network that works again.
chapter: Views, broadcasts and averages
why: >-
  A node with a partial view cannot tell that half of the cluster is missing. A report on the gossip library iroh-gossip
  is about such a split (issue 152, 2026).
minutes: 5
see: split-stays
takeaway: Partial views repair themselves on each side of a partition. One join across unites the sides.
scenario:
  name: the-partition-is-over
  seed: 5
  nodes: 24
  membership: { kind: hyparview, activeView: 4 }
  commands:
    - { atMs: 5000, do: create-partition, name: wall, side: [ 0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11 ] }
    - { atMs: 185000, do: heal-network }
    - { atMs: 216000, do: join-node, node: 5, contact: 19 }
steps:
  - title: Two halves
    text: >-
      Each of 24 nodes links to at most four peers, and keeps spare addresses. A partition divides them into two halves.
      After 5 seconds, the connections across it close.
    show:
      count:
        Peers of a node: degree('active link')
        Groups: components
    from: now >= 4.5
    until: now >= 30
    at_most: 100
    ask:
      kind: number
      text: How many peers does a node have after 25 seconds, on average?
      answer: degree('active link')
      tolerance: "0.5"
      unit: peers
      models:
        - { text: That assumes that lost peers are not replaced., when: "2" }
    explain: >-
      Still {degree('active link')}. The nodes have replaced their lost peers with nodes of their own half. So both
      halves look healthy from the inside.
    claims:
      - says: Still ... from the inside
        when: degree('active link') > 3 && components >= 2
      - says: That assumes that lost peers
        when: degree('active link') > 3
      - says: Partial views repair themselves
        when: degree('active link') > 3 && components >= 2
  - title: The network heals
    text: After 3 minutes, the partition ends. Every message gets through again, and all nodes run.
    show:
      count:
        Groups: components
    from: now >= 184.5
    until: now >= 215
    at_most: 400
    ask:
      kind: number
      text: How many separate groups are there 30 seconds later?
      answer: components
      tolerance: "0"
      unit: groups
    explain: >-
      Still {components}, as in three of four runs, and waiting rarely helps. Only a node with room asks for a link or
      grants one. In the other runs, both halves have such a node, and they unite.
    claims:
      - says: Still {components}, as in three of four runs
        when: components == 2
        percent: 65
      - says: and waiting rarely helps
        when: components == {components}
        percent: 90
        until: now >= 365
        change:
          commands:
            - { atMs: 5000, do: create-partition, name: wall, side: [ 0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11 ] }
            - { atMs: 185000, do: heal-network }
      - says: Only a node with room
        when: components == 1
        change: { membership: { activeView: 12 } }
      - says: In the other runs
        when: components == 1
        percent: 15
  - title: One join
    text: An operator tells n5 to join again, through n19 of the other half. The other nodes are told nothing.
    show:
      node: 5
      count:
        Groups: components
    from: now >= 215.5
    until: now >= 218
    at_most: 400
    ask:
      kind: choice
      text: What is the result?
      options:
        - { text: "n5 changes sides, and two groups remain", when: components == 2 }
        - { text: all 24 nodes are one group, when: components == 1 }
    explain: >-
      One group. Even a full node accepts a join, so n5 gets links to the other half. One such link is enough.
    claims:
      - says: One group. ... is enough
        when: components == 1
      - says: One join across unites
        when: components == 1
