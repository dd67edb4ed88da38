import { layOutDrawn } from '/js/stage/drawn-layout.mjs';
import { toScene } from '/js/stage/scene.mjs';
import { equal, isTrue, near } from './check.mjs';

const Stage = { width: 816, height: 588 };
const Phone = { width: 390, height: 390 };
const Rectangle = { nodes: [[-100, 0], [300, 0], [-100, 100], [300, 100]], zones: [] };

function assertFits(layout, size) {
  for (let i = 0; i < layout.x.length; i++) {
    isTrue(layout.x[i] >= layout.r && layout.x[i] <= size.width - layout.r
      && layout.y[i] >= layout.r && layout.y[i] <= size.height - layout.r, `node ${i} lies outside the stage`);
  }
}

export function Nodes_keep_the_proportions_of_the_drawing() {
  for (const size of [Stage, Phone]) {
    const layout = layOutDrawn(4, size, Rectangle, null);

    assertFits(layout, size);
    near((layout.x[1] - layout.x[0]) / (layout.y[2] - layout.y[0]), 4, 1e-9);
    near(layout.x[0] + layout.x[3], size.width, 1e-6, 'the drawing is in the middle:');
    isTrue(layout.r >= 9 && layout.r <= 44, `discs of ${layout.r} px`);
  }
}

export function Discs_never_overlap_if_the_nodes_have_a_distance() {
  const nodes = Array.from({ length: 64 }, (_, i) => [i % 8, Math.floor(i / 8)]);
  const layout = layOutDrawn(64, Stage, { nodes, zones: [] }, null);

  isTrue(layout.x[1] - layout.x[0] > 2 * layout.r, 'neighbors in a row overlap');
}

export function Discs_do_not_hide_each_other_on_a_low_stage() {
  const nodes = Array.from({ length: 36 }, (_, i) => [i % 6, Math.floor(i / 6)]);
  const layout = layOutDrawn(36, { width: 800, height: 120 }, { nodes, zones: [] }, null);

  isTrue(layout.x[1] - layout.x[0] >= 2 * layout.r - 1e-6, 'neighbors in a row overlap');
}

export function Names_are_drawn_below_their_nodes_or_beside_them_if_another_node_is_below() {
  const layout = layOutDrawn(3, Stage, { nodes: [[0, 0], [0, 4], [100, 50]], zones: [] }, null);

  equal([...layout.lx], [-1, 0, 0]);
  equal([...layout.ly], [0, 1, 1]);
}

export function A_zone_without_drawn_nodes_is_filled_with_its_nodes() {
  const zones = Array.from({ length: 900 }, (_, i) => Math.floor(i / 300));
  const areas = [[0, 0, 300, 200], [500, 0, 300, 200], [250, 300, 300, 200]];
  const layout = layOutDrawn(900, Stage, { nodes: [], zones: areas }, zones);

  assertFits(layout, Stage);
  zones.forEach((zone, i) => {
    const own = layout.zones[zone];
    isTrue(Math.abs(layout.x[i] - own.x) < own.rx && Math.abs(layout.y[i] - own.y) < own.ry, `node ${i} left its zone`);
  });
}

export function A_zone_that_was_not_drawn_surrounds_its_nodes() {
  const { zones, x, r } = layOutDrawn(4, Stage, Rectangle, [0, 1, 0, 1]);

  equal(zones.map(zone => zone.zone), [0, 1]);
  isTrue(zones[0].x - zones[0].rx < x[0] - r && zones[0].x + zones[0].rx > x[0] + r, 'zone 0 contains n0');
}

export function A_node_that_was_added_later_stands_below_the_drawing() {
  const layout = layOutDrawn(5, Stage, Rectangle, null);

  assertFits(layout, Stage);
  isTrue(layout.y[4] > layout.y[3], 'n4 is below n3');
}

export function An_invalid_drawing_is_ignored() {
  const isDrawn = drawing => toScene({ n: 2, drawing }).drawing !== null;

  equal([{ nodes: [[1, 2]], zones: [] }, { nodes: [[1]] }, { nodes: [], zones: [] }, 'x', null].map(isDrawn),
    [true, false, false, false, false]);
}

export function A_cluster_that_has_grown_far_beyond_its_drawing_keeps_only_the_zones() {
  const drawing = { nodes: [[1, 2], [3, 4]], zones: [[0, 0, 10, 10]] };

  equal(toScene({ n: 4, drawing }).drawing.nodes.length, 2);
  equal(toScene({ n: 5, drawing }).drawing, { nodes: [], zones: [[0, 0, 10, 10]] });
}

export function A_single_node_has_a_valid_position() {
  const layout = layOutDrawn(1, { width: 30, height: 20 }, { nodes: [[5, 5]], zones: [] }, null);

  isTrue([...layout.x, ...layout.y, layout.r].every(Number.isFinite), 'all numbers are finite');
}
