/**
 * Draws what a node is and holds as a disc: its value, or that it is killed, paused or has left. A text, a sign,
 * stripes or dots accompany each color. Beliefs are drawn by belief-badges.mjs and health-rings.mjs, faults by
 * badges.mjs.
 */
import { drawSign, Signs } from './belief-badges.mjs';
import { shortValue } from './cluster-state.mjs';
import { drawEstimate, drawEstimateText, isEstimate } from './estimate-marks.mjs';
import { Badge, Fill, FillBit, FillMask, Ring } from './frame-format.mjs';
import {
  drawGaugeArc, drawGaugeText, GaugeKind, gaugeText, hasRoomForGauge, hasRoomForGaugeText,
} from './gauges.mjs';

/** From this radius on, a disc has room for two lines. */
const MinRadiusWithLines = 19;
/** From this radius on, a disc has room for a short second line. */
const MinRadiusWithGeneration = 17;
/** From this radius on, a disc has room for a word. */
export const MinRadiusWithWord = 15;
export const MinRadiusWithText = 10;
/** A disc that was shrunk keeps a text of one character down to this radius. */
const MinRadiusWithDigit = 6;
const MinRadiusWithSign = 4;

/**
 * The looks of a node that does not run. The first one whose badge is set applies.
 * @typedef {{ badge: number, color: string, word: string, sign: number[][][], mark: string }} Halt
 * @type {Halt[]}
 */
const Halts = [
  { badge: Badge.Left, color: 'none', word: 'left', sign: Signs.arrow, mark: 'gone' },
  { badge: Badge.Down, color: 'down', word: 'killed', sign: Signs.cross, mark: 'down' },
  { badge: Badge.Paused, color: 'paused', word: 'paused', sign: Signs.bars, mark: 'paused' },
];

/** @param {number} badges @returns {Halt | undefined} undefined for a node that runs */
export const haltOf = badges => Halts.find(halt => badges & halt.badge);

/** Whether nothing is known about a node of an observed cluster. @param {number} fill @param {number} ring */
export const isUnseen = (fill, ring) => ring === Ring.Unknown && (fill & FillBit.NoValue) !== 0;

/**
 * @typedef {object} Disc
 * @property {number} x
 * @property {number} y
 * @property {number} r
 * @property {number} fill
 * @property {number} fillBefore
 * @property {number} blend       visible share of the new fill, 0..1
 * @property {number} ring
 * @property {number} badges
 * @property {string} text        the value, or ''
 * @property {number} generation
 * @property {boolean} [holdsNothing] whether the node is known to have no value
 * @property {import('./gauges.mjs').ShownGauge} [gauge]
 * @property {string} [below]     the second line, in place of the generation
 * @property {number} [level]     the share up to which a pale disc is filled, 0..1
 * @property {boolean} [isMissing] whether the node lacks the key that is the subject
 * @property {number} [fullRadius] the radius of the largest disc, where their sizes differ
 */

/** Among discs with a text, one without it would seem to have no value. @param {Disc} disc */
export const hasRoomForText = ({ r, fullRadius = r, text }) => r >= MinRadiusWithText
  || (fullRadius >= MinRadiusWithText && r >= MinRadiusWithDigit && text.length === 1);

/**
 * @param {CanvasRenderingContext2D} ctx
 * @param {import('./palette.mjs').Palette} palette
 * @param {Disc} disc
 */
export function drawDisc(ctx, palette, disc) {
  const halt = haltOf(disc.badges);
  if (disc.badges & Badge.NotStarted) {
    drawNotStarted(ctx, palette, disc);
  } else if (halt) {
    drawHalted(ctx, palette, disc, halt);
  } else if (isUnseen(disc.fill, disc.ring)) {
    drawSilhouette(ctx, palette, disc);
    if (disc.r >= MinRadiusWithText) drawTexts(ctx, palette, disc);
  } else {
    const base = ctx.globalAlpha;
    if (disc.blend < 1) drawBody(ctx, palette, disc, disc.fillBefore);
    ctx.globalAlpha = base * disc.blend;
    drawBody(ctx, palette, disc, disc.fill);
    ctx.globalAlpha = base;
    const slot = disc.fill & FillMask;
    const ink = isSolid(slot) ? palette.ink(palette.fills[slot]) : palette.css('text2');
    if (disc.gauge && hasRoomForGauge(disc.r)) drawGaugeArc(ctx, ink, disc, disc.gauge);
    if (hasRoomForText(disc)) drawTexts(ctx, palette, disc);
  }
}

function circle(ctx, x, y, r) {
  ctx.beginPath();
  ctx.arc(x, y, r, 0, 2 * Math.PI);
}

function drawSilhouette(ctx, palette, { x, y, r }) {
  circle(ctx, x, y, r - 1);
  ctx.fillStyle = palette.css('page');
  ctx.fill();
  ctx.setLineDash([1.5, 4]);
  ctx.lineCap = 'round';
  ctx.lineWidth = 1.5;
  ctx.strokeStyle = palette.css('left', 0.8);
  ctx.stroke();
  ctx.setLineDash([]);
  ctx.lineCap = 'butt';
}

const isSolid = slot => slot !== Fill.None && slot !== Fill.Stale;

function drawBody(ctx, palette, disc, fill) {
  if (isEstimate(fill)) {
    drawEstimate(ctx, palette, disc, fill);
    return;
  }
  const { x, y, r } = disc;
  const slot = fill & FillMask;
  const name = palette.fills[slot];
  circle(ctx, x, y, r - 0.75);
  if (isSolid(slot)) ctx.fillStyle = palette.css(name);
  else if (slot === Fill.None) ctx.fillStyle = palette.css('sunken');
  else ctx.fillStyle = `rgb(${palette.over(name, 0.3)})`;
  ctx.fill();
  ctx.lineWidth = r < 6 ? 1 : 1.5;
  if (isSolid(slot)) ctx.strokeStyle = ctx.fillStyle;
  else ctx.strokeStyle = palette.css(disc.isMissing ? 'a' : 'none');
  ctx.setLineDash(disc.isMissing ? [r / 4, r / 5] : []);
  ctx.stroke();
  ctx.setLineDash([]);
  if (slot === Fill.Stale && disc.level > 0) drawLevel(ctx, palette, disc);
  if (fill & FillBit.Quiet) drawInnerRing(ctx, palette, disc, name);
  if (hasRoomForText(disc) && disc.text !== '') return;
  ctx.save();
  circle(ctx, x, y, r - 1.5);
  ctx.clip();
  ctx.globalAlpha *= 0.5;
  if (slot === Fill.B) stripes(ctx, x, y, r, palette.ink(name));
  if (slot === Fill.C) dots(ctx, x, y, r, palette.ink(name));
  ctx.restore();
}

/** Fills a disc from the bottom. Behind a text the color is lighter, so that the text stays readable. */
function drawLevel(ctx, palette, { x, y, r, level, text }) {
  const angle = Math.asin(1 - 2 * level);
  ctx.beginPath();
  ctx.arc(x, y, r - 1, angle, Math.PI - angle);
  ctx.fillStyle = palette.css('a', r >= MinRadiusWithText && text !== '' ? 0.4 : 0.8);
  ctx.fill();
}

/** A single stripe would cross the node out, as if it were down. */
function stripes(ctx, x, y, r, ink) {
  ctx.strokeStyle = ink;
  ctx.lineWidth = r * 0.12;
  ctx.beginPath();
  for (const shift of [-0.9 * r, -0.3 * r, 0.3 * r, 0.9 * r]) {
    ctx.moveTo(x - r + shift, y + r);
    ctx.lineTo(x + r + shift, y - r);
  }
  ctx.stroke();
}

function dots(ctx, x, y, r, ink) {
  const gap = Math.max(4, r * 0.42);
  ctx.fillStyle = ink;
  ctx.beginPath();
  for (let row = -2; row <= 2; row++) {
    for (let column = -3; column <= 3; column++) {
      const cx = x + (column + (row & 1 ? 0.5 : 0)) * gap;
      const cy = y + row * gap * 0.87;
      ctx.moveTo(cx + gap * 0.19, cy);
      ctx.arc(cx, cy, gap * 0.19, 0, 2 * Math.PI);
    }
  }
  ctx.fill();
}

function drawInnerRing(ctx, palette, { x, y, r }, name) {
  circle(ctx, x, y, r - Math.max(3, r * 0.16));
  ctx.lineWidth = Math.max(1.2, r * 0.055);
  ctx.strokeStyle = palette.ink(name);
  const base = ctx.globalAlpha;
  ctx.globalAlpha = base * 0.85;
  ctx.stroke();
  ctx.globalAlpha = base;
}

/** A paused process keeps its value; one that has ended has none. @param {Halt} halt */
function drawHalted(ctx, palette, disc, halt) {
  const { x, y, r } = disc;
  circle(ctx, x, y, r);
  ctx.fillStyle = palette.css(halt.color);
  ctx.fill();
  ctx.fillStyle = palette.ink(halt.color);
  const hasValue = halt.badge === Badge.Paused && disc.text !== '' && !(disc.fill & FillBit.NoValue);
  if (hasValue && r >= MinRadiusWithLines) {
    drawValue(ctx, palette, disc, halt.word);
  } else if (r >= MinRadiusWithWord) {
    const word = halt.badge === Badge.Down && disc.fill & FillBit.ShutDown ? 'exited' : halt.word;
    write(ctx, palette, word, { x, y, size: Math.max(9.5, r * 0.44), weight: 700, maxWidth: r * 1.75 });
  } else if (r >= MinRadiusWithSign) {
    drawSign(ctx, halt.sign, { x, y, size: r * 0.42 }, palette.ink(halt.color));
  }
}

/** Text height as a share of the radius, by the number of characters: with a second line, and without. */
const TextShare = [[0, 0.74, 0.7, 0.62, 0.52, 0.44, 0.38], [0, 1, 0.92, 0.74, 0.58, 0.47, 0.4]];

/**
 * @param {CanvasRenderingContext2D} ctx
 * @param {import('./palette.mjs').Palette} palette
 * @param {string} text
 * @param {{ x: number, y: number, size: number, weight: number, maxWidth?: number }} style
 */
function write(ctx, palette, text, { x, y, size, weight, maxWidth }) {
  ctx.font = `${weight} ${size.toFixed(1)}px ${palette.font}`;
  ctx.textAlign = 'center';
  ctx.textBaseline = 'middle';
  ctx.fillText(text, x, y + size * 0.05, maxWidth);
}

/**
 * Draws the place of a node that has not started.
 * @param {CanvasRenderingContext2D} ctx
 * @param {import('./palette.mjs').Palette} palette
 * @param {Pick<Disc, 'x' | 'y' | 'r'>} place
 */
export function drawNotStarted(ctx, palette, place) {
  drawSilhouette(ctx, palette, place);
  if (place.r >= MinRadiusWithLines) drawLines(ctx, palette, place, ['not', 'started']);
}

function drawLines(ctx, palette, { x, y, r }, lines) {
  const size = Math.max(9.5, r * 0.3);
  ctx.fillStyle = palette.css('text2');
  lines.forEach((text, line) => write(ctx, palette, text, { x, y: y + (line - 0.5) * size * 1.2, size, weight: 500 }));
}

function drawTexts(ctx, palette, disc) {
  if (isEstimate(disc.fill)) {
    drawEstimateText(ctx, palette, disc);
    return;
  }
  const { x, y, r } = disc;
  const slot = disc.fill & FillMask;
  if (isSolid(slot)) ctx.fillStyle = palette.ink(palette.fills[slot]);
  else ctx.fillStyle = palette.css(slot === Fill.Stale ? 'text' : 'text2');
  const wordStyle = { x, y, size: Math.max(9, r * 0.55), weight: 600 };
  if (disc.fill & FillBit.NoValue) {
    // The node has not reported a value. Within a ring of doubt, only the fill tells that it answers.
    const isUp = disc.ring === Ring.None || disc.ring === Ring.Alive || (disc.fill & FillBit.Answers) !== 0;
    write(ctx, palette, isUp ? 'up' : '?', wordStyle);
  } else if (disc.holdsNothing && disc.gauge && hasRoomForGaugeText(r)) {
    drawGaugeText(ctx, palette, disc, disc.gauge);
  } else if (disc.holdsNothing) {
    write(ctx, palette, 'up', wordStyle);
  } else if (disc.text !== '') {
    const needed = disc.gauge ? MinRadiusWithLines : MinRadiusWithGeneration;
    drawValue(ctx, palette, disc, r >= needed ? secondLineOf(disc) : '');
  }
}

/** @param {Disc} disc */
function secondLineOf({ gauge, generation, below }) {
  if (below !== undefined && !gauge) return below;
  if (gauge) return gauge.kind === GaugeKind.Timer ? gaugeText(gauge, '/') : `${gaugeText(gauge, '/')} ${gauge.name}`;
  return generation === null ? '' : `gen ${shortValue(BigInt(generation))}`;
}

/** @param {string} below a second line, or '' */
function drawValue(ctx, palette, { x, y, r, text }, below) {
  const size = r * (TextShare[r >= MinRadiusWithLines || below !== '' ? 0 : 1][text.length] ?? 0.36);
  write(ctx, palette, text, { x, y: y - (below === '' ? 0 : r * 0.16), size, weight: 700, maxWidth: r * 1.8 });
  if (below === '') return;
  write(ctx, palette, below, { x, y: y + r * 0.42, size: Math.max(9, r * 0.29), weight: 500, maxWidth: r * 1.5 });
}
