/** The texts around labeled discs: names, the places of beliefs, and the state of the subject. */
import { faultBoxesOf } from './badges.mjs';
import { placeBeliefs } from './belief-badges.mjs';
import { haltOf, MinRadiusWithText } from './disc.mjs';
import { Ring } from './frame-format.mjs';
import { ringRadius } from './health-rings.mjs';
import { titlesOf } from './key-tiles.mjs';
import { beside, LabelBoard, measurePill, pillFontOf } from './labels.mjs';
import { MaxTightRadius } from './layouts.mjs';
import { nameOf } from './scene-names.mjs';

/** Up to this number of nodes, names stand above or below the discs. */
const MaxRoomy = 10;
/** Up to this number, every disc has room at its side. */
const MaxSparse = 6;
/** The room at the left of the rows of a broadcast, CSS px. */
const WidthOfRowNames = 20;
const FirstIncarnation = 1;

/**
 * @typedef {object} NodeLabels
 * @property {LabelBoard} board
 * @property {((import('./labels.mjs').Box & { text?: string }) | undefined)[]} names a tile's with its text
 * @property {import('./belief-badges.mjs').BeliefPlan | null} beliefs null if the subject is no member
 * @property {import('./labels.mjs').Box | undefined} note the place for the timer and incarnation of the subject
 * @property {(import('./labels.mjs').Box | undefined)[]} states the places of the lines that user nodes show
 */

/** @param {CanvasRenderingContext2D} ctx @param {import('./picture.mjs').Picture} picture @returns {NodeLabels} */
export function planLabels(ctx, picture) {
  const { cluster, layout } = picture;
  const board = new LabelBoard(layout);
  const names = layout.isSquare ? placeTitles(ctx, picture, board) : placeNames(ctx, picture, board);
  const { member } = cluster.scene;
  if (member === null || member >= layout.x.length) {
    return { board, names, beliefs: null, note: undefined, states: placeStates(ctx, picture, board, names) };
  }
  for (let index = 0; index < Math.min(cluster.count, layout.x.length); index++) {
    const { r, isSquare } = layout;
    board.reserve(faultBoxesOf({ ...centerOf(layout, index), r, isSquare, badges: cluster.badges[index] }));
  }
  const beliefs = cluster.scene.lens === null ? placeBeliefs(ctx, picture, board) : null;
  const note = placeNote(ctx, picture, board);
  return { board, names, beliefs, note, states: placeStates(ctx, picture, board, names) };
}

const centerOf = ({ x, y }, index) => ({ x: x[index], y: y[index] });

/** The distance from the center of a disc at which its rings and the mark of a selection end. */
const clearOf = ({ r }) => r + Math.max(3, Math.min(13, r * 0.42));

const clearInSquares = ({ r }) => (r > MaxTightRadius ? ringRadius(r) + 2 : r + 3);

function setNameFont(ctx, { layout, palette }) {
  const size = Math.max(10, Math.min(1, layout.r / 36) * palette.nameSize);
  ctx.font = `600 ${size.toFixed(1)}px ${palette.font}`;
  return size;
}

/** Where names do not fit, those of members with problems come first. */
function placeNames(ctx, picture, board) {
  const { cluster, layout } = picture;
  const height = setNameFont(ctx, picture) * 0.9;
  const rank = index => (index === cluster.scene.member ? 2 : 0)
    + Number(cluster.scene.names !== null && [Ring.Suspect, Ring.Dead].includes(cluster.ring[index]));
  const names = [];
  for (const index of [...layout.x.keys()].sort((a, b) => rank(b) - rank(a) || a - b)) {
    const isInDisc = layout.name === 'hops' && layout.r >= MinRadiusWithText && !haltOf(cluster.badges[index]);
    if (isInDisc) continue;
    const size = { width: ctx.measureText(nameOf(cluster.scene, index)).width, height };
    const lx = layout.lx[index];
    const ly = layout.ly[index];
    /** @type {[number, number]} */
    const upright = [0, ly < -0.05 ? -1 : 1];
    /** @type {[number, number][]} */
    const directions = layout.name === 'ring' && layout.x.length <= MaxRoomy
      ? [upright, [lx, ly]] : [[lx, ly], upright, [-lx, -ly]];

    // Above and below a disc of a tree run its arrows, and a name there would hide one.
    if (layout.name === 'hops' && !haltOf(cluster.badges[index])) directions.splice(1, 1);
    const radius = layout.name === 'squares' && !layout.isRow ? clearInSquares(layout) : clearOf(layout);
    const boxes = directions.map(direction => beside(centerOf(layout, index), direction, radius, size));
    const clear = boxes.filter(box => !layout.bands || box.x - box.width / 2 >= WidthOfRowNames);
    names[index] = board.place(layout.name === 'squares' ? boxes.slice(0, 1) : clear);
  }
  return names;
}

/** The title of a tile stands above or below it, and is no wider than the room that is its own. */
function placeTitles(ctx, picture, board) {
  const { cluster, layout } = picture;
  const height = setNameFont(ctx, picture) * 0.9;
  const most = layout.name === 'squares' ? 2.25 * layout.r : Infinity;
  return [...layout.x.keys()].map(index => {
    const side = layout.ly[index] < 0 ? -1 : 1;
    const boxes = titlesOf(cluster, index).flatMap(text => [side, -side].map(down => {
      const size = { width: ctx.measureText(text).width, height };
      const box = beside(centerOf(layout, index), [0, down], ringRadius(layout.r) + 4.5, size);
      return { ...keptInside(layout, box), text };
    }));
    return board.place(boxes.filter(box => box.width <= most || box.text === boxes.at(-1).text));
  });
}

/** Returns the boxes outside the ring that a text of a node may have, the nearest first. */
function outside(layout, index, size) {
  const lx = layout.lx[index];
  const ly = layout.ly[index];
  const side = [lx < -0.05 ? -1 : 1, 0];
  const upright = [0, Math.sign(ly) || 1];
  const around = directions => [0, 10, 18, 26, 34, 44].flatMap(more =>
    directions.map(direction => beside(centerOf(layout, index), direction, clearOf(layout) + more, size)));

  // Beside a disc at the top or the bottom, a text would be as near to the next disc.
  const isSide = layout.x.length <= MaxSparse || Math.abs(lx) > (layout.x.length <= MaxRoomy ? 0.3 : 0.6);
  return isSide ? [...around([side, [lx, ly]]), ...around([upright])]
    : [...around([upright, [lx, ly]]), ...around([side, [-side[0], 0]])];
}

function setStateFont(ctx, picture) {
  const size = pillFontOf(picture);
  ctx.font = `italic 400 ${size.toFixed(1)}px ${picture.palette.font}`;
  return size;
}

/** A state stands beside the name of its node, or else at its disc. Without room, only the inspector has it. */
function placeStates(ctx, picture, board, names) {
  const { cluster, layout } = picture;
  if (cluster.states.length === 0 || layout.isSquare) return [];
  const height = setStateFont(ctx, picture);
  return cluster.states.slice(0, layout.x.length).map((text, index) => {
    if (text === '') return undefined;
    const size = { width: ctx.measureText(text).width + 4, height };
    const center = centerOf(layout, index);
    const atDisc = [[0, 1], [0, -1], [1, 0], [-1, 0]].map(([x, y]) => beside(center, [x, y], clearOf(layout), size));
    const boxes = [...besideName(names[index], center, size), ...atDisc].map(box => keptInside(layout, box));
    return board.place(boxes.filter(box => isNearest(layout, index, box)));
  });
}

function besideName(name, center, size) {
  if (!name) return [];
  const down = (name.y < center.y - 1 ? -1 : 1) * ((name.height + size.height) / 2 + 3);
  const right = (name.x < center.x - 1 ? -1 : 1) * ((name.width + size.width) / 2 + 3);
  return [[0, down], [right, 0], [-right, 0]].map(([x, y]) => ({ x: name.x + x, y: name.y + y, ...size }));
}

const keptInside = (layout, box) =>
  ({ ...box, x: Math.max(box.width / 2 + 2, Math.min(layout.width - box.width / 2 - 2, box.x)) });

/** A text that is as near to another disc would be taken for the state of that node. */
function isNearest({ x, y }, index, box) {
  const distanceTo = other => Math.hypot(x[other] - box.x, y[other] - box.y);
  return x.every((_, other) => other === index || distanceTo(other) > 1.15 * distanceTo(index));
}

function placeNote(ctx, picture, board) {
  const { cluster, layout } = picture;
  const { member } = cluster.scene;
  const lines = noteLines(picture, '00.0 s', (cluster.scene.names ?? ['n00']).reduce(longer));
  if (lines.length === 0) return undefined;
  const width = Math.max(...lines.map(line => measurePill(ctx, picture, line.text).width));
  const size = { width, height: (lines.length * 1.35 + 0.5) * pillFontOf(picture) };
  const center = centerOf(layout, member);
  const toCenter = Math.atan2(layout.height / 2 - center.y, layout.width / 2 - center.x);
  const inside = [4, 24, 48].flatMap(more => [0, 0.6, -0.6].map(turn =>
    beside(center, [Math.cos(toCenter + turn), Math.sin(toCenter + turn)], clearOf(layout) + more, size)));
  const upright = [4, 28].flatMap(more => [-1, 1].map(side => beside(center, [0, side], clearOf(layout) + more, size)));
  return board.place([...outside(layout, member, size), ...upright, ...inside]);
}

const longer = (a, b) => (b.length > a.length ? b : a);

function noteLines({ cluster }, left, observer) {
  const { member } = cluster.scene;
  const incarnation = cluster.labels[member]?.incarnation ?? 0;
  const name = nameOf(cluster.scene, member); // On a small stage, the note may be nearer to another disc.
  return [
    ...incarnation > FirstIncarnation ? [{ text: `${name}: incarnation ${incarnation}`, color: 'alive' }] : [],
    ...cluster.ring[member] === Ring.Suspect && left !== null
      ? [
        { text: `${name}: ${left} to refute`, color: 'suspect' },
        { text: `on the clock of ${observer}`, color: 'text2' },
      ] : [],
  ];
}

/** @param {import('./picture.mjs').Picture} picture */
export function drawNames(ctx, picture) {
  const { cluster, palette, labels } = picture;
  setNameFont(ctx, picture);
  ctx.textAlign = 'center';
  ctx.textBaseline = 'middle';
  ctx.strokeStyle = palette.css('canvas', 0.85);
  ctx.lineJoin = 'round';
  labels.names.forEach((box, index) => {
    if (!box) return;
    ctx.globalAlpha = picture.isBright(index) ? 1 : 0.16;
    ctx.fillStyle = palette.css(picture.layout.r >= 24 && index < cluster.count ? 'text' : 'text2');
    const text = box.text ?? nameOf(cluster.scene, index);
    ctx.lineWidth = picture.layout.isSquare ? 7 : 3; // A title hides the line of a partition.
    const isOneRing = picture.layout.name === 'ring' && !picture.layout.centers;
    if (!isOneRing) ctx.strokeText(text, box.x, box.y); // hides arrows
    ctx.fillText(text, box.x, box.y);
  });
}

/** Draws the lines that user nodes show. @param {import('./picture.mjs').Picture} picture */
export function drawStates(ctx, picture) {
  const { cluster, palette, labels } = picture;
  if (labels.states.length === 0) return;
  setStateFont(ctx, picture);
  ctx.textAlign = 'center';
  ctx.textBaseline = 'middle';
  ctx.fillStyle = palette.css('text2');
  ctx.strokeStyle = palette.css('canvas', 0.85);
  ctx.lineWidth = 3;
  labels.states.forEach((box, index) => {
    if (!box) return;
    ctx.globalAlpha = picture.isBright(index) ? 1 : 0.16;
    ctx.strokeText(cluster.states[index], box.x, box.y);
    ctx.fillText(cluster.states[index], box.x, box.y);
  });
}

/** Draws the time left to refute, whose clock it is, and a raised incarnation. */
export function drawNote(ctx, picture) {
  const { cluster, palette, playheadMs } = picture;
  const box = picture.labels?.note;
  if (!box || cluster.scene.member === null) return;
  const arc = cluster.arcs.find(one => one.subject === cluster.scene.member);
  const tenthsLeft = arc ? Math.ceil(Math.max(0, arc.endMs - playheadMs) / 100) : 0; // A timer that runs is not 0.
  const left = arc ? `${(tenthsLeft / 10).toFixed(1)} s` : null;
  const lines = noteLines(picture, left, arc && nameOf(cluster.scene, arc.observer));
  if (lines.length === 0) return;
  const size = pillFontOf(picture);
  ctx.beginPath();
  ctx.roundRect(box.x - box.width / 2, box.y - box.height / 2, box.width, box.height, 8);
  ctx.fillStyle = palette.css('canvas', 0.92);
  ctx.fill();
  ctx.textAlign = 'center';
  ctx.textBaseline = 'middle';
  lines.forEach(({ text, color }, line) => {
    const isMain = color !== 'text2';
    ctx.font = `${isMain ? 700 : 400} ${(size * (isMain ? 1.12 : 1)).toFixed(1)}px ${palette.font}`;
    ctx.fillStyle = palette.css(palette.wordOf(color));
    ctx.fillText(text, box.x, box.y + (line - (lines.length - 1) / 2) * size * 1.35);
  });
}
