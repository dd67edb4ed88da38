import { ClusterState } from '/js/stage/cluster-state.mjs';
import { drawFlights } from '/js/stage/flight-painter.mjs';
import { Flights } from '/js/stage/flights.mjs';
import { decode } from '/js/stage/frame-decoder.mjs';
import { LabelBoard } from '/js/stage/labels.mjs';
import { layOut } from '/js/stage/layouts.mjs';
import { readPalette } from '/js/stage/palette.mjs';
import { Picture } from '/js/stage/picture.mjs';
import { isTrue } from './check.mjs';
import { frame } from './frames.mjs';

const FlightMs = 50;

/** Returns the labels of ping requests between 16 nodes on a phone, for each millisecond of their flight. */
function labelsOverTime(ways, pastMessages = []) {
  const cluster = new ClusterState();
  cluster.setScene({ n: 16, pastMessages });
  const flights = new Flights();
  const sent = ways.map(([from, to], id) => ({ id, from, to, kind: 8, departs: 0, arrives: FlightMs }));
  flights.add(decode(frame({ count: 16, flights: sent })).frame);
  const picture = new Picture({ cluster, flights, camera: null, palette: readPalette(document.body) });
  const layout = layOut('ring', 16, { width: 390, height: 360 });
  Object.assign(picture, { layout, board: new LabelBoard(layout), isPlaying: true, speed: 0.01 });
  const ctx = document.createElement('canvas').getContext('2d');
  const moments = Array.from({ length: FlightMs }, (_, ms) => {
    picture.playheadMs = ms;
    return drawFlights(ctx, picture, new Set()).map(mark => mark.box).filter(Boolean);
  });
  return { layout, moments };
}

const gap = (from, to, size) => Math.max(0, Math.abs(from - to) - size / 2);

export function A_moving_label_never_covers_another_label() {
  const { moments } = labelsOverTime([[0, 7], [0, 8], [0, 9], [4, 12]]);

  const covers = (a, b) => gap(a.x, b.x, a.width + b.width) + gap(a.y, b.y, a.height + b.height) === 0;
  moments.forEach((boxes, ms) => boxes.forEach((box, place) =>
    isTrue(!boxes.slice(0, place).some(other => covers(box, other)), `two labels overlap at ${ms} ms`)));
  isTrue(moments.some(boxes => boxes.length > 1), 'no two labels are ever shown together');
}

export function A_message_on_its_own_arrow_has_no_second_label() {
  const arrow = { from: 0, to: 8, text: 'ping n0 for me', isDirect: false };

  isTrue(labelsOverTime([[0, 8]]).moments.flat().length > 0, 'without the arrow it has no label');
  isTrue(labelsOverTime([[0, 8]], [arrow]).moments.flat().length === 0, 'it has a second label');
}

export function A_moving_label_never_covers_a_node() {
  const { layout, moments } = labelsOverTime([[2, 6], [9, 13]]);

  const covers = (box, node) =>
    Math.hypot(gap(box.x, layout.x[node], box.width), gap(box.y, layout.y[node], box.height)) < layout.r;
  moments.forEach((boxes, ms) => boxes.forEach(box =>
    isTrue(![...layout.x.keys()].some(node => covers(box, node)), `a label covers a node at ${ms} ms`)));
  isTrue(moments.some(boxes => boxes.length > 0), 'no label is ever shown');
}
