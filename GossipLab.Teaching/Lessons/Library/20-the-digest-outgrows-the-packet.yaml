slug: the-digest-outgrows-the-packet
number: 20
title: The digest outgrows the packet
goal: See a cluster stop replicating although every node runs.
chapter: Many keys
why: >-
  Quickwit kept dead nodes in its digests for two hours, until a digest had more than 500 of them (pull request 6653).
minutes: 4
takeaway: A digest has a line for every writer that ever was. A Merkle tree does not grow with them.
scenario:
  name: the-digest-outgrows-the-packet
  seed: 1
  nodes: 8
  payload: { kind: store, exchange: digest, keys: 4, retiredWriters: 80 }
  network: { latency: { kind: uniform, baseMs: 10, spreadMs: 20 } }
  commands:
    - { atMs: 1000, do: kill-node, node: 1 }
    - { atMs: 1000, do: restart-node, node: 1, keepDisk: false }
    - { atMs: 1000, do: put-key, node: 1, key: a, value: 7 }
    - { atMs: 11000, do: kill-node, node: 3 }
    - { atMs: 11000, do: restart-node, node: 3, keepDisk: false }
    - { atMs: 11000, do: put-key, node: 3, key: b, value: 7 }
    - { atMs: 21000, do: kill-node, node: 5 }
    - { atMs: 21000, do: restart-node, node: 5, keepDisk: false }
    - { atMs: 21000, do: put-key, node: 5, key: c, value: 7 }
    - { atMs: 31000, do: kill-node, node: 7 }
    - { atMs: 31000, do: restart-node, node: 7, keepDisk: false }
    - { atMs: 31000, do: put-key, node: 7, key: d, value: 7 }
from: now >= 0.5
steps:
  - title: Every new disk is a new writer
    text: >-
      After many restarts, a digest here has 84 lines, and 85 fit into a packet. Four more nodes restart with an empty
      disk, one every 10 seconds. Each then writes one key, and so adds a line.
    show:
      count:
        Writes: writes
        Nodes up to date: up_to_date
    until: now >= 42
    at_most: 100
    ask:
      kind: number
      text: How many of the four writes reach all nodes?
      answer: >-
        floor(key_current('a') / 8) + floor(key_current('b') / 8)
        + floor(key_current('c') / 8) + floor(key_current('d') / 8)
      tolerance: "0"
      unit: writes
    explain: >-
      Two. The second write still spreads, to nodes that ask with 85 lines. With it each has 86, cannot send its digest,
      and so never asks again.
    claims:
      - says: Two. ... never asks again
        when: >-
          key_current('a') == 8 && key_current('b') == 8 && key_current('c') < 8 && key_current('d') < 8
          && first('Store.Digest.TooLarge') > 11 && first('Store.Digest.TooLarge') < 21
      - says: A digest has a line for every writer
        when: count('Store.Digest.TooLarge') == 0
        change: { payload: { retiredWriters: 0 } }
  - title: What helps
    text: >-
      All 8 nodes run, and no message is lost. But the last two writes stay where they were written. You may change one
      thing, and repeat the restarts.
    show:
      count:
        Nodes up to date: up_to_date
    until: now >= 42
    at_most: 100
    ask:
      kind: choice
      text: With which change do all four writes reach all nodes?
      options:
        - { text: exchanges twice as often, label: faster, when: stale == 0, change: { payload: { intervalMs: 500 } } }
        - { text: smaller values, label: smaller, when: stale == 0, change: { payload: { valueBytes: 1 } } }
        - text: Merkle trees in place of digests
          label: Merkle tree
          when: stale == 0
          change: { payload: { exchange: merkle-tree } }
    explain: >-
      Merkle trees, because their hashes depend only on the keys that exist. A larger packet only postpones the failure.
    claims:
      - says: Merkle trees, because
        when: stale == 0
        change: { payload: { exchange: merkle-tree, retiredWriters: 1000 } }
      - says: A larger packet only postpones
        when: stale == 0
        change: { payload: { packetBytes: 9000 } }
      - says: A larger packet only postpones
        when: stale > 0
        change: { payload: { packetBytes: 9000, retiredWriters: 560 } }
      - says: A Merkle tree does not grow
        when: stale == 0 && count('Store.Digest.TooLarge') == 0
        change: { payload: { exchange: merkle-tree } }
