slug: ask-a-friend
number: 6
title: Indirect probes
goal: Distinguish a dead node from a bad link to it.
chapter: Detecting failures
why: >-
  One lost packet must not remove a healthy server from the cluster.
minutes: 9
takeaway: >-
  Helpers make it unlikely that independent losses hide an answer. They help little against failures that occur
  together, because these affect every path at the same time.
scenario:
  name: ask-a-friend
  seed: 13
  nodes: 32
  membership:
    kind: swim
    preset: lan
    indirectChecks: 0
    useSuspicion: false
    useStreamPing: false
    healthAwareProbe: false
    dynamicSuspicion: false
    buddySystem: false
  network: { loss: 0.05, latency: { kind: uniform, baseMs: 5, spreadMs: 10 } }
  commands: []
steps:
  - title: No helpers
    text: >-
      {nodes} healthy nodes each ping one other per second. The network loses {rounded(100 * loss)} of 100 messages.
      Here a node that gets no answer declares the other one dead at once.
    show:
      subject: all
      count:
        Seconds: floor(now)
        False verdicts: count('Swim.Probe.Failed')
    until: now >= 60
    at_most: 120
    ask:
      kind: number
      text: How many false verdicts are there in a minute?
      answer: count('Swim.Probe.Failed')
      tolerance: 0.2 * count('Swim.Probe.Failed')
      unit: verdicts
      models:
        - text: No node died. But a node that misses an answer cannot know that.
          when: nodes - running
        - text: That counts only the lost pings. A lost ack has the same effect, so the number is nearly twice as high.
          when: nodes * now / probe_interval * loss
    explain: >-
      {count('Swim.Probe.Failed')} verdicts, and every one is wrong. Of {nodes} probes per second about {nodes * (1 -
      pow(1 - loss, 2))} fail, because messages are lost in both directions. The accused nodes refuted {refutations}
      times.
    claims:
      - says: every one is wrong
        when: running == nodes && count('Swim.Probe.Failed') > 0
      - says: Of {nodes} probes per second
        when: >-
          abs(count('Swim.Probe.Failed') / now - nodes * (1 - pow(1 - loss, 2))) < 0.3 * nodes * (1 - pow(1 - loss, 2))
      - says: The accused nodes refuted
        when: refutations > 0
      - says: No node died. But a node ... cannot know that
        when: running == nodes && count('Swim.Probe.Failed') > 0
      - says: That counts only the lost pings. ... twice as high
        when: count('Swim.Probe.Failed') > 1.5 * nodes * now / probe_interval * loss
        percent: 95
    try:
      - { text: 1 % loss, change: { network: { loss: 0.01 } } }
      - { text: 10 % loss, change: { network: { loss: 0.1 } } }
  - title: Three helpers
    text: >-
      Now a node that gets no answer asks {helpers} other nodes, called helpers, to ping for it. One answer through any
      of them is enough. The network still loses {rounded(100 * loss)} of 100 messages.
    change: { membership: { indirectChecks: 3 } }
    show:
      subject: all
      count:
        Seconds: floor(now)
        Pings without an answer: count('Swim.Probe.Indirect')
        False verdicts: count('Swim.Probe.Failed')
    until: now >= 60
    at_most: 120
    ask:
      kind: number
      text: How many false verdicts are left in a minute?
      answer: count('Swim.Probe.Failed')
      tolerance: 2
      unit: verdicts
      models:
        - text: >-
            Helpers do not divide the failures among themselves. Each fails independently, so the probabilities
            multiply.
          when: nodes * now / probe_interval * (1 - pow(1 - loss, 2)) / (helpers + 1)
        - text: That is the number without helpers.
          when: nodes * now / probe_interval * (1 - pow(1 - loss, 2))
    explain: >-
      {count('Swim.Probe.Indirect')} pings had no direct answer, and {count('Swim.Probe.Failed')} of them ended in a
      verdict. The path through a helper also fails often; but the more helpers there are, the less often all of them
      fail at once.
    claims:
      - says: "{count('Swim.Probe.Indirect')} pings had no direct answer"
        when: count('Swim.Probe.Failed') < 0.1 * count('Swim.Probe.Indirect')
      - says: ended in a verdict
        when: running == nodes
      - says: the less often all of them fail at once
        when: count('Swim.Probe.Failed') > {count('Swim.Probe.Failed')}
        change: { membership: { indirectChecks: 1 } }
      - says: Helpers make it unlikely
        when: count('Swim.Probe.Failed') > 10 * {count('Swim.Probe.Failed')}
        change: { membership: { indirectChecks: 0 } }
      - says: Helpers do not divide the failures ... the probabilities multiply
        when: count('Swim.Probe.Failed') < count('Swim.Probe.Indirect') / (helpers + 1) / 2
      - says: That is the number without helpers
        when: abs(count('Swim.Probe.Failed') / nodes / now / (1 - pow(1 - loss, 2)) - 1) < 0.3
        change: { membership: { indirectChecks: 0 } }
    try:
      - { text: one helper, change: { membership: { indirectChecks: 1 } } }
      - { text: two helpers, change: { membership: { indirectChecks: 2 } } }
  - title: A worse network
    text: >-
      The same {helpers} helpers, and a network that loses {rounded(100 * loss)} of 100 messages. That is four times as
      many.
    change: { membership: { indirectChecks: 3 }, network: { loss: 0.2 } }
    show:
      subject: all
      count:
        Seconds: floor(now)
        Pings without an answer: count('Swim.Probe.Indirect')
        False verdicts: count('Swim.Probe.Failed')
    until: now >= 60
    at_most: 120
    ask:
      kind: number
      text: How many false verdicts in a minute?
      answer: count('Swim.Probe.Failed')
      tolerance: 0.3 * count('Swim.Probe.Failed')
      unit: verdicts
      models:
        - text: >-
            That is four times the number before. But the probabilities multiply, so the number grows much faster than
            the loss.
          when: 4 * nodes * now * (1 - pow(1 - loss / 4, 2)) * pow(1 - pow(1 - loss / 4, 4), helpers)
        - text: With this loss, three helpers cannot prevent all false verdicts.
          when: nodes - running
    explain: >-
      {count('Swim.Probe.Failed')}. Of 100 direct answers {rounded(100 * (1 - pow(1 - loss, 2)))} are missing now, and
      of 100 through a helper {rounded(100 * (1 - pow(1 - loss, 4)))}. All are missing at once {rounded(100 * (1 - pow(1
      - loss, 2)) * pow(1 - pow(1 - loss, 4), helpers))} times in 100. Before, this hardly ever happened.
    claims:
      - says: "{count('Swim.Probe.Failed')}. ... times in 100"
        when: >-
          abs(count('Swim.Probe.Failed') / nodes / now - (1 - pow(1 - loss, 2)) * pow(1 - pow(1 - loss, 4), helpers)) <
          0.03
      - says: Before, this hardly ever happened
        when: count('Swim.Probe.Failed') < 0.1 * {count('Swim.Probe.Failed')}
        change: { network: { loss: 0.05 } }
      - says: That is four times the number ... than the loss
        when: "8 * count('Swim.Probe.Failed') < {count('Swim.Probe.Failed')}"
        change: { network: { loss: 0.05 } }
      - says: With this loss, three helpers cannot ... all false verdicts
        when: running == nodes && count('Swim.Probe.Failed') > 0
    try:
      - { text: six helpers, change: { membership: { indirectChecks: 6 } } }
  - title: One cut link
    text: >-
      No loss now, but the link between n4 and n3 is cut in both directions. n4 can never reach n3 directly. All other
      links work.
    change:
      membership: { indirectChecks: 3 }
      network: { loss: 0 }
      commands: [ { atMs: 1000, do: cut-link, from: 4, to: 3, bothWays: true } ]
    from: now >= 1.5
    show:
      subject: 3
      node: 4
      count:
        Pings to n3 without an answer: count_about('Swim.Probe.Indirect', n3)
        Verdicts on n3: count_about('Swim.Probe.Failed', n3)
    until: now >= 100
    at_most: 200
    ask:
      kind: choice
      text: Does n4 ever declare n3 dead?
      options:
        - text: no, its helpers reach n3
          when: count_about('Swim.Probe.Failed', n3) == 0
        - text: yes, it never gets an answer
          when: count_about('Swim.Probe.Failed', n3) > 0
    explain: >-
      {count_about('Swim.Probe.Indirect', n3)} of n4's pings to n3 had no answer. Each time n4 asked its helpers, and
      got an answer through them: it believes n3 {belief(n4, n3)}. One bad link no longer looks like a dead node.
    claims:
      - says: of n4's pings to n3 had no answer ... like a dead node
        when: >-
          count_about('Swim.Probe.Indirect', n3) > 0 && count_about('Swim.Probe.Failed', n3) == 0 && belief(n4, n3) ==
          'alive'
    try:
      - text: without helpers
        change: { membership: { indirectChecks: 0 } }
        explain: >-
          n4 mistakes its own bad link for a crash, declares n3 dead {count_about('Swim.Probe.Failed', n3)} times, and
          n3 has to refute it.
        claims:
          - says: n4 mistakes its own bad link
            when: count_about('Swim.Probe.Failed', n3) > 0 && refutations > 0
  - title: One proxy for all messages
    text: >-
      No message is lost now. But all of them pass through one proxy, and it stalls for two seconds: every message
      arrives one second late. That is longer than any node waits.
    change:
      membership: { indirectChecks: 3 }
      network: { loss: 0 }
      commands:
        - { atMs: 20000, do: set-network, latency: { kind: uniform, baseMs: 1000, spreadMs: 10 } }
        - { atMs: 22000, do: set-network, latency: { kind: uniform, baseMs: 5, spreadMs: 10 } }
    from: now >= 19
    show:
      subject: all
      count:
        False verdicts: count('Swim.Probe.Failed')
        Lost messages: lost
    until: now >= 28
    at_most: 120
    ask:
      kind: number
      text: How many false verdicts does the stall cause, with {helpers} helpers?
      answer: count('Swim.Probe.Failed')
      tolerance: 0.3 * count('Swim.Probe.Failed')
      unit: verdicts
      models:
        - text: Helpers are useful if their paths fail independently. Here every path goes through the same proxy.
          when: nodes - running
    explain: >-
      {count('Swim.Probe.Failed')}, although no message was lost. Helpers are useful only if their paths have no
      component in common. A proxy, a switch or an overloaded host is such a component.
    claims:
      - says: although no message was lost
        when: lost == 0 && running == nodes && count('Swim.Probe.Failed') > nodes / 2
      - says: Helpers are useful only if ... is such a component
        when: count('Swim.Probe.Failed') < 2 * {count('Swim.Probe.Failed')}
        change: { membership: { indirectChecks: 0 } }
      - says: They help little against
        when: count('Swim.Probe.Failed') < 2 * {count('Swim.Probe.Failed')}
        change: { membership: { indirectChecks: 0 } }
      - says: Helpers are useful if their paths ... the same proxy
        when: lost == 0 && count('Swim.Probe.Failed') > nodes / 2
    try:
      - { text: eight helpers, change: { membership: { indirectChecks: 8 } } }
      - { text: no helpers, change: { membership: { indirectChecks: 0 } } }
