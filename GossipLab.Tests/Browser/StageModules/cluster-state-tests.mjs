import { ClusterState, shortValue } from '/js/stage/cluster-state.mjs';
import { decode } from '/js/stage/frame-decoder.mjs';
import { Flights } from '/js/stage/flights.mjs';
import { Badge, Fill, Ring } from '/js/stage/frame-format.mjs';
import { treeOf } from '/js/stage/tree-painter.mjs';
import { equal, isTrue } from './check.mjs';
import { frame } from './frames.mjs';

const read = parts => decode(frame(parts)).frame;

function cluster(count = 4) {
  const state = new ClusterState();
  state.setScene({ n: count, epoch: 1 });
  return state;
}

export function A_change_is_applied_at_the_end_of_its_frame() {
  const state = cluster();
  state.ingest(read({ fromMs: 0, toMs: 100, nodes: [{ index: 2, fill: 1 }], informed: 1 }), null);

  state.advance(99, 0);
  const before = [state.slotOf(2), state.informed];
  state.advance(100, 0);

  equal([before, [state.slotOf(2), state.informed]], [[0, 0], [1, 1]]);
}

export function A_ring_shows_the_share_of_running_nodes_with_the_belief() {
  const state = cluster(5);
  state.ingest(read({
    fromMs: 0, toMs: 100, count: 5, nodes: [
      { index: 0, ring: Ring.Dead, aux: 1 }, { index: 1, ring: Ring.Dead, aux: 3 },
      { index: 2, ring: Ring.Dead }, { index: 4, badges: Badge.Down, ring: Ring.Dead, aux: 4 },
    ],
  }), null);
  state.advance(100, 0);

  equal([0, 1, 2, 4].map(index => state.shareOfBelievers(index)), [1 / 3, 1, 1, 1]);
}

export function A_node_changes_when_the_message_with_its_value_arrives() {
  const state = cluster();
  const flights = new Flights();
  const told = read({
    fromMs: 0, toMs: 100, nodes: [{ index: 2, fill: 1 }, { index: 3, fill: 1 }],
    flights: [{ id: 1, from: 0, to: 2, departs: 5, arrives: 40, color: 1 }],
  });
  flights.add(told);
  state.ingest(told, flights.arrivalsIn(told));

  state.advance(39, 0);
  const before = [state.slotOf(2), state.slotOf(3)];
  state.advance(41, 0);
  const landed = [state.slotOf(2), state.slotOf(3)];
  state.advance(100, 0);

  equal([before, landed, [state.slotOf(2), state.slotOf(3)]], [[0, 0], [1, 0], [1, 1]]);
}

export function A_label_arrives_with_its_node_and_the_initial_value_has_one_too() {
  const state = cluster();
  state.ingest(read({
    nodes: [{ index: 1, fill: 1 }],
    labels: [
      { index: 1, value: 42, generation: 3, incarnation: 2 },
      { index: 0, value: 0, generation: 0, incarnation: 0 },
    ],
  }), null);
  state.advance(100, 0);

  equal([1, 0].map(index => [state.labels[index].text, state.labels[index].generation]), [['42', 3], ['0', 0]]);
}

export function The_infection_tree_has_an_arrow_to_each_node_that_was_told_the_newest_value() {
  const state = cluster();
  const label = (index, informedBy) => ({ index, value: 7, generation: 1, incarnation: 1, informedBy, round: 1 });
  state.ingest(read({
    nodes: [{ index: 0, fill: 1 }, { index: 1, fill: 1 }, { index: 2, fill: 4 }],
    labels: [label(0, 0), label(1, 1), label(2, 1)],
  }), null);
  state.advance(100, 0);

  equal(treeOf(state).map(({ from, to, text }) => [from, to, text]), [[0, 1, 'round 1']]);
}

export function In_a_large_cluster_the_belief_about_the_subject_leaves_the_fill_alone() {
  const state = cluster(100);
  state.ingest(read({ count: 100, nodes: [{ index: 1, fill: 1, ring: Ring.Suspect << 4 }] }), null);
  state.advance(100, 0);

  equal([state.slotOf(1), state.ring[1], state.belief[1]], [Fill.A, Ring.None, Ring.Suspect]);
}

export function Only_what_changed_is_drawn_again() {
  const state = cluster();
  state.ingest(read({ nodes: [{ index: 1, fill: 1 }, { index: 2, fill: 0 }] }), null);
  state.takeChanged();
  state.advance(100, 0);

  equal(state.takeChanged(), [1]);
  equal(state.takeChanged(), []);
}

export function A_new_run_clears_the_state_of_the_old_one() {
  const state = cluster();
  state.ingest(read({ nodes: [{ index: 1, fill: 1 }], informed: 1 }), null);
  state.catchUp(0);

  const { isNewRun } = state.setScene({ n: 4, epoch: 2 });

  equal([isNewRun, state.slotOf(1), state.informed], [true, 0, 0]);
}

export function A_node_that_joins_keeps_the_others_as_they_are() {
  const state = cluster(4);
  state.ingest(read({ nodes: [{ index: 1, fill: 2 }] }), null);
  state.catchUp(0);

  state.setScene({ n: 5, epoch: 1 });

  equal([state.count, state.slotOf(1), state.slotOf(4)], [5, 2, 0]);
}

export function Invalid_parts_of_a_scene_are_removed() {
  const state = cluster();

  state.setScene({
    n: 4, epoch: 1, mode: 'sphere', names: ['a'], zones: 'x', cue: 17, lens: -1,
    partitions: [{ name: 'w', side: [0, 99] }, { name: 'all', side: [0, 1, 2, 3] }, null], cuts: [[0, 1], [0, 9], 3],
  });

  const { mode, names, zones, cue, lens, partitions, cuts } = state.scene;
  equal([mode, names, zones, cue, lens], ['ring', null, null, null, null]);
  equal([partitions, cuts], [[{ name: 'w', side: [0] }], [[0, 1]]]);
}

export function Values_are_shortened_to_fit_a_disc() {
  const values = [0n, 7n, -42n, 99_999n, 100_000n, 1_500_000n, 9_223_372_036_854_775_807n, -9_223_372_036_854_775_808n];

  equal(values.map(shortValue), ['0', '7', '−42', '99999', '100k', '1.5M', '9.2E', '−9.2E']);
  isTrue(values.every(value => shortValue(value).length <= 5), 'a value is too long');
}
