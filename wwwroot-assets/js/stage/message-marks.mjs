/**
 * The symbols of messages. Each kind has its own shape, so that it can be recognized without color; most have a letter.
 */
import { Kind } from './frame-format.mjs';

const Dart = [[1.3, 0], [-0.95, 1], [-0.72, 0], [-0.95, -1]];
const Chevron = [[1, 0], [-0.2, 0.9], [-0.75, 0.9], [0.25, 0], [-0.75, -0.9], [-0.2, -0.9]];
const Diamond = [[1.1, 0], [0, 0.9], [-1.1, 0], [0, -0.9]];
const DoubleDart = [[1.25, 0], [0.3, 0.85], [0.3, 0.4], [-0.3, 0.4], [-0.3, 0.85], [-1.25, 0], [-0.3, -0.85],
  [-0.3, -0.4], [0.3, -0.4], [0.3, -0.85]];
const Hexagon = [0, 1, 2, 3, 4, 5].map(k => [Math.cos((k * Math.PI) / 3), Math.sin((k * Math.PI) / 3)]);
const Triangle = [[1, 0], [-0.7, 0.95], [-0.7, -0.95]];
const Square = [[0.82, 0.82], [-0.82, 0.82], [-0.82, -0.82], [0.82, -0.82]];

/**
 * @typedef {object} Mark
 * @property {[number, number][] | null} points  in units of the symbol's size, pointing right; null for a circle
 * @property {boolean} isHollow
 * @property {boolean} isUpright  not rotated into the direction of flight
 * @property {boolean} hasTick
 * @property {boolean} hasHalo    a second thin outline for messages over a stream connection
 * @property {string} letter
 */

const mark = (points, letter, traits = {}) => Object.freeze({
  points, letter, isHollow: false, isUpright: false, hasTick: false, hasHalo: false, ...traits,
});

/** @type {readonly Mark[]} */
export const Marks = Object.freeze([
  [Kind.Push, mark(Dart, 'P')],
  [Kind.PushFeedback, mark(Chevron, '')],
  [Kind.Pull, mark(Dart, '?', { isHollow: true })],
  [Kind.PullReply, mark(Diamond, '=')],
  [Kind.Exchange, mark(DoubleDart, '')],
  [Kind.ExchangeReply, mark(Diamond, '', { isHollow: true })],
  [Kind.Ping, mark(null, 'p')],
  [Kind.Ack, mark(null, '', { hasTick: true })],
  [Kind.PingRequest, mark(Hexagon, 'r')],
  [Kind.Nack, mark(Hexagon, 'n', { isHollow: true })],
  [Kind.Gossip, mark(Triangle, '')],
  [Kind.SyncRequest, mark(Square, 'S', { isUpright: true })],
  [Kind.SyncReply, mark(Square, 's', { isUpright: true, isHollow: true })],
  [Kind.StreamPing, mark(null, 'p', { hasHalo: true })],
  [Kind.StreamAck, mark(null, '', { hasTick: true, hasHalo: true })],
].map(([, shape]) => shape));

const Unknown = mark(Square, '', { isHollow: true });

/** @param {import('./scene.mjs').Scene} scene @param {number} kind @returns {Mark} */
export const markOf = (scene, kind) => Marks[kind] ?? scene.marks.get(kind) ?? Unknown;

/** Returns the symbol of a protocol's own message from its entry in the scene. @returns {Mark} */
export const toMark = ({ points, letter, isHollow, isUpright }) =>
  mark(points, String(letter ?? ''), { isHollow: isHollow === true, isUpright: isUpright === true });

/** Width of the clear rim around a symbol, CSS px. */
const HaloPx = 2;

/** Letters for membership updates: suspect, dead, alive. */
const UpdateLetters = ['', '', '', '', '', 's', '×', 'o'];

/** @returns {string} at most one character */
function letterOf({ kind, color, shape }) {
  return kind === Kind.Gossip ? UpdateLetters[color] ?? '' : shape.letter;
}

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
 * @param {{ kind: number, color: number, x: number, y: number, ux: number, uy: number, size: number,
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
  if (shape.hasHalo) drawHalo(ctx, palette, drawn, name);
  const ink = shape.isHollow ? palette.css(name) : palette.ink(name);
  if (shape.hasTick) drawTick(ctx, drawn, ink);
  else if (drawn.hasLetter) drawLetter(ctx, palette, drawn, ink);
}

/** Returns how much smaller the inside of a hollow symbol is. Pointed shapes need more for a rim of 2 px. */
const rim = (shape, size) => (shape.points === null ? 2.2 : Math.min(3.4, size * 0.31));

function fillMark(ctx, shape, at, { size, color }) {
  ctx.beginPath();
  traceMark(ctx, shape, at, size);
  ctx.fillStyle = color;
  ctx.fill();
}

function drawHalo(ctx, palette, { x, y, size }, name) {
  ctx.beginPath();
  ctx.arc(x, y, size + 2.5, 0, 2 * Math.PI);
  ctx.lineWidth = 1.2;
  ctx.strokeStyle = palette.css(name);
  ctx.stroke();
}

function drawTick(ctx, { x, y, size }, ink) {
  ctx.beginPath();
  ctx.moveTo(x - size * 0.42, y + size * 0.02);
  ctx.lineTo(x - size * 0.1, y + size * 0.36);
  ctx.lineTo(x + size * 0.45, y - size * 0.34);
  ctx.lineWidth = Math.max(1.2, size * 0.24);
  ctx.strokeStyle = ink;
  ctx.stroke();
}

function drawLetter(ctx, palette, drawn, ink) {
  const letter = letterOf(drawn);
  if (letter === '' || drawn.size < 6) return;
  ctx.font = `700 ${(drawn.size * 1.12).toFixed(1)}px ${palette.font}`;
  ctx.textAlign = 'center';
  ctx.textBaseline = 'middle';
  ctx.fillStyle = ink;
  const back = drawn.shape.points === Dart ? drawn.size * 0.22 : 0;
  ctx.fillText(letter, drawn.x - drawn.ux * back, drawn.y - drawn.uy * back + drawn.size * 0.08);
}
