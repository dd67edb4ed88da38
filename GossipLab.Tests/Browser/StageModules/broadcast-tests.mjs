import { BroadcastState } from '/js/stage/broadcast.mjs';
import { layOutHops } from '/js/stage/hop-layout.mjs';
import { linkBetween, pointOn } from '/js/stage/links.mjs';
import { equal, isTrue } from './check.mjs';

const Phone = { width: 390, height: 360 };

/** Returns the nodes of a tree in which each node has four children. */
function treeOf(count) {
  const state = new BroadcastState();
  const rowOf = index => (index === 0 ? 0 : 1 + rowOf((index - 1) >> 2));
  const nodes = Array.from({ length: count }, (_, index) => [index, [rowOf(index), (index - 1) >> 2]]);
  state.apply({ nodes }, count, 0);
  return state.nodes;
}

export function Discs_stay_apart_on_the_stage_and_below_their_parents() {
  for (const count of [1, 26, 64, 200, 1000]) {
    const nodes = treeOf(count);
    const { x, y, r } = layOutHops(nodes, count, Phone, count > 64);
    nodes.forEach(({ parent }, index) => {
      const what = `node ${index} of ${count}`;
      isTrue(x[index] >= r && x[index] <= Phone.width - r && y[index] >= r && y[index] <= Phone.height - r, what);
      isTrue(parent < 0 || y[parent] < y[index], `${what} is not below its parent`);
      const isApart = other => other === index || Math.hypot(x[other] - x[index], y[other] - y[index]) >= 2 * r;
      isTrue(nodes.every((_, other) => isApart(other)), `${what} touches another`);
    });
  }
}

export function The_discs_of_26_nodes_have_room_for_their_names_on_a_phone() {
  isTrue(layOutHops(treeOf(26), 26, Phone, false).r >= 10, 'the discs are too small');
}

export function No_link_within_a_row_or_to_the_next_passes_behind_a_disc() {
  const nodes = treeOf(13);
  const layout = layOutHops(nodes, 13, { ...Phone, width: 260 }, false);
  const shares = Array.from({ length: 101 }, (_, percent) => percent / 100);
  nodes.forEach((one, from) => nodes.forEach((other, to) => {
    if (from === to || Math.abs(one.row - other.row) > 1) return;
    const points = shares.map(share => pointOn(linkBetween(layout, from, to, 0), share));
    const hides = (_, node) => node !== from && node !== to
      && points.some(({ x, y }) => Math.hypot(x - layout.x[node], y - layout.y[node]) < layout.r);
    equal(nodes.findIndex(hides), -1, `the disc that hides the link from ${from} to ${to}`);
  }));
}

export function A_link_fades_when_its_second_end_becomes_faint() {
  const state = new BroadcastState();
  state.apply({ links: [[0, [[1], []]], [1, [[0], []]]] }, 2, 0);

  state.apply({ links: [[0, [[], [1]]]] }, 2, 10);
  state.apply({ links: [[1, [[], [0]]]] }, 2, 20);

  equal(state.fading, [{ ends: [1, 0], since: 20 }]);
}

export function Pieces_about_unknown_nodes_are_left_out() {
  const state = new BroadcastState();

  state.apply({ summary: 3, nodes: [[9, [0]], [0, [0, 9, 0, 9, 1, [9], [50, [[9, 1]]]]], null] }, 2, 0);

  equal(state.nodes.map(({ parent, from, wait, bands }) => [parent, from, wait, bands]), [[-1, -1, null, []]]);
}
