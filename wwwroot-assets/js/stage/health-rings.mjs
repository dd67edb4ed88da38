/**
 * Draws the rings around discs, which show the health that other nodes believe. Each state has its own line style in
 * addition to its color.
 */
import { isUnseen } from './disc.mjs';
import { Ring } from './frame-format.mjs';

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

function line(ctx, { x, y, r }, wide, dash, share = 1) {
  ctx.beginPath();
  ctx.arc(x, y, ringRadius(r), Top, Top + Turn * share);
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
export function drawCountdown(ctx, palette, { x, y, r, isWitness }, gone) {
  const radius = ringRadius(r);
  const wide = Math.max(2.5, Math.min(7, r * 0.16)) * (isWitness ? WitnessWidth : 1);
  ctx.beginPath();
  ctx.arc(x, y, radius, 0, Turn);
  ctx.lineWidth = wide;
  ctx.strokeStyle = palette.css('suspect', 0.25);
  ctx.stroke();
  if (gone >= 1) return;
  ctx.beginPath();
  ctx.arc(x, y, radius, Top, Top + Turn * (1 - gone));
  ctx.lineCap = 'round';
  ctx.strokeStyle = palette.css('suspect');
  ctx.stroke();
  ctx.lineCap = 'butt';
}
