import { hasRoomForText } from '/js/stage/disc.mjs';
import { divideForFigure, Figure, FigureKind } from '/js/stage/figure.mjs';
import { layOutGroups } from '/js/stage/group-layout.mjs';
import { layOut } from '/js/stage/layouts.mjs';
import { marksOfLinks } from '/js/stage/view-links.mjs';
import { equal, isTrue } from './check.mjs';

const Phone = { width: 390, height: 360 };

export function A_disc_that_few_nodes_list_keeps_a_digit_if_the_larger_ones_have_theirs() {
  const discs = [{ fullRadius: 13, text: '7' }, { fullRadius: 13, text: '700' }, { fullRadius: 9, text: '7' }];
  equal(discs.map(disc => hasRoomForText({ ...disc, r: 8 })), [true, false, false]);
}

export function Groups_stand_apart_and_on_the_stage() {
  for (const sizes of [[16, 16], [30, 2], [9, 5, 2], [4, 4, 4, 4, 4, 4], [700, 300]]) {
    const places = sizes.flatMap((size, group) => new Array(size).fill(group));
    const { x, y, r } = layOutGroups(places.length > 64 ? 'cloud' : 'ring', Phone, places);
    places.forEach((group, node) => {
      const what = `node ${node} of ${sizes}`;
      const distanceTo = other => Math.hypot(x[other] - x[node], y[other] - y[node]);
      isTrue(x[node] >= r && x[node] <= Phone.width - r && y[node] >= r && y[node] <= Phone.height - r, what);
      isTrue(places.every((own, other) => own === group || distanceTo(other) > 4 * r), `${what} is near another group`);
    });
  }
}

export function Twelve_estimates_keep_their_digits_on_a_low_stage() {
  for (let height = 190; height <= 400; height += 10) {
    const { room } = divideForFigure({ ...Phone, height }, FigureKind.Estimates, 12);

    isTrue(layOut('squares', 12, room).r >= 10, `no digits at a height of ${height}`);
  }
}

export function A_link_between_two_groups_has_its_own_mark() {
  const figure = new Figure();

  figure.apply({ links0: [1], links1: [0, 2], links2: [1], places: [0, 0, 1] }, true);

  equal(marksOfLinks({ figure, badges: [0, 0, 0], count: 3 }).filter(Boolean), ['view-link', 'bridge-link']);
}

export function The_arrow_of_a_link_that_only_one_end_keeps_is_in_the_legend() {
  const figure = new Figure();

  figure.apply({ links0: [1], links1: [] }, true);

  equal(marksOfLinks({ figure, badges: [0, 0], count: 2 }).filter(Boolean), ['view-link', 'one-way-link']);
}

export function A_frame_changes_only_its_parts_and_a_snapshot_replaces_all() {
  const figure = new Figure();
  figure.apply({ links0: [1], links1: [0], links2: [0] }, true);

  figure.apply({ links1: null, links2: [1] }, false);
  equal([...figure.links], [[0, [1]], [2, [1]]]);

  figure.apply({ links1: [2] }, true);
  equal([...figure.links], [[1, [2]]]);
}

export function Samples_are_in_the_order_of_their_times_and_end_with_the_present() {
  const figure = new Figure();

  figure.apply({ sample0: [500], sample1: [250], now: [600] }, true);

  equal(figure.samples, [[250], [500], [600]]);
}

export function Parts_of_another_shape_are_left_out() {
  const figure = new Figure();

  figure.apply({ chart: { times: 3 }, histogram: 'x', places: 1, links0: {}, areas: ['x'] }, true);

  equal([figure.chart, figure.histogram, figure.places, figure.radiusShareOf(0)], [null, null, [], 1]);
}
