/** Small round badges at the rim of a disc: faults (the true state), and the crown of the selected observer. */
import { Badge } from './frame-format.mjs';

/**
 * @param {CanvasRenderingContext2D} ctx
 * @param {import('./palette.mjs').Palette} palette
 * @param {import('./disc.mjs').Disc} disc
 */
export function drawBadges(ctx, palette, disc) {
  faultsOf(disc).forEach(({ icon }, rank) => drawIcon(ctx, palette, place(disc, ...Spots[rank]), 'paused', icon));
  if (disc.badges & Badge.Crown) drawCrown(ctx, palette, disc);
}

/**
 * Returns the room that the badges of faults take.
 * @param {{ x: number, y: number, r: number, badges: number }} disc
 * @returns {import('./labels.mjs').Box[]}
 */
export function faultBoxesOf(disc) {
  return faultsOf(disc).map((_, rank) => place(disc, ...Spots[rank]))
    .map(({ x, y, size }) => ({ x, y, width: 2 * size, height: 2 * size }));
}

const faultsOf = ({ badges }) => Faults.filter(fault => badges & fault.badge);

function place({ x, y, r }, dx, dy) {
  const size = Math.max(5.5, Math.min(10, r * 0.31));
  return { x: x + dx * r, y: y + dy * r, size };
}

function plate(ctx, palette, { x, y, size }, color) {
  ctx.beginPath();
  ctx.arc(x, y, size, 0, 2 * Math.PI);
  ctx.lineWidth = 3;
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

function drawCrown(ctx, palette, { x, y, r }) {
  const wide = Math.max(6, r * 0.3);
  const base = y - r + wide * 0.5; // On the rim, because the name of the node may be above it.
  ctx.beginPath();
  const points = [[-1, 0], [-1.05, -0.95], [-0.48, -0.5], [0, -1.2], [0.48, -0.5], [1.05, -0.95], [1, 0]];
  points.forEach(([px, py], i) => ctx[i ? 'lineTo' : 'moveTo'](x + px * wide, base + py * wide * 0.8));
  ctx.closePath();
  ctx.lineJoin = 'round';
  ctx.lineWidth = 3;
  ctx.strokeStyle = palette.css('canvas');
  ctx.stroke();
  ctx.fillStyle = palette.css('accent');
  ctx.fill();
  ctx.lineJoin = 'miter';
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
