import { Fate } from '/js/stage/frame-format.mjs';
import { layOut } from '/js/stage/layouts.mjs';
import { linkBetween, pointOn, shareBeforePartition } from '/js/stage/links.mjs';
import { buildPartitions, seenFrom, withPartitions } from '/js/stage/partitions.mjs';
import { endOf } from '/js/stage/tree-painter.mjs';
import { equal, isTrue } from './check.mjs';

const Laptop = { width: 816, height: 588 };
const Phone = { width: 374, height: 300 };

const range = (first, count) => Array.from({ length: count }, (_, index) => first + index);

/** Sides of every size and shape: a node, a run of neighbors, a half, alternating nodes, and two partitions at once. */
const Cases = [
  [3, [1]], [4, [0]], [4, [0, 2]], [5, [0]], [5, [1, 2]], [5, [0, 2]], [8, [3]], [8, range(0, 4)], [9, [4]],
  [16, [0]], [16, [2, 3, 4]], [16, range(0, 8)], [16, [1, 5, 9]], [16, range(0, 5), range(5, 5)], [25, [12]],
  [25, [0, 3, 4, 7, 11, 12, 18, 19, 22]], [40, [0, 1, 30]], [64, range(0, 16)], [100, range(0, 50)], [100, [7]],
];

function drawn(n, sides, size = Laptop, zones = null) {
  const places = layOut('auto', n, size, zones);
  const scene = { n, partitions: sides.map((side, index) => ({ name: `p${index}`, side })) };
  const shapes = buildPartitions([], scene, places, 0);
  return { shapes, layout: withPartitions(places, shapes) };
}

function* everyCase() {
  for (const size of [Phone, Laptop]) {
    for (const [n, ...sides] of Cases) {
      const isCut = (from, to) => sides.some(side => side.includes(from) !== side.includes(to));
      const pairs = range(0, n).flatMap(from => range(0, n).filter(to => to !== from).map(to => [from, to]));
      const name = `${JSON.stringify(sides)} of ${n} at ${size.width}`;
      yield { ...drawn(n, sides, size), sides, isCut, pairs, name };
    }
  }
}

const turn = (a, b, c) => Math.sign((b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x));
const meet = (a, b, c, d) => turn(a, b, c) !== turn(a, b, d) && turn(c, d, a) !== turn(c, d, b);

function crossings(path, lines) {
  let count = 0;
  for (const line of lines) {
    for (let i = 1; i < line.length; i++) {
      for (let k = 1; k < path.length; k++) count += meet(line[i - 1], line[i], path[k - 1], path[k]) ? 1 : 0;
    }
  }
  return count;
}

const pathOf = (link, until = 1) => range(0, 9).map(step => pointOn(link, (until * step) / 8));
const linesOf = shapes => shapes.filter(shape => shape.look === 'partition').flatMap(shape => shape.lines);

export function No_message_and_no_edge_between_nodes_of_one_side_crosses_the_line_of_a_partition() {
  for (const { layout, shapes, isCut, pairs, name } of everyCase()) {
    for (const [from, to] of pairs.filter(pair => !isCut(...pair))) {
      for (const link of [linkBetween(layout, from, to, 5), linkBetween(layout, from, to, 0, 0)]) {
        equal(crossings(pathOf(link), linesOf(shapes)), 0, `n${from} to n${to}, ${name}`);
      }
    }
  }
}

export function A_message_that_a_partition_stops_ends_before_its_line() {
  for (const { layout, shapes, isCut, pairs, name } of everyCase()) {
    for (const [from, to] of pairs.filter(pair => isCut(...pair))) {
      const link = linkBetween(layout, from, to, 5);

      const share = shareBeforePartition(layout, { from, to, fate: Fate.Stopped, fateAt: 0.5 }, link, 0.5);

      isTrue(share === 0 || crossings(pathOf(link, share), linesOf(shapes)) === 0, `n${from} to n${to}, ${name}`);
    }
  }
}

export function A_message_that_was_sent_before_the_partition_does_not_cross_its_line() {
  const { layout, shapes } = drawn(16, [[2, 3, 4, 5]]);
  const link = linkBetween(layout, 12, 3, 5);

  const share = shareBeforePartition(layout, { from: 12, to: 3, fate: Fate.Arrives, fateAt: 1 }, link, 0.99);

  equal(crossings(pathOf(link, share), linesOf(shapes)), 0);
}

export function The_arrow_of_a_ping_that_a_partition_stopped_ends_before_its_line() {
  const { layout, shapes } = drawn(16, [range(0, 8)]);
  const link = linkBetween(layout, 9, 7, 5);

  const until = endOf(layout, { from: 9, to: 7, isLost: true }, link);

  isTrue(until > 0 && crossings(pathOf(link, until), linesOf(shapes)) === 0, `it ends at ${until}`);
  equal(endOf(layout, { from: 9, to: 7, isLost: false }, link), 1);
}

function nodesWithin(layout, { lines }) {
  const isInside = node => crossings([{ x: layout.x[node], y: layout.y[node] }, { x: -999, y: -777 }], lines) % 2;
  return [...layout.x.keys()].filter(isInside);
}

export function A_hatched_area_has_exactly_the_nodes_that_are_cut_off() {
  for (const { layout, shapes, sides, name } of everyCase()) {
    for (const shape of shapes.filter(({ look }) => look !== 'partition' && sides.length === 1)) {
      equal(nodesWithin(layout, shape), sides[0], name);
    }
  }
}

export function Of_overlapping_partitions_each_group_that_reaches_itself_has_a_letter() {
  const { layout, shapes } = drawn(16, [[1, 5, 12], [5, 9]]);

  equal(shapes.map(shape => [shape.name, nodesWithin(layout, shape)]), [['A', [1, 12]], ['B', [5]], ['C', [9]]]);
}

export function The_letter_of_a_group_never_stands_between_it_and_a_neighbor_of_another_group() {
  const side = [2, 3, 10];
  const { layout, shapes } = drawn(16, [side], Phone);
  const distance = (nodes, { x, y }) => Math.min(...nodes.map(i => Math.hypot(layout.x[i] - x, layout.y[i] - y)));
  const others = range(0, 16).filter(node => !side.includes(node));

  equal(shapes[0].letterPlaces.map(places => places.length > 0), [true, true]);
  for (const place of shapes[0].letterPlaces.flat()) {
    isTrue(distance(others, place) >= 1.5 * distance(side, place), `at ${place.x}, ${place.y}`);
  }
}

export function A_message_to_a_hatched_node_ends_at_the_border_of_its_area() {
  const { layout } = drawn(16, [[1, 9]]);
  const link = linkBetween(layout, 2, 9, 5);

  const share = shareBeforePartition(layout, { from: 2, to: 9, fate: Fate.Stopped, fateAt: 0.5 }, link, 0.5);

  const { x, y } = pointOn(link, share);
  const distance = Math.hypot(layout.x[9] - x, layout.y[9] - y);
  isTrue(distance > 1.5 * layout.r && distance < 3 * layout.r, `it ends ${distance} px from the node`);
}

export function Neighbors_on_a_ring_are_cut_off_by_one_line() {
  for (const size of [Phone, Laptop]) {
    for (const n of [2, 3, 4, 5, 6, 8, 12, 16]) {
      for (const count of range(1, n - 1)) {
        equal(linesOf(drawn(n, [range(1, count)], size).shapes).length, 1, `${count} of ${n} at ${size.width}`);
      }
    }
  }
}

export function Sides_that_alternate_around_a_ring_are_hatched() {
  equal(drawn(5, [[0, 2]]).shapes[0].look, 'groups');
  equal(drawn(16, [[1, 9]]).shapes[0].look, 'groups');
}

export function Two_zones_of_a_cloud_are_separated_by_a_line() {
  const zones = range(0, 200).map(node => node % 2);

  const { shapes } = drawn(200, [range(0, 200).filter(node => zones[node] === 1)], Laptop, zones);

  equal(linesOf(shapes).length, 1);
}

export function A_partition_line_keeps_its_distance_from_nodes() {
  const { layout, shapes } = drawn(16, [[2, 3, 4, 5]]);

  for (const point of linesOf(shapes).flat()) {
    for (let i = 0; i < 16; i++) {
      const distance = Math.hypot(layout.x[i] - point.x, layout.y[i] - point.y);
      isTrue(distance > layout.r, `the partition runs through node ${i}`);
    }
  }
}

export function The_line_of_a_healed_partition_fades_out_only_in_the_layout_that_it_was_drawn_for() {
  const { shapes } = drawn(16, [range(0, 8)], Laptop);
  const healed = { n: 16, partitions: [] };

  const same = buildPartitions(shapes, healed, layOut('auto', 16, Laptop, null), 1);
  const other = buildPartitions(shapes, healed, layOut('auto', 16, Phone, null), 1);

  equal([same.length, other.length], [1, 0]);
}

export function In_a_broadcast_the_side_of_the_sender_is_never_the_one_that_is_cut_off() {
  const scene = { n: 5, partitions: [{ name: 'p', side: [0, 1] }] };
  const sides = [0, 3, -1].map(sender => `${seenFrom(scene, sender).partitions[0].side}`);
  isTrue(sides.join(' ') === '2,3,4 0,1 0,1', sides.join(' '));
}
