/** Draws the cell of a key. Each look has a shape of its own in addition to its color. */
import { drawSign, Signs } from './belief-badges.mjs';
import { Look } from './items.mjs';

/** A smaller cell has no room for a letter, CSS px. */
const MinSizeWithName = 10.5;

/**
 * The tone of each look, what is drawn on it, and its name in the legend.
 * @type {Record<number, { tone: string, mark: string, isCrossed?: boolean, isSplit?: boolean }>}
 */
const Styles = {
  [Look.Empty]: { tone: 'empty', mark: 'cell-empty' },
  [Look.Tombstone]: { tone: 'white', mark: 'cell-tombstone', isCrossed: true },
  [Look.Same]: { tone: 'gray', mark: 'cell-same' },
  [Look.Siblings]: { tone: 'gray', mark: 'cell-siblings', isSplit: true },
  [Look.NewTombstone]: { tone: 'solid', mark: 'cell-new-tombstone', isCrossed: true },
  [Look.NewSiblings]: { tone: 'solid', mark: 'cell-new-siblings', isSplit: true },
  [Look.Newest]: { tone: 'solid', mark: 'cell-newest' },
  [Look.SomeSiblings]: { tone: 'pale', mark: 'cell-some-siblings', isSplit: true },
  [Look.OldTombstone]: { tone: 'pale', mark: 'cell-old-tombstone', isCrossed: true },
  [Look.Stale]: { tone: 'pale', mark: 'cell-stale' },
  [Look.Missing]: { tone: 'dashed', mark: 'cell-missing' },
  [Look.Returned]: { tone: 'second', mark: 'cell-returned' },
};

/** Returns the name of a look in the legend. @param {number} look */
export const markOfLook = look => Styles[look]?.mark ?? '';

/** @param {import('./palette.mjs').Palette} palette @param {string} tone */
function colorsOf(palette, tone) {
  const canvas = palette.css('canvas');
  switch (tone) {
    case 'solid': return { fill: palette.css('a'), line: palette.css('a'), ink: palette.ink('a') };
    case 'second': return { fill: palette.css('b'), line: palette.css('text'), ink: palette.ink('b') };
    case 'pale': return { fill: `rgb(${palette.over('a', 0.3)})`, line: palette.css('a'), ink: palette.css('text') };
    case 'dashed': return { fill: canvas, line: palette.css('a'), ink: palette.css('a') };
    case 'white': return { fill: canvas, line: palette.css('text2'), ink: palette.css('text') };
    case 'gray': return { fill: palette.css('sunken'), line: palette.css('none', 0.45), ink: palette.css('text2') };
    default: return { fill: canvas, line: palette.css('none', 0.25), ink: '' };
  }
}

/**
 * @param {CanvasRenderingContext2D} ctx
 * @param {import('./palette.mjs').Palette} palette
 * @param {import('./labels.mjs').Box} box
 * @param {{ look: number, name: string, value?: string }} cell with a value only if the cell is to show it
 */
export function drawCell(ctx, palette, box, { look, name, value }) {
  const { x, y, width, height } = box;
  const { tone, isCrossed, isSplit } = Styles[look] ?? Styles[Look.Empty];
  const { fill, line, ink } = colorsOf(palette, tone);
  const size = Math.min(width, height);
  if (!(size > 0)) return;
  ctx.beginPath();
  ctx.roundRect(x - width / 2, y - height / 2, width, height, Math.min(5, size * 0.18));
  ctx.fillStyle = fill;
  ctx.fill();
  ctx.lineWidth = size < 8 ? 0.6 : 1;
  ctx.strokeStyle = line;
  ctx.setLineDash(tone === 'dashed' ? [Math.max(1.5, size / 7), Math.max(1, size / 9)] : []);
  ctx.stroke();
  ctx.setLineDash([]);
  if (isSplit) drawSplit(ctx, box, ink);
  if (ink === '') return;
  if (isCrossed) drawSign(ctx, Signs.cross, { x, y, size: Math.min(8, size * 0.24) }, ink);
  ctx.fillStyle = ink;
  if (value !== undefined) drawNameAndValue(ctx, palette, box, name, value);
  else if (!isCrossed) drawName(ctx, palette, box, name);
}

function drawSplit(ctx, { x, y, width, height }, ink) {
  const right = width / 2 - 1;
  const down = height / 2 - 1;
  const base = ctx.globalAlpha;
  ctx.beginPath();
  ctx.moveTo(x + right, y - down);
  ctx.lineTo(x + right, y + down);
  ctx.lineTo(x - right, y + down);
  ctx.globalAlpha = base * 0.3;
  ctx.fillStyle = ink;
  ctx.fill();
  ctx.globalAlpha = base;
}

function drawName(ctx, palette, { x, y, width, height }, name) {
  const size = Math.min(14, height * 0.72, (width * 1.5) / (name.length + 0.6));
  if (name === '' || Math.min(width, height) < MinSizeWithName || size < 7.5) return;
  ctx.font = `600 ${size.toFixed(1)}px ${palette.font}`;
  ctx.textAlign = 'center';
  ctx.textBaseline = 'middle';
  ctx.fillText(name, x, y);
}

/** The name stands in the corner, or at the left of a flat cell. */
function drawNameAndValue(ctx, palette, { x, y, width, height }, name, value) {
  const small = Math.max(8, Math.min(12, height * 0.3));
  const isFlat = height < 24;
  ctx.font = `600 ${small.toFixed(1)}px ${palette.font}`;
  ctx.textAlign = 'left';
  ctx.textBaseline = 'middle';
  ctx.fillText(name, x - width / 2 + 3, isFlat ? y : y - height / 2 + small * 0.7);
  if (value === '') return;
  const room = width - (isFlat ? small + 6 : 4);
  const size = Math.max(8, Math.min(26, height * (isFlat ? 0.7 : 0.48), (room * 2) / value.length));
  ctx.font = `700 ${size.toFixed(1)}px ${palette.font}`;
  ctx.textAlign = 'center';
  ctx.fillText(value, x + (isFlat ? small / 2 : 0), y + (isFlat ? 0 : small * 0.35), room);
}
