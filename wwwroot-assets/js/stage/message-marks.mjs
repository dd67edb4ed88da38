/** The symbols and the labels of messages. Each family of kinds has its own shape, which the legend repeats. */
import { FigureKind } from './figure.mjs';
import { Color, Kind, Trait } from './frame-format.mjs';
import { nameOf } from './scene-names.mjs';

/**
 * @typedef {object} Mark
 * @property {[number, number][] | null} points  in units of the symbol's size, pointing right; null for a circle
 * @property {boolean} isHollow
 * @property {boolean} isUpright  not rotated into the direction of flight
 * @property {string} letter
 * @property {string} name
 */
const mark = (points, traits = {}) =>
  Object.freeze({ points, letter: '', name: 'message', isHollow: false, isUpright: false, ...traits });

const Dart = [[1.3, 0], [-0.95, 1], [-0.72, 0], [-0.95, -1]];
const Diamond = [[1.1, 0], [0, 0.9], [-1.1, 0], [0, -0.9]];
const Triangle = [[1, 0], [-0.7, 0.95], [-0.7, -0.95]];
const Square = [[0.82, 0.82], [-0.82, 0.82], [-0.82, -0.82], [0.82, -0.82]];

/** @type {Map<number, Mark>} */
const Marks = new Map([
  [Kind.Push, mark(Dart)],
  [Kind.PushFeedback, mark(Diamond, { name: 'feedback' })],
  [Kind.Pull, mark(Diamond, { name: 'what is your value?' })],
  [Kind.PullReply, mark(Dart)],
  [Kind.Exchange, mark(Dart)],
  [Kind.ExchangeReply, mark(Dart)],
  [Kind.Ping, mark(null, { name: 'ping' })],
  [Kind.Ack, mark(null, { name: 'ack', isHollow: true })],
  [Kind.PingRequest, mark(null)],
  [Kind.Nack, mark(null, { name: 'no answer', isHollow: true })],
  [Kind.Gossip, mark(Triangle, { name: 'updates' })],
  [Kind.SyncRequest, mark(Square, { name: 'member list', isUpright: true })],
  [Kind.SyncReply, mark(Square, { name: 'member list', isUpright: true })],
  [Kind.StreamPing, mark(null, { name: 'ping over TCP' })],
  [Kind.StreamAck, mark(null, { name: 'ack over TCP', isHollow: true })],
]);

const Unknown = mark(Square, { isHollow: true });

/** @param {import('./scene.mjs').Scene} scene @param {number} kind @returns {Mark} */
export const markOf = (scene, kind) => Marks.get(kind) ?? scene.marks.get(kind) ?? Unknown;

/** Returns the symbol of a protocol's own message from its entry in the scene. @returns {Mark} */
export const toMark = ({ points, letter, name, isHollow, isUpright }) => mark(points, {
  letter: String(letter ?? ''), name: String(name ?? 'message'), isHollow: isHollow === true,
  isUpright: isUpright === true,
});

/** The place in the scene's words of the state that a color stands for. */
const StateOfColor = { [Color.Alive]: 0, [Color.Suspect]: 1, [Color.Dead]: 2, [Color.Left]: 3 };

/**
 * Returns what a message carries, in a few words.
 * @param {import('./cluster-state.mjs').ClusterState} cluster
 * @param {import('./frame-decoder.mjs').FlightRecord} flight
 */
export function labelOf({ scene, labels }, { kind, color, traits, member, from, pips, text }) {
  const shape = markOf(scene, kind);
  if (text) return text;
  if (traits & Trait.NamesType) return scene.types[member] ?? shape.name;
  if (traits & Trait.NamesUpdate) {
    const update = `${nameOf(scene, member)}: ${scene.words[StateOfColor[color] ?? 0]}`;
    if (kind === Kind.Gossip) return update;
    return `${kind === Kind.PingRequest ? 'ping request' : shape.name} + ${update}`;
  }
  if (kind === Kind.PingRequest) return `ping ${nameOf(scene, member)} for me`;
  if (kind === Kind.SyncRequest && traits & Trait.Joins) return 'join';
  if (traits & Trait.Reconnects) return 'tries to reconnect';
  if (shape.points === null && pips > 0) return `${shape.name} + ${pips} ${pips === 1 ? 'update' : 'updates'}`;
  if (shape.points !== Dart) return shape.name;

  // All values from the third on share a color, so the color does not tell which one it is.
  const values = scene.values.filter(value => value.slot === color);
  if (values.length === 1 && !scene.hasGenerations) return values[0].text;
  if (values.length === 1) return `${values[0].text} · gen ${scene.generation}`;
  const isInitial = color === Color.Neutral && labels[from]?.generation === 0;
  if (isInitial) return `${labels[from].text} · gen 0`;
  return values.length > 1 ? `gen ${scene.generation}` : 'older value';
}

/** Width of the clear rim around a symbol, CSS px. */
const HaloPx = 2;

/**
 * Adds the outline of a symbol to the current path.
 * @param {CanvasRenderingContext2D} ctx
 * @param {Mark} shape
 * @param {{ x: number, y: number, ux: number, uy: number }} at position and unit direction of flight
 * @param {number} size
 */
export function traceMark(ctx, shape, at, size) {
  if (shape.points === null) {
    ctx.moveTo(at.x + size * 0.92, at.y);
    ctx.arc(at.x, at.y, size * 0.92, 0, 2 * Math.PI);
    return;
  }
  const ux = shape.isUpright ? 1 : at.ux;
  const uy = shape.isUpright ? 0 : at.uy;
  for (let i = 0; i < shape.points.length; i++) {
    const [a, b] = shape.points[i];
    const x = at.x + (ux * a - uy * b) * size;
    const y = at.y + (uy * a + ux * b) * size;
    if (i === 0) ctx.moveTo(x, y);
    else ctx.lineTo(x, y);
  }
  ctx.closePath();
}

/**
 * Draws a symbol with its letter and a clear rim.
 * @param {CanvasRenderingContext2D} ctx
 * @param {import('./palette.mjs').Palette} palette
 * @param {{ color: number, x: number, y: number, ux: number, uy: number, size: number,
 *   shape: Mark, hasLetter: boolean }} drawn
 */
export function drawMark(ctx, palette, drawn) {
  const { shape } = drawn;
  const name = palette.messageColors[drawn.color] ?? 'text2';
  const { size } = drawn;
  // Larger fills below smaller ones instead of outlines: filling is much faster than stroking.
  fillMark(ctx, shape, drawn, { size: size + HaloPx, color: palette.css('canvas') });
  fillMark(ctx, shape, drawn, { size, color: palette.css(name) });
  if (shape.isHollow) fillMark(ctx, shape, drawn, { size: size - rim(shape, size), color: palette.css('canvas') });
  if (shape.letter === '' || !drawn.hasLetter || size < 6) return;
  ctx.font = `700 ${(size * 1.12).toFixed(1)}px ${palette.font}`;
  ctx.textAlign = 'center';
  ctx.textBaseline = 'middle';
  ctx.fillStyle = shape.isHollow ? palette.css(name) : palette.ink(name);
  ctx.fillText(shape.letter, drawn.x, drawn.y + size * 0.08);
}

/** Returns how much smaller the inside of a hollow symbol is. Pointed shapes need more for a rim of 2 px. */
const rim = (shape, size) => (shape.points === null ? 2.2 : Math.min(3.4, size * 0.31));

function fillMark(ctx, shape, at, { size, color }) {
  ctx.beginPath();
  traceMark(ctx, shape, at, size);
  ctx.fillStyle = color;
  ctx.fill();
}

/**
 * Returns the dashes of the way of a message. Among the links of partial views, a solid line would be taken for one.
 * @param {import('./scene.mjs').Scene} scene
 */
export const dashOfWay = scene => (scene.figure >= FigureKind.Links ? [1.5, 4] : []);
