slug: one-tree-many-senders
number: 24
title: One tree, many senders
goal: See a busy broadcast tree fail to heal after one crash.
chapter: Views, broadcasts and averages
why: >-
  Plumtree sends messages along a tree. The database Corrosion changed its rules because of many senders (pull request
  492, 2026). The database Riak keeps a tree for each sender.
minutes: 6
see: plumtree-heals
takeaway: Messages that overlap keep cutting a broken shared tree. A tree for each sender gets fast again.
scenario:
  name: one-tree-many-senders
  seed: 1
  nodes: 20
  membership: { kind: hyparview, shuffleIntervalMs: 60000 }
  payload: { kind: plumtree }
  commands:
    - { atMs: 2000, do: set-value, node: 12, value: 1 }
    - { atMs: 2400, do: set-value, node: 0, value: 1 }
    - { atMs: 2700, do: set-value, node: 1, value: 1 }
    - { atMs: 3000, do: set-value, node: 2, value: 1 }
    - { atMs: 3300, do: set-value, node: 3, value: 1 }
    - { atMs: 4000, do: apply-load, rate: 30, durationMs: 3000, keys: 0, writers: 4 }
    - { atMs: 4200, do: kill-node, node: 12 }
from: now >= 3.99
steps:
  - title: A finished tree
    text: >-
      Five messages, the last one from n3, have left a tree among 20 nodes. Now n0, n1, n2 and n3 share that tree, and
      together publish 30 messages a second.
    change:
      commands:
        - { atMs: 2000, do: set-value, node: 12, value: 1 }
        - { atMs: 2400, do: set-value, node: 0, value: 1 }
        - { atMs: 2700, do: set-value, node: 1, value: 1 }
        - { atMs: 3000, do: set-value, node: 2, value: 1 }
        - { atMs: 3300, do: set-value, node: 3, value: 1 }
        - { atMs: 4000, do: apply-load, rate: 30, durationMs: 500, keys: 0, writers: 4 }
    show:
      count:
        Messages published so far: broadcasts
    until: now >= 4.4 && reached(20) == 20 && delivered(6, 20) == 1
    at_most: 20
    ask:
      kind: choice
      text: What does this load do to the tree?
      options:
        - { text: "nothing: a node gets each message once", when: "copies(6, 20) == 1" }
        - { text: "second copies arrive, and prune it", when: "copies(6, 20) > 1" }
    explain: >-
      Nothing. A tree has one path between any two nodes, whoever sends. The 15 new messages differ a little; their
      median time to reach all is {rounded(1000 * delivery_time(6, 20))} ms.
    claims:
      - says: Nothing. ... whoever sends
        when: copies(6, 20) == 1 && requests(6, 20) == 0
      - says: The 15 new messages
        when: delivered(6, 20) == 1 && delivery_time(6, 20) < 0.25
  - title: One crash
    text: >-
      The same load goes on, and n12 crashes. A node that hears only the id of a message waits 500 ms, and then grafts
      that link into the tree.
    show:
      count:
        Messages published so far: broadcasts
    until: now >= 6.9 && reached(95) == 19 && delivered(72, 95) == 1
    at_most: 20
    ask:
      kind: number
      text: Two seconds after the crash, how long does a typical message take to reach all?
      answer: rounded(1000 * delivery_time(72, 95))
      tolerance: "150"
      unit: ms
    explain: >-
      The median of the last 24 messages has risen to {rounded(1000 * delivery_time(72, 95))} ms. Grafts make cycles.
      Messages that overlap prune different links of a cycle, which cuts the tree again. With one message a second, it
      heals.
    claims:
      - says: The median of the last 24 ... cuts the tree again
        when: delivery_time(72, 95) > 0.5 && copies(72, 95) > 1.1 && requests(72, 95) > 1
        percent: 90
      - says: Messages that overlap keep
        when: requests(72, 95) > 1
        percent: 90
      - says: With one message a second
        when: requests(9, 10) == 0 && copies(9, 10) == 1
        percent: 90
        until: reached(10) == 19
        change:
          commands:
            - { atMs: 2000, do: set-value, node: 12, value: 1 }
            - { atMs: 2400, do: set-value, node: 0, value: 1 }
            - { atMs: 2700, do: set-value, node: 1, value: 1 }
            - { atMs: 3000, do: set-value, node: 2, value: 1 }
            - { atMs: 3300, do: set-value, node: 3, value: 1 }
            - { atMs: 4000, do: apply-load, rate: 1, durationMs: 5000, keys: 0, writers: 4 }
            - { atMs: 4200, do: kill-node, node: 12 }
  - title: A tree for each sender
    text: >-
      The same load, and the same crash. But now each sender has a tree of its own, and a message prunes only that tree.
    change: { payload: { treePerSender: true } }
    show:
      count:
        Messages published so far: broadcasts
    until: now >= 6.9 && reached(95) == 19 && delivered(72, 95) == 1
    at_most: 20
    ask:
      kind: number
      text: Two seconds after the crash, how long does a typical message take to reach all?
      answer: rounded(1000 * delivery_time(72, 95))
      tolerance: "50"
      unit: ms
    explain: >-
      The median of the last 24 messages is only {rounded(1000 * delivery_time(72, 95))} ms. The senders no longer cut
      each other's paths, so most messages wait for no timer.
    claims:
      - says: The median of the last 24 ... for no timer
        when: delivery_time(72, 95) < 0.25 && copies(72, 95) < 1.2
      - says: A tree for each sender gets
        when: delivery_time(72, 95) < 0.25
