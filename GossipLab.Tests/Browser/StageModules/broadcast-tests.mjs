import { BroadcastState, Edge } from '/js/stage/broadcast.mjs';
import { planLinks } from '/js/stage/broadcast-links.mjs';
import { marksOfBroadcast, planRowNames } from '/js/stage/broadcast-painter.mjs';
import { MinRadiusWithText } from '/js/stage/disc.mjs';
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

export function The_sides_of_a_partition_stand_beside_each_other_in_each_row() {
  const nodes = treeOf(26);
  const side = nodes.map((_, index) => index).filter(index => index % 2 === 0);

  const { x } = layOutHops(nodes, 26, Phone, false, side);

  const isLeftOfOthers = one => nodes.every(({ row }, other) =>
    side.includes(other) || row !== nodes[one].row || x[one] < x[other]);
  isTrue(side.every(isLeftOfOthers), 'the sides are mixed');
}

export function The_discs_of_26_nodes_have_room_for_their_names_on_a_phone() {
  isTrue(layOutHops(treeOf(26), 26, Phone, false).r >= 10, 'the discs are too small');
}

export function A_repaired_tree_keeps_the_names_in_its_discs_on_the_low_stage_of_a_story() {
  const state = new BroadcastState();
  const chain = [0, 1, 2, 3, 4, 5].map(row => [row, [row, row - 1]]);
  state.apply({ nodes: [...chain, [6, [-1, -1]]] }, 7, 0);

  isTrue(layOutHops(state.nodes, 7, { width: 390, height: 256 }, false).r >= MinRadiusWithText, 'the discs are small');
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

export function The_names_of_rows_never_touch_each_other() {
  for (let step = 8; step < 60; step++) {
    const bands = [0, 1, 2, 3, 4, 5, 6, 7].map(row => ({ row, top: row * step, bottom: row * step + 6 }));
    const lines = planRowNames([...bands, { row: -1, top: 7.6 * step, bottom: 7.6 * step + 6 }], false);

    const heights = lines.map(({ y }) => y).sort((one, other) => one - other);
    isTrue(heights.slice(1).every((y, place) => y - heights[place] > 10), `names touch at ${step} px`);
    isTrue(lines.some(({ text }) => text === 'no'), `"no hop" is missing at ${step} px`);
  }
}

/** Returns the lines of a cluster in which each node has a strong link to all others. */
function planOf(count, nodes = []) {
  const broadcast = new BroadcastState();
  const all = Array.from({ length: count }, (_, index) => index);
  broadcast.apply({ nodes, links: all.map(node => [node, [all.filter(peer => peer !== node), []]]) }, count, 0);
  const cluster = { broadcast, count, badges: [], scene: { isBroadcast: true, member: null } };
  return planLinks({ cluster, layout: { x: all }, selected: [] });
}

export function A_flood_with_more_links_is_never_drawn_like_a_tree() {
  equal(planOf(13).strong.length, 78);
  const { strong, hasMore } = planOf(64);
  isTrue(hasMore && strong.length > 200 && strong.length < 450, `${strong.length} links are drawn`);
}

export function Small_discs_show_their_duplicates_even_if_no_links_are_known() {
  const marksWith = copies => {
    const broadcast = new BroadcastState();
    broadcast.apply({ nodes: [[0, [0]], [1, [1, 0, Edge.Strong, 0, copies, 0, 0, 0, Edge.Strong]]] }, 2, 0);
    const cluster = { broadcast, count: 2, badges: [], scene: { isBroadcast: true, member: null } };
    return marksOfBroadcast({ cluster, layout: { name: 'cloud', x: [0, 9], r: 3 }, selected: [] });
  };

  equal([marksWith(1), marksWith(6)], [['first-copy'], ['first-copy', 'rim']]);
}

export function The_arrow_of_a_link_that_was_pruned_since_differs_from_the_others() {
  const nodeWith = edge => [1, 0, edge, 0, 1, 0, 0, 0, edge];

  const { arrows, loose } = planOf(3, [[1, nodeWith(Edge.Strong)], [2, nodeWith(Edge.Faint)]]);

  equal([arrows, loose], [[[0, 1]], [[0, 2]]]);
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
