/** Small round badges at the rim of a disc: faults (the true state), and the eye of the selected observer. */
import { Badge } from './frame-format.mjs';

/** The radius of a badge is at most this share of that of its disc, so that a small disc still shows its color. */
const MaxShare = 0.5;

/**
 * @param {CanvasRenderingContext2D} ctx
 * @param {import('./palette.mjs').Palette} palette
 * @param {import('./disc.mjs').Disc} disc
 */
export function drawBadges(ctx, palette, disc) {
  faultsOf(disc).forEach(({ icon }, rank) => drawIcon(ctx, palette, place(disc, ...Spots[rank]), 'paused', icon));
  if (disc.badges & Badge.Observer) drawEye(ctx, palette, disc);
}

/**
 * Returns the room that the badges of faults take.
 * @param {{ x: number, y: number, r: number, badges: number, isSquare?: boolean }} disc
 * @returns {import('./labels.mjs').Box[]}
 */
export function faultBoxesOf(disc) {
  return faultsOf(disc).map((_, rank) => place(disc, ...Spots[rank]))
    .map(({ x, y, size }) => ({ x, y, width: 2 * size, height: 2 * size }));
}

const faultsOf = ({ badges }) => Faults.filter(fault => badges & fault.badge);

/** On a tile, a badge stands at the corner. */
function place({ x, y, r, isSquare = false }, dx, dy) {
  const size = Math.min(r * MaxShare, Math.max(5.5, Math.min(10, r * 0.31)));
  const reach = isSquare ? 1.3 * r : r;
  return { x: x + dx * reach, y: y + dy * reach, size };
}

function plate(ctx, palette, { x, y, size }, color) {
  ctx.beginPath();
  ctx.arc(x, y, size, 0, 2 * Math.PI);
  ctx.lineWidth = Math.min(3, size * 0.55);
  ctx.strokeStyle = palette.css('canvas');
  ctx.stroke();
  ctx.fillStyle = palette.css(color);
  ctx.fill();
}

function drawIcon(ctx, palette, spot, color, icon) {
  plate(ctx, palette, spot, color);
  ctx.save();
  ctx.translate(spot.x, spot.y);
  ctx.scale(spot.size, spot.size);
  ctx.lineWidth = 0.24;
  ctx.lineCap = 'round';
  ctx.lineJoin = 'round';
  ctx.strokeStyle = palette.ink(color);
  ctx.fillStyle = palette.ink(color);
  ctx.beginPath();
  icon(ctx);
  ctx.stroke();
  ctx.restore();
}

/** On the rim, because the name of the node may be above it. */
function drawEye(ctx, palette, { x, y, r }) {
  drawIcon(ctx, palette, { x, y: y - r, size: Math.min(r * MaxShare, Math.max(5, r * 0.24)) }, 'accent', eye);
}

function eye(ctx) {
  ctx.lineWidth = 0.15;
  ctx.arc(0, 0, 0.22, 0, 2 * Math.PI);
  ctx.fill();
  ctx.beginPath();
  ctx.moveTo(-0.72, 0);
  ctx.quadraticCurveTo(0, -0.9, 0.72, 0);
  ctx.quadraticCurveTo(0, 0.9, -0.72, 0);
}

function snail(ctx) {
  ctx.lineWidth = 0.17;
  ctx.arc(0.12, -0.08, 0.16, Math.PI, Math.PI * 2.6);
  ctx.moveTo(0.53, -0.08);
  ctx.arc(0.12, -0.08, 0.41, 0, Math.PI * 2);
  ctx.moveTo(0.6, 0.42);
  ctx.lineTo(-0.4, 0.42);
  ctx.quadraticCurveTo(-0.68, 0.4, -0.64, -0.2);
  ctx.moveTo(-0.64, -0.12);
  ctx.lineTo(-0.76, -0.44);
  ctx.moveTo(-0.62, -0.12);
  ctx.lineTo(-0.44, -0.44);
}

function brokenWave(ctx) {
  ctx.lineWidth = 0.2;
  ctx.arc(0, 0.42, 0.9, -Math.PI * 0.78, -Math.PI * 0.56);
  ctx.moveTo(0.29, -0.43);
  ctx.arc(0, 0.42, 0.9, -Math.PI * 0.4, -Math.PI * 0.22);
  ctx.moveTo(-0.3, 0.08);
  ctx.arc(0, 0.42, 0.45, -Math.PI * 0.78, -Math.PI * 0.6);
  ctx.moveTo(0.14, -0.01);
  ctx.arc(0, 0.42, 0.45, -Math.PI * 0.4, -Math.PI * 0.22);
  ctx.moveTo(0, 0.44);
  ctx.lineTo(0, 0.46);
}

const Faults = [{ badge: Badge.Slow, icon: snail }, { badge: Badge.Lossy, icon: brokenWave }];

/** On the left, because the right is the first choice of a belief. @type {[number, number][]} */
const Spots = [[-0.74, -0.74], [-0.74, 0.74]];
