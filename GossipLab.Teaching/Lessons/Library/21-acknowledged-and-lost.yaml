slug: acknowledged-and-lost
number: 21
title: Acknowledged and lost
goal: See a healthy cluster lose confirmed writes, and two ways to keep them.
chapter: Many keys
why: >-
  Jepsen's test of Riak (2013) lost most writes in a healthy cluster where the last writer won, and none when the client
  merged siblings.
minutes: 6
see: keys-siblings
takeaway: If the last writer wins, concurrent writes are lost. Version vectors keep them all.
scenario:
  name: acknowledged-and-lost
  seed: 1
  nodes: 5
  payload: { kind: store, keys: 1, initialWriters: 0 }
  network: { latency: { kind: uniform, baseMs: 10, spreadMs: 20 } }
  commands:
    - { atMs: 1000, do: put-key, node: 0, key: a, value: 1 }
    - { atMs: 1002, do: put-key, node: 1, key: a, value: 2 }
    - { atMs: 1004, do: put-key, node: 2, key: a, value: 3 }
    - { atMs: 1006, do: put-key, node: 3, key: a, value: 4 }
    - { atMs: 1008, do: put-key, node: 4, key: a, value: 5 }
from: now >= 0.9
steps:
  - title: One cart, five clients
    text: >-
      The key a is an empty shopping cart. Within 10 ms, five clients each put another item into it, 1 to 5, each at
      another node. All are confirmed. The write with the latest timestamp wins.
    show:
      count:
        Lost writes: lost_writes
    until: writes == 5 && stale == 0
    at_most: 30
    ask:
      kind: number
      text: How many items are in the cart in the end?
      answer: key_values(n0, 'a')
      tolerance: "0"
      unit: items
    explain: >-
      One: item {key_value(n0, 'a')}. Each client had read an empty cart, so the last write replaced the other
      {lost_writes} items, which it had never seen. No node failed, and no message was lost.
    claims:
      - says: "One: item ... never seen"
        when: key_value(n0, 'a') == 5 && lost_writes == 4
      - says: No node failed
        when: running == 5 && lost == 0
      - says: If the last writer wins
        when: lost_writes > 0
  - title: A fast clock
    text: >-
      Now the writes are far apart. n0 writes 1, and all nodes get it. Eight seconds later n3 writes 2. But the clock of
      n0 is a minute ahead.
    change:
      commands:
        - { atMs: 500, do: set-clock, node: 0, offsetMs: 60000 }
        - { atMs: 1000, do: put-key, node: 0, key: a, value: 1 }
        - { atMs: 9000, do: put-key, node: 3, key: a, value: 2 }
    show:
      count:
        Writes: writes
        Lost writes: lost_writes
    until: now >= 10 && stale == 0
    at_most: 30
    ask:
      kind: choice
      text: Which value do all nodes have in the end?
      options:
        - { text: "2, the later write", when: "key_value(n1, 'a') == 2" }
        - { text: "1, the earlier write", when: "key_value(n1, 'a') == 1" }
    explain: >-
      The earlier write stays, because its timestamp is later. A hybrid clock mends this case: n3 stamps its write above
      the one that it holds.
    claims:
      - says: The earlier write stays
        when: key_value(n1, 'a') == 1 && count_at('Store.Write.Lost', n3) == 1
      - says: A hybrid clock mends
        when: key_value(n1, 'a') == 2
        change: { payload: { hybridClock: true } }
    try:
      - text: a hybrid clock
        change: { payload: { hybridClock: true } }
  - title: Version vectors
    text: >-
      The five clients write at once again. But now each write says which versions its node had seen, and replaces only
      those.
    change: { payload: { conflicts: version-vectors } }
    show:
      count:
        Lost writes: lost_writes
    until: writes == 5 && stale == 0
    at_most: 30
    ask:
      kind: number
      text: How many values does a client read from the key in the end?
      answer: key_values(n0, 'a')
      tolerance: "0"
      unit: values
    explain: >-
      All {key_values(n0, 'a')}, as siblings. None was lost, but the client gets five carts and not one.
    claims:
      - says: as siblings. ... and not one
        when: key_values(n0, 'a') == 5 && lost_writes == 0
      - says: Version vectors keep them all
        when: lost_writes == 0
  - title: A set
    text: >-
      Now the cart is a set, with one key for each item: a to e. The five clients add theirs at once. At the same time,
      a client at n4 removes a, which it has not seen yet.
    change:
      payload: { conflicts: version-vectors, keys: 5 }
      commands:
        - { atMs: 1000, do: put-key, node: 0, key: a, value: 1 }
        - { atMs: 1002, do: put-key, node: 1, key: b, value: 1 }
        - { atMs: 1004, do: put-key, node: 2, key: c, value: 1 }
        - { atMs: 1006, do: put-key, node: 3, key: d, value: 1 }
        - { atMs: 1008, do: put-key, node: 4, key: e, value: 1 }
        - { atMs: 1008, do: delete-key, node: 4, key: a }
    show:
      count:
        Items at n0: keys_at(n0)
    until: writes == 6 && stale == 0
    at_most: 30
    ask:
      kind: number
      text: How many items are in the cart in the end?
      answer: keys_at(n0)
      tolerance: "0"
      unit: items
    explain: >-
      All {keys_at(n0)}. A removal replaces only what its node has seen, so the addition of a wins. Its cell is split,
      because the tombstone stays beside the value. If the last writer won, a would be gone.
    claims:
      - says: All {keys_at(n0)}. ... addition of a wins
        when: keys_at(n0) == 5 && key_holders('a') == 5 && count('Store.Sibling.Kept') == 0
      - says: Its cell is split
        when: key_values(n0, 'a') == 1 && count('Store.Tombstone.Accepted') >= 1
      - says: If the last writer won
        when: key_holders('a') == 0
        change: { payload: { conflicts: last-writer-wins } }
