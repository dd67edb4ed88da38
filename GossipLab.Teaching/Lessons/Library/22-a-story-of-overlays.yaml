slug: overlays
number: 0
title: Gossip without knowing everybody
goal: Flood a message over a few links, prune them to a tree, break the tree, and watch it heal.
chapter: Views, broadcasts and averages
minutes: 12
source: >-
  The views are those of HyParView (Leitão et al., 2007) and Cyclon (Voulgaris et al., 2005). The tree is Plumtree
  (Leitão et al., 2007), and the mesh is that of gossipsub.
takeaway: A tree sends each message once, and waits when it breaks. A mesh pays with copies for not waiting.
scenario:
  name: overlays
  seed: 25155
  nodes: 26
  membership: { kind: hyparview, shuffleIntervalMs: 60000 }
chapters:
  - title: Know only a few
    steps:
      - title: Five peers are enough
        text: >-
          So far, each node knew all others. In a large network, that list is too long to keep. Here a node links to at
          most five peers, its partial view.
        button: Let 26 nodes join
        until: components == 1 && degree('active link') > 4
        hold: 0.6
        show: { node: 0 }
        result: n0 has {in_degree(n0)} peers. Through them, it can reach every other node.
      - title: Replace a lost peer
        text: >-
          n7 is a peer of n0. A node also keeps spare addresses. When a link closes, it asks there for a new one.
        button: Kill n7
        atMs: 4000
        do: [ { do: kill-node, node: 7 } ]
        until: running == 25 && stale_links == 0 && components == 1
        hold: 0.4
        show: { node: 0 }
        result: n0 has {in_degree(n0)} peers again, and all {running} running nodes are connected.
      - title: Swap addresses
        text: >-
          Where do addresses come from? In this new cluster, a node knows only its two neighbors. Once a second it
          swaps a few addresses with a peer: a shuffle.
        change:
          membership: { kind: cyclon, cyclonView: 5, cyclonShuffle: 3 }
          overlay: { kind: ring }
        button: Let them shuffle
        until: degree('entry') > 4.5
        hold: 4
        show: { node: 0 }
        result: Now the views reach across the ring, and they keep changing. This is peer sampling.
  - title: Flood
    steps:
      - title: Tell all your peers
        text: >-
          A message has to reach everybody. The simplest rule: pass a new message to all your other peers. Each row is
          one hop farther from the sender.
        change: { payload: { kind: flood } }
        button: Send from n0
        atMs: 2000
        do: [ { do: set-value, node: 0, value: 1 } ]
        until: reached(1) == 26
        hold: 0.1
        result: >-
          All had it after {rounded(1000 * delivery_time(1, 1))} ms. But a node got {copies(1, 1)} copies on average,
          and needs only one.
  - title: Prune to a tree
    steps:
      - title: Prune what came twice
        text: >-
          One new rule: a node that gets a second copy prunes that link. A pruned link is lazy. From now on it carries
          only the ids of messages.
        change: { payload: { kind: plumtree } }
        button: Send from n0
        atMs: 2000
        do: [ { do: set-value, node: 0, value: 1 } ]
        until: reached(1) == 26
        hold: 0.1
        result: The links that brought a first copy stay eager. They form a tree.
      - title: One copy each
        text: The next message travels only on the tree.
        button: Send again
        atMs: 3000
        do: [ { do: set-value, node: 0, value: 2 } ]
        until: reached(2) == 26
        hold: 0.1
        compare:
          title: Copies of a message per node
          measure: rounded(10 * copies(2, 2)) / 10
          runs:
            - { label: flood, change: { payload: { kind: flood } } }
            - { label: tree }
        result: No node got it twice.
  - title: Break the tree
    steps:
      - title: A branch breaks off
        text: In a tree, there is only one path to each node. Seven nodes get their messages through n12.
        button: Kill n12
        atMs: 4000
        do: [ { do: kill-node, node: 12 } ]
        until: stale_links == 0
        hold: 0.3
        result: >-
          No eager link leads from n0 to the seven any more. The peers of n12 find new links, which start eager.
      - title: Seven nodes wait
        text: >-
          The lazy links still carry ids. A node that hears of a message which it lacks starts a timer of 500 ms.
        button: Send again
        atMs: 4500
        do: [ { do: set-value, node: 0, value: 3 } ]
        until: reached(3) == 18 && waiting == 7
        hold: 0.25
        result: "{reached(3)} nodes have the message. The other {waiting} know only its id."
      - title: Spare links repair the tree
        text: When its timer ends, a node asks the peer that sent the id. This graft makes the link eager again.
        button: Let the timers end
        until: reached(3) == 25
        hold: 0.1
        why: { node: 20, button: "Why was n20 late?" }
        result: It took {rounded(1000 * delivery_time(3, 3))} ms instead of {rounded(1000 * delivery_time(2, 2))}.
      - title: The tree has healed
        text: Grafts that brought a duplicate were pruned again. The others stay in the tree.
        button: Send again
        atMs: 6000
        do: [ { do: set-value, node: 0, value: 4 } ]
        until: reached(4) == 25 && requests(4, 4) == 0
        hold: 0.1
        result: Nobody had to ask. All had it after {rounded(1000 * delivery_time(4, 4))} ms.
  - title: Many senders
    steps:
      - title: Two at once
        text: >-
          In a new cluster, n24 and n0 send at the same time. Each message prunes the links that it does not need.
        change: { payload: { kind: plumtree } }
        button: Send from both
        atMs: 2000
        do: [ { do: set-value, node: 24, value: 1 }, { do: set-value, node: 0, value: 2 } ]
        until: delivered(1, 2) == 1
        hold: 0.1
        result: The arrows show n0's message. That of n24 has pruned the links of the dotted arrows.
      - title: A tree in pieces
        text: A tree of 26 nodes needs 25 eager links. No node has failed.
        button: Send from n0
        atMs: 4000
        do: [ { do: set-value, node: 0, value: 3 } ]
        until: broadcasts == 3
        hold: 0.3
        result: Only {13 * degree('eager link')} eager links are left. The message stops at each gap.
      - title: One gap after the other
        text: Grafts close the gaps, but each node first waits for its timer.
        button: Let the timers end
        until: reached(3) == 26
        hold: 0.1
        result: The message took {rounded(1000 * delivery_time(3, 3))} ms, without any failure.
      - title: A tree for each sender
        text: >-
          The same in a new cluster, whose nodes remember for each sender which links are eager. A message prunes only
          the tree of its sender.
        change: { payload: { kind: plumtree, treePerSender: true } }
        button: Send from both
        atMs: 2000
        do: [ { do: set-value, node: 24, value: 1 }, { do: set-value, node: 0, value: 2 } ]
        until: delivered(1, 2) == 1
        hold: 0.1
        result: "This is the tree of n0. No arrow is dotted: it is whole."
      - title: No gaps
        text: The next message of n0 travels on its own tree.
        button: Send from n0
        atMs: 4000
        do: [ { do: set-value, node: 0, value: 3 } ]
        until: reached(3) == 26
        hold: 0.1
        compare:
          title: Time until all have it (ms)
          measure: rounded(1000 * delivery_time(3, 3))
          runs:
            - { label: one tree, change: { payload: { treePerSender: false } } }
            - { label: a tree per sender }
        result: Separate trees do not cut each other.
  - title: A mesh
    steps:
      - title: Keep some cycles
        text: >-
          Now each node has 12 peers. It picks six, and accepts those that pick it: its mesh. It floods only the mesh,
          and a second copy prunes nothing.
        change:
          membership: { kind: static }
          overlay: { kind: random-regular, degree: 12 }
          payload: { kind: mesh }
        button: Send from n0
        atMs: 2000
        do: [ { do: set-value, node: 0, value: 1 } ]
        until: reached(1) == 26
        hold: 0.1
        result: All had it after {rounded(1000 * delivery_time(1, 1))} ms, and got several copies.
      - title: The price
        text: The mesh stays as it is. Compare it with a flood and a tree over the same 12 peers.
        button: Send again
        atMs: 3000
        do: [ { do: set-value, node: 0, value: 2 } ]
        until: reached(2) == 26
        hold: 0.1
        compare:
          title: Copies of a message per node
          measure: rounded(10 * copies(2, 2)) / 10
          runs:
            - { label: flood, change: { payload: { kind: flood } } }
            - { label: tree, change: { payload: { kind: plumtree } } }
            - { label: mesh }
        result: The mesh costs less than a flood, and more than a tree.
      - title: No need to wait
        text: Five nodes crash, and n0 sends at once. The spare paths of a mesh are already in use.
        button: Kill five, and send
        atMs: 4000
        do:
          - { do: kill-node, node: 1 }
          - { do: kill-node, node: 2 }
          - { do: kill-node, node: 3 }
          - { do: kill-node, node: 4 }
          - { do: kill-node, node: 5 }
          - { do: set-value, node: 0, value: 3 }
        until: reached(3) == 21
        hold: 0.1
        compare:
          title: Time until all have it (ms)
          measure: rounded(1000 * delivery_time(3, 3))
          runs:
            - { label: flood, change: { payload: { kind: flood } } }
            - { label: tree, change: { payload: { kind: plumtree } } }
            - { label: mesh }
        result: The tree waited for a timer. Flood and mesh had paid in advance, with copies.
      - title: Gossip is the last resort
        text: >-
          Once a second, a node tells peers outside its mesh the ids of new messages (IHAVE). They ask for those that
          they lack (IWANT).
        button: Kill the four mesh peers of n7, and send
        atMs: 5500
        do:
          - { do: kill-node, node: 6 }
          - { do: kill-node, node: 15 }
          - { do: kill-node, node: 16 }
          - { do: kill-node, node: 25 }
          - { do: set-value, node: 0, value: 4 }
        until: reached(4) == 17 && requests(4, 4) > 0
        hold: 0.1
        result: n7 lost its four mesh peers, and had to ask. It took {rounded(1000 * delay_of(n7, 4))} ms.
