slug: sending-to-everybody-is-slower
number: 22
title: Sending to everybody is slower
goal: See a shortcut for small messages delay a large one.
chapter: Views, broadcasts and averages
builds_on: chapter 1 and lesson 13
why: >-
  In the Ethereum network, a large message sent to 46 peers at once arrived about 3 s later and was lost. The
  developers of Lodestar, a program for its nodes, suspected flood publishing (issue 6596).
minutes: 5
see: mesh-large-message
takeaway: All peers share the sender's uplink. A large message is faster if a few get it first, and pass it on.
scenario:
  name: sending-to-everybody-is-slower
  seed: 9
  nodes: 25
  membership: { kind: static }
  payload: { kind: mesh, meshDegree: 4, floodPublish: true, idontwant: true, messageBytes: 262144 }
  network: { uplinkKbit: 20000, latency: { kind: uniform, baseMs: 10, spreadMs: 20 } }
  commands:
    - { atMs: 2000, do: set-value, node: 0, value: 1 }
from: now >= 1.95
steps:
  - title: A small message
    text: >-
      Each of 25 nodes has 24 peers, but passes messages on only to a few, its mesh. The picture shows that mesh. With
      flood publishing, n0 sends its own 256 bytes beyond it, to all 24 peers.
    change: { payload: { messageBytes: 256 } }
    show:
      count:
        Nodes that have it: reached(1)
    until: reached(1) == 25 && in_flight == 0
    at_most: 10
    ask:
      kind: number
      text: How many links does the first copy pass on its way to a node, on average?
      answer: mean_hop(1, 1)
      tolerance: "0.3"
      unit: links
    explain: >-
      Only {mean_hop(1, 1)}, because most nodes get it straight from n0. Over the mesh alone, its way is longer.
    claims:
      - says: Only {mean_hop(1, 1)}, because
        when: mean_hop(1, 1) < 1.5
      - says: Over the mesh alone
        when: mean_hop(1, 1) > {mean_hop(1, 1)} + 0.4
        change: { payload: { floodPublish: false } }
    try:
      - text: the mesh alone
        change: { payload: { floodPublish: false } }
  - title: A large message
    text: >-
      Now n0 publishes 256 KiB to its 24 peers. Its uplink carries 20 Mbit/s, so one copy takes 105 ms. All its
      connections share that uplink.
    show:
      count:
        Other nodes that have it: max(0, reached(1) - 1)
    until: now >= 3.5
    at_most: 10
    ask:
      kind: number
      text: How many other nodes have the message after 1.5 seconds?
      answer: reached(1) - 1
      tolerance: "0"
      unit: nodes
      models:
        - { text: That assumes that n0 sends one copy after the other., when: "14" }
    explain: >-
      None. The 24 copies creep along side by side, and no node can pass on half a message. The first one is complete
      after more than 2 seconds.
    claims:
      - says: None. ... half a message
        when: reached(1) == 1
      - says: The first one is complete
        when: now - 2 > 2
        until: reached(1) > 1
      - says: That assumes that n0
        when: reached(1) > 14
        change: { network: { uplinkIsOneQueue: true } }
      - says: All peers share the sender's uplink
        when: reached(1) == 25
        change: { network: { uplinkKbit: 200000 } }
  - title: What helps
    text: The uplinks stay as they are, and so does the message. You may change one setting.
    change: { payload: { floodPublish: false } }
    show:
      count:
        Nodes that have it: reached(1)
    until: reached(1) == 25 && in_flight == 0
    at_most: 15
    ask:
      kind: choice
      text: With which change do all nodes have the message within 2 seconds?
      options:
        - text: a mesh twice as large
          label: larger mesh
          when: delivery_time(1, 1) < 2
          change: { payload: { floodPublish: true, meshDegree: 8 } }
        - text: n0 sends only to its mesh
          label: mesh only
          when: delivery_time(1, 1) < 2
          change: { payload: { floodPublish: false } }
    explain: >-
      Sent only to the mesh, it takes {rounded(10 * delivery_time(1, 1)) / 10} s: these few have it early, and add their
      uplinks. With a larger mesh, n0 still sends 24 copies at once, and the first takes more than 2 seconds.
    claims:
      - says: Sent only to the mesh
        when: delivery_time(1, 1) < 2 && mean_hop(1, 1) > 1.5
      - says: With a larger mesh
        when: now - 2 > 2
        until: reached(1) > 1
        change: { payload: { floodPublish: true, meshDegree: 8 } }
      - says: A large message is faster
        when: delivery_time(1, 1) > {delivery_time(1, 1)}
        change: { payload: { floodPublish: true } }
