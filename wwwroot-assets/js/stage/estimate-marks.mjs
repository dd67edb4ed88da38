/**
 * Draws how far the estimate of a node is from the truth: one color for too low and one for too high, each in three
 * steps, and a triangle that points the same way. An estimate that is close has no color.
 */
import { Fill, FillMask } from './frame-format.mjs';

const StepShift = 4;
const StepMask = 3;
/** The bits of a fill that hold the step. */
export const StepBits = StepMask << StepShift;
/** The share of the color in each step. */
const Shares = [0, 0.28, 0.55, 1];
/** A smaller mark has no text, and is a triangle as a whole. CSS px. */
const MinRadiusOfDisc = 10;
/** The text moves away from the triangle by this share of the radius. */
const ShiftOfText = { [Fill.TooHigh]: 0.14, [Fill.TooLow]: -0.1 };

const stepOf = fill => (fill >> StepShift) & StepMask;

/** Returns whether the fill of a node is that of an estimate. @param {number} fill */
export const isEstimate = fill => (fill & FillMask) >= Fill.TooLow;

const lacksEstimate = fill => (fill & FillMask) === Fill.Close && stepOf(fill) > 0;

/** Returns the name of a fill in the legend. @param {number} fill */
export function markOfEstimate(fill) {
  if (lacksEstimate(fill)) return 'no-estimate';
  return { [Fill.TooLow]: 'too-low', [Fill.TooHigh]: 'too-high', [Fill.Close]: 'close' }[fill & FillMask];
}

/** @param {import('./palette.mjs').Palette} palette @param {number} slot @param {number} step 1..3 */
export const colorOfStep = (palette, slot, step) => `rgb(${palette.over(palette.fills[slot], Shares[step])})`;

/** Returns the color of the text on a disc. @param {import('./palette.mjs').Palette} palette @param {number} fill */
const inkOf = (palette, fill) =>
  (stepOf(fill) === StepMask ? palette.ink(palette.fills[fill & FillMask]) : palette.css('text'));

function traceTriangle(ctx, { x, y, r }, slot) {
  const up = slot === Fill.TooHigh ? 1 : -1;
  ctx.beginPath();
  ctx.moveTo(x, y - up * r);
  ctx.lineTo(x + 0.87 * r, y + up * 0.5 * r);
  ctx.lineTo(x - 0.87 * r, y + up * 0.5 * r);
  ctx.closePath();
}

/**
 * @param {CanvasRenderingContext2D} ctx
 * @param {import('./palette.mjs').Palette} palette
 * @param {import('./disc.mjs').Disc} disc
 * @param {number} fill
 */
export function drawEstimate(ctx, palette, { x, y, r, text }, fill) {
  const slot = fill & FillMask;
  const isOff = slot !== Fill.Close;
  const isTriangle = isOff && (r < MinRadiusOfDisc || text === '');
  if (isTriangle) {
    traceTriangle(ctx, { x, y, r: r + 0.2 }, slot);
  } else {
    ctx.beginPath();
    ctx.arc(x, y, r - 0.75, 0, 2 * Math.PI);
  }
  const plain = palette.css(lacksEstimate(fill) ? 'canvas' : 'sunken');
  ctx.fillStyle = isOff ? colorOfStep(palette, slot, stepOf(fill)) : plain;
  ctx.fill();
  ctx.lineJoin = 'round';
  ctx.lineWidth = r < MinRadiusOfDisc ? 1 : 1.5;
  ctx.strokeStyle = lacksEstimate(fill) ? palette.css('none', 0.6) : palette.css(palette.fills[slot]);
  ctx.setLineDash(lacksEstimate(fill) ? [1.5, 2.5] : []);
  ctx.stroke();
  ctx.setLineDash([]);
  if (!isOff || isTriangle) return;
  traceTriangle(ctx, { x, y: y + (slot === Fill.TooHigh ? -0.6 : 0.6) * r, r: 0.24 * r }, slot);
  ctx.fillStyle = inkOf(palette, fill);
  ctx.fill();
}

/**
 * Draws the estimate in a disc. It is as large as fits, since the disc has no second line.
 * @param {CanvasRenderingContext2D} ctx
 * @param {import('./palette.mjs').Palette} palette
 * @param {import('./disc.mjs').Disc} disc
 */
export function drawEstimateText(ctx, palette, { x, y, r, text, fill }) {
  const size = Math.min(0.7 * r, 5 + 0.42 * r) * (text.length <= 4 ? 1 : 0.78);
  ctx.font = `700 ${size.toFixed(1)}px ${palette.font}`;
  ctx.textAlign = 'center';
  ctx.textBaseline = 'middle';
  ctx.fillStyle = inkOf(palette, fill);
  const shift = ShiftOfText[fill & FillMask] ?? 0;
  ctx.fillText(text, x, y + size * 0.05 + shift * r, r * 1.7);
}

/**
 * Draws a cell of the heat grid. A close estimate is a dot, and a missing one leaves the cell empty.
 * @param {CanvasRenderingContext2D} ctx
 * @param {import('./palette.mjs').Palette} palette
 * @param {number} fill
 * @param {number} edge device px
 */
export function drawEstimateCell(ctx, palette, fill, edge) {
  const slot = fill & FillMask;
  if (slot === Fill.Close) {
    const inner = lacksEstimate(fill) ? 0 : Math.max(1, Math.round(edge * 0.42));
    ctx.fillStyle = palette.css('none', 0.7);
    ctx.fillRect(Math.floor((edge - inner) / 2), Math.floor((edge - inner) / 2), inner, inner);
    return;
  }
  ctx.fillStyle = colorOfStep(palette, slot, stepOf(fill));
  if (edge < 5) {
    ctx.fillRect(0, 0, edge, edge);
    return;
  }
  traceTriangle(ctx, { x: edge / 2, y: edge * (slot === Fill.TooHigh ? 0.66 : 0.34), r: edge * 0.66 }, slot);
  ctx.fill();
}
