/**
 * Draws the rings around discs, which show the health that other nodes believe. Each state has its own line style in
 * addition to its color.
 */
import { isUnseen } from './disc.mjs';
import { Ring } from './frame-format.mjs';
import { cornerOf } from './key-tiles.mjs';

const Turn = 2 * Math.PI;
const Top = -Math.PI / 2;

/** Smallest visible share of a ring. */
const MinShare = 0.06;
/** Width of the ring of a node that is not the subject, as a share of the usual one. */
const WitnessWidth = 0.45;

/** @param {number} r the radius of the disc @returns {number} the radius of the ring around it */
export const ringRadius = r => r + Math.max(2.5, Math.min(6, r * 0.16));

/**
 * @param {CanvasRenderingContext2D} ctx
 * @param {import('./palette.mjs').Palette} palette
 * @param {{ x: number, y: number, r: number, fill: number, ring: number, ringShown: number, hasArc: boolean,
 *   share?: number, isWitness?: boolean }} disc
 *   ringShown 0..1: progress of the ring's animation; share 0..1: share of the other nodes with this belief, default 1
 */
export function drawHealthRing(ctx, palette, disc) {
  const color = disc.ring === Ring.Unknown ? 'text2' : palette.rings[disc.ring] ?? 'none';
  const base = ctx.globalAlpha;
  ctx.globalAlpha = base * Math.min(1, disc.ringShown);
  ctx.strokeStyle = palette.css(color);
  const wide = Math.max(1.5, Math.min(2.5, disc.r * 0.09)) * (disc.isWitness ? WitnessWidth : 1);
  if (disc.ring === Ring.Alive) line(ctx, disc, wide, []);
  if (disc.ring === Ring.Suspect && !disc.hasArc) line(ctx, disc, wide + 0.5, [5, 3.5]);
  if (disc.ring === Ring.Dead) drawDead(ctx, disc, wide);
  if (disc.ring === Ring.Left) line(ctx, disc, wide, [0.1, wide * 2.2]);
  if (disc.ring === Ring.Unknown && !isUnseen(disc.fill, disc.ring)) line(ctx, disc, wide * 1.5, [0.1, wide * 4]);
  if (disc.ring === Ring.Joining) line(ctx, disc, wide, [0.1, wide * 2.2], disc.ringShown);
  ctx.globalAlpha = base;
}

/**
 * Begins a path around a disc or a tile, clockwise from the top.
 * @param {CanvasRenderingContext2D} ctx
 * @param {{ x: number, y: number, r: number, isSquare?: boolean }} node
 * @param {number} reach the distance of the path from the center
 * @param {number} [share] of the whole way
 */
export function traceAround(ctx, { x, y, r, isSquare }, reach, share = 1) {
  ctx.beginPath();
  if (!isSquare) {
    ctx.arc(x, y, reach, Top, Top + Turn * share);
    return;
  }

  // A point in a direction is on a side, or on the arc of a corner.
  const inner = r - cornerOf(r);
  const steps = Math.max(10, Math.ceil(160 * share));
  for (let step = 0; step <= steps; step++) {
    const angle = Top + (Turn * share * step) / steps;
    const scale = reach / Math.max(Math.abs(Math.cos(angle)), Math.abs(Math.sin(angle)));
    const far = [Math.cos(angle) * scale, Math.sin(angle) * scale];
    const near = far.map(part => Math.max(-inner, Math.min(inner, part)));
    const out = (reach - inner) / Math.hypot(far[0] - near[0], far[1] - near[1]);
    ctx.lineTo(x + near[0] + (far[0] - near[0]) * out, y + near[1] + (far[1] - near[1]) * out);
  }
}

function line(ctx, disc, wide, dash, share = 1) {
  traceAround(ctx, disc, ringRadius(disc.r), share);
  ctx.lineWidth = wide;
  ctx.lineCap = dash.length > 0 && dash[0] < 1 ? 'round' : 'butt';
  ctx.setLineDash(dash);
  ctx.stroke();
  ctx.setLineDash([]);
  ctx.lineCap = 'butt';
}

// If only some nodes believe the node dead, the ring shows their share.
function drawDead(ctx, disc, wide) {
  const share = disc.share ?? 1;
  if (share < 1) {
    const full = ctx.globalAlpha;
    ctx.globalAlpha = full * 0.25;
    line(ctx, disc, wide, []);
    ctx.globalAlpha = full;
  }
  line(ctx, disc, wide * 1.8, [], Math.max(MinShare, share));
}

/**
 * Draws the countdown of a suspicion: a ring that empties, computed from the simulated time.
 * @param {CanvasRenderingContext2D} ctx
 * @param {import('./palette.mjs').Palette} palette
 * @param {{ x: number, y: number, r: number, isWitness: boolean }} disc
 * @param {number} gone elapsed share, 0..1
 */
export function drawCountdown(ctx, palette, disc, gone) {
  const { r, isWitness } = disc;
  const radius = ringRadius(r);
  const wide = Math.max(2.5, Math.min(7, r * 0.16)) * (isWitness ? WitnessWidth : 1);
  traceAround(ctx, disc, radius);
  ctx.lineWidth = wide;
  ctx.strokeStyle = palette.css('suspect', 0.25);
  ctx.stroke();
  if (gone >= 1) return;
  traceAround(ctx, disc, radius, 1 - gone);
  ctx.lineCap = 'round';
  ctx.strokeStyle = palette.css('suspect');
  ctx.stroke();
  ctx.lineCap = 'butt';
}
