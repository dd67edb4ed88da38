slug: many-keys
number: 0
title: From one value to a database
goal: Keep many keys equal, compare three ways to find a difference, and see a deleted key come back.
chapter: Many keys
minutes: 9
source: >-
  The digests are those of Scuttlebutt (van Renesse et al., 2008). Merkle trees and version vectors are those of
  Amazon's Dynamo (DeCandia et al., 2007).
takeaway: >-
  Nodes first find the difference, then send it. To forget a deletion is safe only when no node has the old value.
scenario:
  name: many-keys
  seed: 1
  nodes: 5
  payload: { kind: store, exchange: full-state, treeChildren: 2, treeDepth: 3, leavesInKeyOrder: true }
  network: { latency: { kind: uniform, baseMs: 10, spreadMs: 20 } }
chapters:
  - title: Send everything
    steps:
      - title: Sixteen keys on five nodes
        text: >-
          A database has many keys. Each node is now a tile, with one cell for each key. A gray key is the same
          everywhere.
        button: Write f at n0
        do: [ { do: put-key, node: 0, key: f, value: 7 } ]
        result: Only n0 has the new f. At the other {stale} nodes, f is out of date.
      - title: Send all keys
        text: >-
          Every second, each node sends all its entries to one other node, which keeps what is newer. This is called
          anti-entropy.
        show: { exchange: true }
        until: stale == 0
        result: Each exchange sent all {keys} keys for one change. Together they took {bytes} bytes.
  - title: Say what you have
    steps:
      - title: Send a digest first
        text: >-
          Each writer numbers its writes. A digest has one line per writer: the last number seen. The partner sends only
          later writes, the delta.
        change: { payload: { exchange: digest } }
        button: Write f at n0
        do: [ { do: put-key, node: 0, key: f, value: 7 } ]
        show: { exchange: true }
        until: stale == 0
        result: Of all keys, only f was sent. All exchanges together took {bytes} bytes.
  - title: A full packet
    steps:
      - title: More than fits
        text: >-
          Here a packet holds five entries, and n0 writes all 16 keys. The oldest writes go first, so that the digest
          never skips one.
        change: { payload: { exchange: digest, packetBytes: 300 } }
        button: Write 16 keys at n0
        do: [ { do: apply-load, rate: 16000, durationMs: 1, keys: 16, writers: 1 } ]
        show: { exchange: true }
        until: writes == 16 && stale == 0
        result: What did not fit came in a later exchange. All had everything after {time_to(1)} s.
  - title: Compare hashes
    steps:
      - title: A Merkle tree
        text: >-
          A leaf is a hash of two keys and their values, a parent a hash of its children. Where two hashes are equal,
          nothing below them is sent.
        change: { payload: { exchange: merkle-tree } }
        button: Write f at n0
        do: [ { do: put-key, node: 0, key: f, value: 7 } ]
        show: { exchange: true }
        until: stale == 0
        result: The hashes led to one leaf, with e and f. All exchanges together took {bytes} bytes.
      - title: Many writers, one change
        text: >-
          A node that loses its disk returns as a new writer. After 75 such restarts, each digest has 80 lines. A tree
          still begins with one hash. This run uses trees.
        change: { payload: { exchange: merkle-tree, retiredWriters: 75 } }
        button: Write f at n0
        do: [ { do: put-key, node: 0, key: f, value: 7 } ]
        until: stale == 0
        compare:
          title: Bytes until all have the write
          measure: bytes
          runs:
            - { label: "digest, 5 writers", change: { payload: { exchange: digest, retiredWriters: 0 } } }
            - { label: "digest, 80 writers", change: { payload: { exchange: digest } } }
            - { label: "tree, 5 writers", change: { payload: { retiredWriters: 0 } } }
            - { label: "tree, 80 writers" }
        result: Only the digest grows with the writers. So many writers and few changes favor the tree.
      - title: Few writers, many changes
        text: >-
          Back to 5 writers. Now 25 of 1,000 keys change. This run uses trees: each change costs a path of hashes and a
          whole leaf, unchanged keys too.
        change:
          payload: { exchange: merkle-tree, keys: 1000, treeChildren: 4, treeDepth: 4, leavesInKeyOrder: false }
        button: Write 25 keys at n0
        do: [ { do: apply-load, rate: 25000, durationMs: 1, keys: 25, writers: 1 } ]
        until: writes == 25 && stale == 0
        compare:
          title: Bytes until all have the writes
          measure: bytes
          runs:
            - { label: digest, change: { payload: { exchange: digest } } }
            - { label: Merkle tree }
        result: Only the tree sends unchanged keys. So few writers and many changes favor the digest.
  - title: Two writers
    steps:
      - title: The last writer wins
        text: >-
          Two clients write the same key at the same time. Each node keeps the write with the higher timestamp, and in a
          tie that of the higher node.
        change: { payload: { exchange: digest, keys: 1 } }
        button: Write 5 at n0 and 9 at n3
        do: [ { do: put-key, node: 0, key: a, value: 5 }, { do: put-key, node: 3, key: a, value: 9 } ]
        until: stale == 0
        result: All have {key_value(n0, 'a')}. The other write was confirmed to its client, and is lost.
      - title: Keep both
        text: >-
          With version vectors, a write replaces only what its node had seen. Neither of these two has seen the other.
        change: { payload: { exchange: digest, keys: 1, conflicts: version-vectors } }
        button: Write 5 at n0 and 9 at n3
        do: [ { do: put-key, node: 0, key: a, value: 5 }, { do: put-key, node: 3, key: a, value: 9 } ]
        until: stale == 0 && key_values(n0, 'a') == 2
        result: All keep 5 and 9 as siblings. The next client reads both, and decides.
  - title: Delete a key
    steps:
      - title: A deletion is a write
        text: >-
          With Merkle trees, a key that is simply missing is copied back. So a deletion writes a tombstone, which
          spreads like a value. But n4 is cut off.
        change: { payload: { exchange: merkle-tree, graceMs: 30000 } }
        button: Cut n4 off, and delete k
        do: [ { do: create-partition, name: cut, side: [ 4 ] }, { do: delete-key, node: 0, key: k } ]
        until: key_tombstones('k') == 4
        result: Four nodes have the tombstone. n4 has missed it, and still has k.
      - title: Tombstones expire
        text: >-
          Tombstones would fill the disk. So a node purges each one after a grace time, here 30 seconds.
        button: Wait 30 seconds
        until: key_tombstones('k') == 0
        result: The tombstones are gone. Now nothing says that k was ever deleted.
      - title: The deleted key returns
        text: >-
          n4 comes back with its old k. The Merkle trees show that k differs, not why. So it looks like a new key.
        button: Reconnect n4
        do: [ { do: heal-network } ]
        until: key_holders('k') == 5
        why: { node: 0, key: k }
        result: The other four have k again, because n4 was away for longer than the tombstones were kept.
