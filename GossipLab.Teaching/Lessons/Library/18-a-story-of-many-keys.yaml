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
  Nodes first find the difference, then send it. They can forget a deletion only when no node still has the old value.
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
        result: All have the new f. One key changed, but each exchange sent all {keys}. That took {bytes} bytes.
  - title: Say what you have
    steps:
      - title: Send a digest first
        text: >-
          Each writer numbers its writes. A digest says how far a node has got with each writer. The partner sends only
          the writes after that.
        change: { payload: { exchange: digest } }
        button: Write f at n0
        do: [ { do: put-key, node: 0, key: f, value: 7 } ]
        show: { exchange: true }
        until: stale == 0
        result: Only f was sent, and {bytes} bytes were enough. A digest grows with the writers, not with the keys.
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
          A leaf is the hash of two keys, and a parent is the hash of its children. Where two hashes are equal, nothing
          below them is sent.
        change: { payload: { exchange: merkle-tree } }
        button: Write f at n0
        do: [ { do: put-key, node: 0, key: f, value: 7 } ]
        show: { exchange: true }
        until: stale == 0
        result: The hashes led to one leaf. Both its keys were sent, although only f had changed.
      - title: Many writers, one change
        text: >-
          80 writers have used this cluster, so each digest has 80 lines. The tree still begins with one hash. Which
          sends less?
        change: { payload: { exchange: merkle-tree, retiredWriters: 75 } }
        button: Write f at n0
        do: [ { do: put-key, node: 0, key: f, value: 7 } ]
        until: stale == 0
        compare:
          title: Bytes until all have the write
          measure: bytes
          runs:
            - { label: digest, change: { payload: { exchange: digest } } }
            - { label: Merkle tree }
        result: The tree wins when there are many writers and few changes.
      - title: Few writers, many changes
        text: >-
          Now 5 writers share 1,000 keys, and 25 of them change. The tree sends whole leaves, with their unchanged keys.
          Which sends less?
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
        result: The digest wins when there are few writers and many changes.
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
          A key that is simply missing would be copied back. So a deletion writes a tombstone, which spreads like a
          value. But n4 is cut off.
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
          n4 comes back with its old k. To the others it looks like a new key that they lack.
        button: Reconnect n4
        do: [ { do: heal-network } ]
        until: key_holders('k') == 5
        why: { node: 0, key: k }
        result: The other four have k again, because n4 was away for longer than the tombstones were kept.
