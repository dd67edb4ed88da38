slug: the-tombstone-that-never-dies
number: 19
title: The tombstone that never dies
goal: See how nodes keep a tombstone alive by handing it back to each other.
chapter: Many keys
why: >-
  In Cortex, old tombstones counted as changes and went around without end (pull request 4420). The trigger here is
  another one, but the loop is the same.
minutes: 4
takeaway: Let a tombstone expire by its own timestamp, so that all nodes agree on its end.
scenario:
  name: the-tombstone-that-never-dies
  seed: 1
  nodes: 16
  payload: { kind: store, exchange: full-state, keys: 1, graceMs: 30000 }
  network: { latency: { kind: uniform, baseMs: 10, spreadMs: 20 } }
  commands:
    - { atMs: 1000, do: delete-key, node: 0, key: a }
from: now >= 0.5
steps:
  - title: Counted from the deletion
    text: >-
      n0 deletes the key a, and the tombstone spreads by full state. Once a second, each node purges the tombstones that
      were written over 30 seconds ago.
    show:
      count:
        Tombstones: key_tombstones('a')
    until: now >= 2 && key_tombstones('a') == 0
    at_most: 60
    ask:
      kind: number
      text: How many seconds after the deletion is the last tombstone gone?
      answer: now - 1
      tolerance: "1.5"
      unit: seconds
      timeline: { since: deletion, seconds: 80 }
    explain: >-
      After {now - 1} s. All nodes read the same timestamp in the tombstone, so all purge it within one second, however
      late it reached them.
    claims:
      - says: After {now - 1} s. ... reached them
        when: now - 1 <= 31.1 && first('Store.Tombstone.Purged') - 1 >= 30
      - says: Let a tombstone expire
        when: key_tombstones('a') == 0 && key_holders('a') == 0
  - title: Counted from the receipt
    text: >-
      Clocks can be wrong, so this seems safer: each node keeps a tombstone for 30 seconds after it has received it.
      Nothing fails in this run.
    change: { payload: { graceFromReceipt: true } }
    show:
      count:
        Tombstones: key_tombstones('a')
        Purges: count('Store.Tombstone.Purged')
    until: now >= 81
    at_most: 620
    ask:
      kind: number
      text: How many of the 16 nodes hold the tombstone after 80 seconds?
      answer: key_tombstones('a')
      tolerance: "2"
      unit: nodes
    explain: >-
      {key_tombstones('a')}, although it was purged {count('Store.Tombstone.Purged')} times. A node that purges it gets
      it back from one whose 30 seconds are not over, and counts again. After 10 minutes it is still there.
    claims:
      - says: although it was purged ... counts again
        when: >-
          key_tombstones('a') >= 14 && count('Store.Tombstone.Accepted') > 30
          && count('Store.Tombstone.Purged') >= 16
      - says: After 10 minutes
        when: key_tombstones('a') >= 8
        until: now >= 601
        percent: 90
  - title: With digests
    text: >-
      The grace time still begins at the receipt, but the nodes exchange digests. A digest counts the writes that a node
      has seen, also those that it has purged.
    change: { payload: { graceFromReceipt: true, exchange: digest } }
    show:
      count:
        Tombstones: key_tombstones('a')
        Purges: count('Store.Tombstone.Purged')
    until: now >= 45
    at_most: 60
    ask:
      kind: choice
      text: What becomes of the tombstone?
      options:
        - { text: the nodes hand it back to each other, when: "key_tombstones('a') > 0" }
        - { text: "each node purges it once, and it is gone", when: "key_tombstones('a') == 0" }
    explain: >-
      Each node purges it once. Its digest still says that it has seen the deletion, so nobody sends it again.
    claims:
      - says: Each node purges it once. ... sends it again
        when: count('Store.Tombstone.Purged') == 16 && count('Store.Tombstone.Accepted') == 15
