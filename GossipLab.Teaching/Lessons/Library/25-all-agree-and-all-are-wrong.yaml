slug: all-agree-and-all-are-wrong
number: 25
title: All agree, and all are wrong
goal: See nodes find an average, count themselves with it, and agree on a wrong number.
chapter: Views, broadcasts and averages
why: >-
  Gossip can also compute. This lesson follows "Dependability in Aggregation by Averaging" (Jesus, Baquero and Almeida,
  2009).
minutes: 7
see: wrong-count
takeaway: Twelve numbers keep their mean only if they keep their sum. Nodes that agree can be wrong.
scenario:
  name: all-agree-and-all-are-wrong
  seed: 16
  nodes: 12
  membership: { kind: static }
  payload: { kind: average, aggregate: count, averaging: both-take-mean, epochRounds: 0 }
  network: { latency: { kind: uniform, baseMs: 100, spreadMs: 200 } }
steps:
  - title: A plain average
    text: >-
      Each of 12 nodes has a number from 0 to 100. Every second, each node and a random peer both take the mean of their
      two numbers. Messages arrive without delay.
    change: { payload: { aggregate: average }, network: { latency: { baseMs: 0, spreadMs: 0 } } }
    show:
      count:
        Highest minus lowest: rounded(10 * estimate_spread * truth) / 10
    until: estimators == 12 && estimate_spread < 0.0001
    at_most: 60
    ask:
      kind: choice
      text: No node ever sees all 12 numbers. Where do they end?
      options:
        - { text: all at the mean of the 12, when: estimate_spread < 0.001 && estimate_error < 0.001 }
        - { text: all at some other number, when: estimate_spread < 0.001 && estimate_error >= 0.001 }
        - { text: they stay apart, when: estimate_spread >= 0.001 }
    explain: >-
      All reach the true mean. An exchange brings two numbers together and keeps their sum. So the sum of all stays
      {rounded(12 * truth)}, and each node ends with {rounded(12 * truth)} / 12 = {rounded(10 * truth) / 10}.
    claims:
      - says: All reach the true mean
        when: estimate_error < 0.0001
      - says: An exchange brings ... each node ends with
        when: abs(sum_created) < 0.000001 && sum_lost == 0 && abs(mean_estimate - truth) < 0.01
  - title: Count by averaging
    text: >-
      The same rule can count. One node starts with 1, the others with 0, so the mean is 1/12. Each node shows its
      count: 1 divided by its number. Messages now take 100 to 300 ms.
    show:
      count:
        Nodes with an estimate: estimators
    until: estimators == 12 && estimate_spread < 0.0001
    at_most: 60
    ask:
      kind: choice
      text: Nothing fails. Do the 12 nodes agree on a count?
      options:
        - { text: "yes, always on exactly 12", when: estimate_spread < 0.001 && sum_created == 0 }
        - { text: "yes, on a count that differs by run", when: estimate_spread < 0.001 && sum_created != 0 }
        - { text: "no, never", when: estimate_spread >= 0.001 }
    explain: >-
      While a node waits for an answer, another exchange can change its number, and so the sum. Here the sum became
      {1 + sum_created}. Each node ends with a twelfth of it, and 1 divided by that is
      {rounded(10 * mean_estimate) / 10}. Without latency, the count is right.
    claims:
      - says: While a node waits
        when: sum_created != 0 && sum_lost == 0 && lost == 0
      - says: Here the sum became ... 1 divided by that is
        when: abs(mean_estimate - 12 / (1 + sum_created)) < 0.01
      - says: Without latency
        when: estimate_error < 0.002
        change: { network: { latency: { baseMs: 0, spreadMs: 0 } } }
      - says: Nodes that agree can be wrong
        when: estimate_error > 0.02
        percent: 70
  - title: Return the difference
    text: >-
      One change: the peer adds half the difference to its number, and answers with that amount. The first node
      subtracts it from whatever it holds by then. Exchanges still overlap.
    change: { payload: { averaging: push-pull } }
    show:
      count:
        Nodes with an estimate: estimators
    until: estimators == 12 && estimate_spread < 0.002 && estimate_error < 0.0002
    at_most: 60
    ask:
      kind: number
      text: On which count do the 12 nodes agree now?
      answer: rounded(mean_estimate)
      tolerance: "0"
      unit: counted nodes
    explain: On 12. What one node adds, the other subtracts, so the sum stays 1.
    claims:
      - says: On 12. ... stays 1
        when: abs(mean_estimate - 12) < 0.05 && sum_created == 0
      - says: Twelve numbers keep their mean
        when: sum_created == 0 && sum_lost == 0 && estimate_error < 0.002
  - title: Lose a few messages
    text: >-
      The rule stays the exact one. But now the network loses one message in ten. A rumor would still reach every node.
    change: { seed: 1, payload: { averaging: push-pull }, network: { loss: 0.1 } }
    show:
      count:
        Lost messages: lost
    until: estimators == 12 && estimate_spread < 0.0001
    at_most: 60
    ask:
      kind: choice
      text: Do the 12 nodes agree on a count?
      options:
        - { text: "yes, always on exactly 12", when: estimate_spread < 0.001 && sum_lost == 0 }
        - { text: "yes, on a count that differs by run", when: estimate_spread < 0.001 && sum_lost != 0 }
        - { text: "no, never", when: estimate_spread >= 0.001 }
    explain: >-
      A lost answer leaves an exchange half done. Here the sum became {1 - sum_lost}, and 1 divided by a twelfth of it
      is {rounded(10 * mean_estimate) / 10}, for good. A sum that falls makes the count too high, and one that grows
      too low.
    claims:
      - says: A lost answer
        when: lost > 0 && sum_lost != 0 && sum_created == 0
      - says: Here the sum became
        when: abs(mean_estimate - 12 / (1 - sum_lost)) < 0.01
      - says: for good
        when: abs(mean_estimate - {mean_estimate}) < 0.01
        until: now >= 50
      - says: A sum that falls
        when: sum_lost > 0 && mean_estimate > 12
        percent: 30
      - says: one that grows
        when: sum_lost < 0 && mean_estimate < 12
        percent: 30
