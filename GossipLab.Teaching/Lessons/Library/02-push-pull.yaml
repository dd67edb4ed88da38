slug: push-pull
number: 2
title: Push, pull and push-pull
goal: The direction of transfer decides how fast the last nodes are informed, and what it costs.
chapter: Spreading a value
why: >-
  Who starts an exchange decides how long the last nodes wait, and what an idle cluster costs.
minutes: 9
takeaway: >-
  Push is fast while few nodes are informed, pull is fast once many nodes are informed. Push-pull does both and costs
  more messages than push.
scenario:
  name: push-pull
  seed: 5
  nodes: 64
  dissemination: { mode: push, fanOut: 1, intervalMs: 2000, phase: lock-step }
  membership: { kind: static }
  network: { latency: { kind: fixed, baseMs: 20 } }
  commands:
    - { atMs: 100, do: set-value, node: 0, value: 7 }
from: informed == 1
steps:
  - title: Push
    text: >-
      {nodes} nodes, fan-out {fanout}. Push: in every round each informed node sends the value to one other node.
      Uninformed nodes send nothing.
    show:
      count:
        Round: round
        Informed nodes: informed
        Redundant messages: wasted
    until: share == 1
    at_most: 120
    ask:
      kind: number
      text: How many rounds until all {nodes} nodes know the value?
      answer: rounds_to(1)
      tolerance: "1"
      unit: rounds
      models:
        - text: That would be doubling without any redundant message.
          when: log2(nodes)
        - text: That would be one new node per round.
          when: nodes - 1
    explain: >-
      Half of the nodes knew after {rounds_to(0.5)} rounds; the other half took {rounds_to(1) - rounds_to(0.5)} more. At
      the end nearly all messages go to informed nodes: {wasted} messages were redundant.
    claims:
      - says: Half of the nodes knew
        when: rounds_to(1) - rounds_to(0.5) >= 2
      - says: nearly all messages go to informed nodes
        when: informed_after(rounds_to(1) - 1) >= 0.85 * nodes && wasted > 2 * useful
        percent: 95
      - says: That would be doubling without any redundant message
        when: wasted > 0 && rounds_to(1) > log2(nodes)
      - says: That would be one new node per round
        when: rounds_to(1) < nodes - 1
    try:
      - { text: fan-out 2, change: { dissemination: { fanOut: 2 } } }
      - { text: fan-out 3, change: { dissemination: { fanOut: 3 } } }
  - title: Pull
    text: >-
      Now no node pushes. In every round each of the {nodes} nodes asks one other node for its value, and that node
      answers.
    change: { dissemination: { mode: pull } }
    show:
      count:
        Round: round
        Informed nodes: informed
    until: share == 1
    at_most: 240
    ask:
      kind: number
      text: How many rounds now?
      answer: rounds_to(1)
      tolerance: "1"
      unit: rounds
      models:
        - text: Pull is slow only at first, while few nodes ask an informed node.
          when: nodes
    explain: >-
      Half of the nodes knew after {rounds_to(0.5)} rounds, and only {rounds_to(1) - rounds_to(0.5)} more were needed. A
      node stays uninformed only if it asks another uninformed node, so the uninformed share is squared in each round.
    claims:
      - says: Half of the nodes knew after
        when: rounds_to(1) - rounds_to(0.5) <= rounds_to(0.5)
        percent: 85
      - says: the uninformed share is squared in each round
        when: rounds_to(1) - rounds_to(0.9) <= 3
      - says: Push is fast while few ... many nodes are informed
        when: informed_after(1) == 2 && rounds_to(1) - rounds_to(0.5) >= {rounds_to(1) - rounds_to(0.5)}
        change: { dissemination: { mode: push } }
        percent: 90
      - says: Pull is slow only at first, ... an informed node
        when: rounds_to(1) - rounds_to(0.9) <= 3 && rounds_to(1) < nodes / 2
  - title: The curve of pull
    text: >-
      Pull again, with {nodes} nodes. What happens while few nodes are informed, and what happens when nearly all are?
    change: { nodes: 128, dissemination: { mode: pull } }
    show:
      count:
        Round: round
        Informed nodes: informed
    until: share == 1
    at_most: 240
    ask:
      kind: curve
      text: Draw how many of the {nodes} nodes know the value after each round.
      most: nodes
      along: rounds
      unit: nodes
      tolerance: nodes / 8
      options:
        - { text: "1", when: informed_after(1) }
        - { text: "2", when: informed_after(2) }
        - { text: "3", when: informed_after(3) }
        - { text: "4", when: informed_after(4) }
        - { text: "5", when: informed_after(5) }
        - { text: "6", when: informed_after(6) }
        - { text: "7", when: informed_after(7) }
        - { text: "8", when: informed_after(8) }
        - { text: "9", when: informed_after(9) }
        - { text: "10", when: informed_after(10) }
        - { text: "11", when: informed_after(11) }
        - { text: "12", when: informed_after(12) }
    explain: >-
      Slow at first: the only informed node is asked about once per round. It took {rounds_to(0.5)} rounds to reach half
      of the nodes, and {rounds_to(1) - rounds_to(0.5)} more to reach the last.
    claims:
      - says: is asked about once per round
        when: informed_after(1) <= 5
      - says: It took {rounds_to(0.5)} rounds
        when: rounds_to(1) - rounds_to(0.9) <= 3
    try:
      - text: push instead
        change: { dissemination: { mode: push } }
        explain: >-
          Push doubles from the start, {rounds_to(0.5)} rounds to reach half, and then it takes {rounds_to(1) -
          rounds_to(0.5)} more to reach the last nodes.
        claims:
          - says: Push doubles from the start
            when: informed_after(1) == 2 && informed_after(2) >= 3 && rounds_to(1) - rounds_to(0.5) >= 2
      - text: push-pull instead
        change: { dissemination: { mode: push-pull } }
        explain: >-
          It combines both strengths: {rounds_to(0.5)} rounds to reach half, and {rounds_to(1) - rounds_to(0.5)} more to
          reach the last node.
        claims:
          - says: It combines both strengths
            when: rounds_to(1) <= {rounds_to(1)}
            percent: 95
  - title: Push-pull
    text: >-
      Push-pull: in every round each node exchanges values with one other node. The node with the older value takes the
      newer one.
    change: { dissemination: { mode: push-pull } }
    show:
      count:
        Round: round
        Informed nodes: informed
    until: share == 1
    at_most: 120
    ask:
      kind: number
      text: How many rounds with push-pull?
      answer: rounds_to(1)
      tolerance: "1"
      unit: rounds
    explain: >-
      {rounds_to(1)} rounds: at first an informed node tells one and is asked by about one, so their number nearly
      triples per round. The end is as fast as with pull. It took {value_messages} value messages, including answers.
    claims:
      - says: at first an informed node ... as fast as with pull
        when: informed_after(3) >= 8 && rounds_to(1) - rounds_to(0.9) <= 3
        percent: 95
      - says: It took {value_messages} value messages
        when: value_messages > 1.5 * nodes * rounds_to(1) && value_messages <= 2 * nodes * rounds_to(1)
  - title: The cost in messages
    text: >-
      Three clusters of {nodes} nodes, one for each mode. Each stops when all its nodes are informed. Requests and
      answers both count as messages.
    change: { dissemination: { mode: push-pull } }
    show:
      count:
        Round: round
        Messages: value_messages
    until: share == 1
    at_most: 240
    ask:
      kind: curve
      text: Draw how many messages each cluster needs to inform all its nodes.
      most: nodes * 30
      along: mode
      unit: messages
      tolerance: nodes * 2
      options:
        - { text: push, when: value_messages, change: { dissemination: { mode: push } } }
        - { text: push-pull, when: value_messages }
        - { text: pull, when: value_messages, change: { dissemination: { mode: pull } } }
    explain: >-
      Push is cheapest: only informed nodes send. With pull every node asks in every round, even while few have anything
      new. Push-pull costs as much per round, but ends after {rounds_to(1)} rounds.
    claims:
      - says: Push is cheapest
        when: value_messages < {value_messages}
        change: { dissemination: { mode: push } }
      - says: With pull every node asks
        when: value_messages > {value_messages} && value_messages > 1.6 * nodes * rounds_to(1)
        change: { dissemination: { mode: pull } }
        percent: 90
      - says: Push-pull costs as much
        when: rounds_to(1) > {rounds_to(1)}
        change: { dissemination: { mode: pull } }
        percent: 90
      - says: Push-pull does both
        when: rounds_to(1) > {rounds_to(1)} && value_messages < {value_messages}
        change: { dissemination: { mode: push } }
  - title: Pull without updates
    text: >-
      Pull again, for ten rounds, but no value is set. All {nodes} nodes hold the same old value.
    change: { dissemination: { mode: pull }, commands: [] }
    from: now >= 0
    show:
      subject: all
      count:
        Round: round
        Messages: value_messages
    until: now >= 10.5 * interval
    at_most: 120
    ask:
      kind: number
      text: How many messages are sent in each round, including answers?
      answer: value_messages / 10
      tolerance: nodes / 10
      unit: messages
      models:
        - text: An idle push cluster is silent. But a node that pulls cannot know that there is nothing new.
          when: value_messages - value_messages
        - text: That is the number of requests. Every request is answered.
          when: nodes
    explain: >-
      {value_messages / 10} in each round, without end: {nodes} requests and as many answers. Pull pays for its fast end
      with traffic while nothing changes.
    claims:
      - says: in each round, without end ... nothing changes
        when: value_messages == 20 * nodes && useful == 0
      - says: An idle push cluster is silent. ... is nothing new
        when: value_messages == 0 && {value_messages} > 0
        change: { dissemination: { mode: push } }
      - says: That is the number of requests. ... request is answered
        when: value_messages / 10 == 2 * nodes
    try:
      - text: with push
        change: { dissemination: { mode: push } }
        explain: >-
          {value_messages}. No node has a new value, so no node sends.
        claims:
          - says: "{value_messages}. No node has a new value"
            when: value_messages == 0
