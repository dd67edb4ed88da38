/**
 * Draws a node as a labeled disc. The fill shows the value, or the belief about the subject; a text, a stripe or dots
 * accompany each color. Health rings are drawn by health-rings.mjs, faults by badges.mjs.
 */
import { shortValue } from './cluster-state.mjs';
import { Badge, Fill, FillBit, FillMask, Ring } from './frame-format.mjs';

/** From this radius on, a disc has room for a word and for its generation. */
export const MinRadiusWithWords = 19;
const MinRadiusWithText = 10;
/** Stand for beliefs on discs that have no room for words. */
const Signs = {
  [Ring.Alive]: '✓', [Ring.Suspect]: '?', [Ring.Dead]: '×', [Ring.Left]: '→', [Ring.Unknown]: '–',
};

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
 * @property {{ ring: number, word: string, about: string } | null} [belief] shown instead of the value
 */

/**
 * @param {CanvasRenderingContext2D} ctx
 * @param {import('./palette.mjs').Palette} palette
 * @param {Disc} disc
 */
export function drawDisc(ctx, palette, disc) {
  const isOut = (disc.badges & (Badge.Down | Badge.Left)) !== 0;
  if (disc.badges & Badge.NotStarted) {
    drawNotStarted(ctx, palette, disc);
  } else if (isOut) {
    drawStopped(ctx, palette, disc);
  } else if (disc.ring === Ring.Unknown) {
    drawSilhouette(ctx, palette, disc);
    if (disc.r >= MinRadiusWithText) drawTexts(ctx, palette, { ...disc, fill: disc.fill & FillBit.NoValue });
  } else {
    const base = ctx.globalAlpha;
    if (disc.blend < 1) drawBody(ctx, palette, disc, disc.fillBefore);
    ctx.globalAlpha = base * disc.blend;
    drawBody(ctx, palette, disc, disc.fill);
    ctx.globalAlpha = base;
    if (disc.r >= MinRadiusWithText) drawTexts(ctx, palette, disc);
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

const isSolid = slot => slot !== Fill.None && slot !== Fill.Stale && slot !== Fill.Alive;

function drawBody(ctx, palette, disc, fill) {
  const { x, y, r } = disc;
  const slot = fill & FillMask;
  const name = palette.fills[slot];
  circle(ctx, x, y, r - 0.75);
  if (isSolid(slot)) ctx.fillStyle = palette.css(solidOf(palette, disc, slot));
  else if (slot === Fill.None) ctx.fillStyle = palette.css('sunken');
  else ctx.fillStyle = `rgb(${palette.over(name, slot === Fill.Stale ? 0.3 : 0.1)})`;
  ctx.fill();
  ctx.lineWidth = r < 6 ? 1 : 1.5;
  if (isSolid(slot)) ctx.strokeStyle = ctx.fillStyle;
  else ctx.strokeStyle = palette.css(slot === Fill.Alive ? name : 'none');
  ctx.stroke();
  if (fill & FillBit.Quiet) drawInnerRing(ctx, palette, disc, name);
  if (r >= MinRadiusWithText && disc.text !== '') return;
  ctx.save();
  circle(ctx, x, y, r - 1.5);
  ctx.clip();
  ctx.globalAlpha *= 0.5;
  if (slot === Fill.B || slot === Fill.Dead) stripe(ctx, x, y, r, palette.ink(name));
  if (slot === Fill.C) dots(ctx, x, y, r, palette.ink(name));
  ctx.restore();
}

/** A fill under a text needs more contrast than one without. */
const solidOf = (palette, disc, slot) => (disc.belief ? palette.wordOf(palette.fills[slot]) : palette.fills[slot]);

function stripe(ctx, x, y, r, ink) {
  ctx.strokeStyle = ink;
  ctx.lineWidth = r * 0.34;
  ctx.beginPath();
  ctx.moveTo(x - r, y + r);
  ctx.lineTo(x + r, y - r);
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

/** A process that does not run has no value. */
function drawStopped(ctx, palette, disc) {
  const hasLeft = (disc.badges & Badge.Left) !== 0;
  const hasWord = disc.r >= MinRadiusWithWords;
  circle(ctx, disc.x, disc.y, disc.r - 0.75);
  ctx.fillStyle = palette.css(hasLeft && !hasWord ? 'left' : 'canvas');
  ctx.fill();
  ctx.lineWidth = 1.5;
  ctx.strokeStyle = palette.css('none');
  ctx.stroke();
  if (!hasLeft) drawHatch(ctx, palette, disc);
  if (!hasWord) return;
  ctx.beginPath();
  ctx.roundRect(disc.x - disc.r * 0.72, disc.y - disc.r * 0.27, disc.r * 1.44, disc.r * 0.54, 4);
  ctx.fillStyle = palette.css('canvas');
  ctx.fill();
  ctx.fillStyle = palette.css('text');
  write(ctx, palette, hasLeft ? 'left' : 'killed',
    { ...disc, size: Math.max(10.5, disc.r * 0.4), weight: 650, maxWidth: disc.r * 1.6 });
}

function drawHatch(ctx, palette, { x, y, r }) {
  ctx.save();
  circle(ctx, x, y, r - 1.5);
  ctx.clip();
  ctx.beginPath();
  const gap = Math.max(3.5, r * 0.22);
  for (let at = -2 * r; at < 2 * r; at += gap) {
    ctx.moveTo(x + at, y - r);
    ctx.lineTo(x + at + 2 * r, y + r);
  }
  ctx.lineWidth = 1;
  ctx.strokeStyle = palette.css('text', 0.4);
  ctx.stroke();
  ctx.restore();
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
  if (place.r >= MinRadiusWithWords) drawLines(ctx, palette, place, ['not', 'started']);
}

function drawLines(ctx, palette, { x, y, r }, lines) {
  const size = Math.max(9.5, r * 0.3);
  ctx.fillStyle = palette.css('text2');
  lines.forEach((text, line) => write(ctx, palette, text, { x, y: y + (line - 0.5) * size * 1.2, size, weight: 500 }));
}

function drawTexts(ctx, palette, disc) {
  const { x, y, r, belief } = disc;
  const slot = disc.fill & FillMask;
  const hasWords = r >= MinRadiusWithWords;
  if (isSolid(slot)) ctx.fillStyle = palette.ink(solidOf(palette, disc, slot));
  else if (slot === Fill.Alive) ctx.fillStyle = palette.css('aliveWord');
  else ctx.fillStyle = palette.css(slot === Fill.Stale ? 'text' : 'text2');
  if (belief && hasWords) {
    const size = Math.max(9.5, r * 0.38);
    // A long name does not fit, and "dead" alone would read as the state of this node.
    const about = belief.about.length <= 4 ? `${belief.about}:` : 'says:';
    write(ctx, palette, about, { x, y: y - size * 0.85, size, weight: 500 });
    write(ctx, palette, belief.word, { x, y: y + size * 0.3, size, weight: 700, maxWidth: r * 1.75 });
  } else if (belief) {
    write(ctx, palette, Signs[belief.ring], { x, y, size: r * 1.1, weight: 700 });
  } else if (disc.fill & FillBit.NoValue) {
    // The node has not reported a value. That it answers is known unless its ring says otherwise.
    const isUp = disc.ring === Ring.None || disc.ring === Ring.Alive;
    write(ctx, palette, isUp ? 'up' : '?', { x, y, size: Math.max(9, r * 0.55), weight: 600 });
  } else if (disc.text !== '') {
    const size = r * (TextShare[hasWords ? 0 : 1][disc.text.length] ?? 0.36);
    const hasLine = hasWords && (disc.generation !== null || disc.badges & Badge.Paused);
    write(ctx, palette, disc.text, { x, y: y - (hasLine ? r * 0.16 : 0), size, weight: 700 });
    if (!hasLine) return;
    const below = disc.badges & Badge.Paused ? 'paused' : `gen ${shortValue(BigInt(disc.generation))}`;
    write(ctx, palette, below, { x, y: y + r * 0.42, size: Math.max(9, r * 0.29), weight: 500, maxWidth: r * 1.5 });
  }
}
