slug: one-value
number: 0
title: A database with one value
goal: Start four nodes, set a value, kill a node, restart it, and find the flaw of the design.
minutes: 6
source: >-
  This story follows the article "Building a simple distributed database" (cube2222/Blog, 2017), which builds it in Go
  on Serf.
takeaway: >-
  Gossip spreads a value and finds dead nodes without any leader. It cannot order two writes that happen at once.
scenario:
  name: one-value
  seed: 4
  nodes: 1
  value: { tieBreak: keep-mine }
  dissemination: { mode: push, fanOut: 2, intervalMs: 2000, phase: lock-step }
  membership: { kind: swim, preset: lan, rejoin: true }
chapters:
  - title: A database with one value
    steps:
      - title: One price on many servers
        text: >-
          All servers of a shop must show the same price. Any of them can crash, so none may be the leader. Each node
          keeps a copy of that one number.
        button: Start n0
        read: true
        result: n0 runs, and has the initial value {value}.
      - title: A node joins
        text: >-
          A new node needs the address of one member. It asks n0 for the list of members.
        button: Start n1
        do: [ { do: add-node } ]
        until: joined
        result: n0 and {node} know each other.
      - title: Members tell each other
        text: >-
          n2 also contacts only n0. n1 has to learn of the new member by gossip.
        button: Start n2
        do: [ { do: add-node } ]
        until: joined
        result: All {running} nodes know each other.
      - title: Any node answers
        text: >-
          With the fourth node the cluster is complete. A client can ask any of them.
        button: Start n3
        do: [ { do: add-node } ]
        until: informed
        read: true
        result: All {running} nodes have {value}.
  - title: Set a value
    steps:
      - title: Write to any node
        text: >-
          The node stores the value and raises its generation, a counter of the writes.
        node: 0
        button: Set 7 at {node}
        do: [ { do: set-value, value: 7 } ]
        result: "{node} has {value} in generation 1. It answered the client without asking another node."
      - title: Each node tells two others
        text: >-
          Every 2 seconds a node sends its value to two others. They take the new value if its generation is higher.
        until: informed
        read: true
        result: All {running} nodes have {value}.
      - title: More nodes
        text: >-
          The same rule works in a larger cluster. New nodes start with 42 and get the new value by gossip.
        optional: true
        button: Start four more nodes
        do: [ { do: add-node }, { do: add-node }, { do: add-node }, { do: add-node } ]
        until: informed
        result: All {running} nodes have {value}.
  - title: Kill a node
    steps:
      - title: Nobody is told about a crash
        text: >-
          Each node pings one other node per second. Without an answer it asks helpers to ping, too. Then it suspects
          the node.
        node: 3
        button: Kill {node}
        do: [ { do: kill-node } ]
        until: suspected
        result: "{node} answered no ping, so it is suspected."
      - title: Suspect first, dead later
        text: >-
          {node} may only be slow, so it gets time to refute the suspicion. Each node that confirms it shortens that
          time. Then {node} is declared dead.
        until: dead
        read: true
        result: All {running} running nodes believe {node} dead. Reads still work at each of them.
  - title: Restart it
    steps:
      - title: It has forgotten everything
        text: >-
          These nodes keep their value in memory. A restarted node begins with 42 in generation 0.
        button: Restart {node}
        do: [ { do: restart-node, keepDisk: false } ]
        read: true
        result: "{node} runs again and has {value}. It keeps 42 only until gossip reaches it."
      - title: It joins and catches up
        text: >-
          {node} joins and hears that it is believed dead. It refutes that with a higher incarnation, a counter that
          only it may raise. Gossip brings it the new value.
        until: informed
        read: true
        result: All believe {node} alive, and it has {value} again. Nobody had to repair it.
  - title: Two sets at once
    steps:
      - title: Two clients, two nodes
        text: >-
          One client sets 5 at n0 while another sets 9 at n2. Both nodes count up to the same generation.
        button: Set 5 at n0 and 9 at n2
        do: [ { do: set-value, node: 0, value: 5 }, { do: set-value, node: 2, value: 9 } ]
        until: split
        result: "One generation, two values: {values}."
      - title: It never heals
        text: >-
          The nodes keep gossiping. But a node takes a value only if its generation is higher, and neither is.
        until: split
        hold: 6
        read: true
        result: Three rounds later {values}. That stays so until the next write.
      - title: A tie-break repairs it
        text: >-
          Try again on a new cluster with one more rule: at equal generations, the value of the writer with the higher
          name wins.
        change: { nodes: 4, value: { tieBreak: highest-writer } }
        button: Set 5 and 9 with a tie-break
        do: [ { do: set-value, node: 0, value: 5 }, { do: set-value, node: 2, value: 9 } ]
        until: informed
        read: true
        result: All {running} nodes agree on {value}. The other write was confirmed to its client, and is lost.
