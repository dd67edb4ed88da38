/**
 * Draws the marks that messages leave when they end: a cross for a lost message, a fading outline, and a line for a
 * message that was too fast to see.
 */
import { Fate, Trait } from './frame-format.mjs';
import { clamp01, easeOut, Lasts } from './motion.mjs';
import { drawLink, linkBetween, pointOn, shareBeforePartition } from './links.mjs';
import { dashOfWay, markOf, traceMark } from './message-marks.mjs';

const Margin = 5;

/**
 * @param {CanvasRenderingContext2D} ctx
 * @param {import('./picture.mjs').Picture} picture
 * @param {Set<string>} legend receives the marks that need an entry in the legend
 */
export function drawEndings(ctx, picture, legend) {
  const { flights, layout, wallMs } = picture;
  const size = Math.max(3.5, Math.min(9.5, layout.r * 0.27));
  // The more marks are drawn at once, the fainter each one is.
  const faint = Math.min(1, Math.sqrt(24 / Math.max(1, flights.endings.length)));
  for (const ending of flights.endings) {
    const { flight } = ending;
    if (flight.from >= layout.x.length || flight.to >= layout.x.length) continue;
    const link = linkBetween(layout, flight.from, flight.to, Margin);
    const hasArrived = flight.fate === Fate.Arrives;
    const share = hasArrived ? ending.share : shareBeforePartition(layout, flight, link, ending.share);
    const at = pointOn(link, share);
    const age = wallMs - ending.since;
    const isRedundant = (flight.traits & Trait.Redundant) !== 0;
    if (isRedundant && ending.type !== 'trace' && ending.type !== 'dropped') continue;
    if (ending.type === 'trace') legend.add(isRedundant ? 'redundant' : `kind-${flight.kind}`);
    else if (ending.type !== 'landing') legend.add('lost');
    ctx.globalAlpha = (picture.isFlightBright(flight) ? 1 : 0.15) * (isRedundant && ending.type === 'trace' ? 0.3 : 1);
    if (ending.type === 'trace') drawTrace(ctx, picture, ending, { link, share, age, faint });
    else if (ending.type === 'landing') drawLanding(ctx, picture, { flight, at, age, size });
    else drawLoss(ctx, picture, { type: ending.type, flight, at, age, size });
  }
  ctx.globalAlpha = 1;
}

const colorOf = (palette, flight) => palette.messageColors[flight.color] ?? 'text2';

function drawTrace(ctx, { layout, palette, cluster }, { flight, lasts }, { link, share, age, faint }) {
  ctx.globalAlpha *= 0.55 * faint * (1 - age / lasts);
  const color = palette.css(colorOf(palette, flight));
  ctx.strokeStyle = color;
  ctx.fillStyle = color;
  const width = Math.max(1, Math.min(1.8, layout.r * 0.1));
  drawLink(ctx, link, { width, head: Math.min(7, layout.r * 0.5), dash: dashOfWay(cluster.scene), until: share });
}

function drawLanding(ctx, { palette, isReduced }, { flight, at, age, size }) {
  if (isReduced) return;
  const p = clamp01(age / Lasts.landing);
  ctx.globalAlpha *= 0.4 * (1 - p);
  ctx.beginPath();
  ctx.arc(at.x, at.y, size * (0.5 + 0.7 * easeOut(p)), 0, 2 * Math.PI);
  ctx.lineWidth = 1.4;
  ctx.strokeStyle = palette.css(colorOf(palette, flight));
  ctx.stroke();
}

function drawLoss(ctx, picture, { type, flight, at, age, size }) {
  const { palette, isReduced } = picture;
  const ghost = clamp01((age - Lasts.lostMark) / Lasts.ghost);
  const fallen = type === 'down' && !isReduced ? 12 * easeOut(age / 500) : 0;
  const place = { ...at, y: at.y + fallen };
  const base = ctx.globalAlpha * (1 - ghost);
  ctx.globalAlpha = base * 0.5;
  ctx.beginPath();
  traceMark(ctx, markOf(picture.cluster.scene, flight.kind), place, size);
  ctx.lineWidth = 1.5;
  ctx.setLineDash([2.5, 2]);
  ctx.strokeStyle = palette.css(colorOf(palette, flight));
  ctx.stroke();
  ctx.setLineDash([]);
  ctx.globalAlpha = base;
  drawCross(ctx, palette, place, size * (isReduced ? 1 : 0.6 + 0.4 * easeOut(age / 160)));
  if (type === 'dropped') drawDropMark(ctx, palette, place, size);
}

export function drawCross(ctx, palette, { x, y }, size) {
  const reach = size * 0.78;
  ctx.beginPath();
  ctx.moveTo(x - reach, y - reach);
  ctx.lineTo(x + reach, y + reach);
  ctx.moveTo(x + reach, y - reach);
  ctx.lineTo(x - reach, y + reach);
  ctx.lineCap = 'round';
  for (const [wide, color] of [[6, palette.css('canvas', 0.9)], [2.6, palette.css('down')]]) {
    ctx.lineWidth = wide;
    ctx.strokeStyle = color;
    ctx.stroke();
  }
  ctx.lineCap = 'butt';
}

/** Draws a small open hand: the message was dropped by the visitor. */
function drawDropMark(ctx, palette, { x, y }, size) {
  const s = size * 0.5;
  const hx = x + size * 1.5;
  const hy = y - size * 1.3;
  ctx.beginPath();
  for (const [dx, top] of [[-0.75, -0.9], [-0.25, -1.3], [0.25, -1.3], [0.75, -0.95]]) {
    ctx.moveTo(hx + dx * s, hy + 0.4 * s);
    ctx.lineTo(hx + dx * s, hy + top * s);
  }
  ctx.moveTo(hx - 0.75 * s, hy + 0.4 * s);
  ctx.quadraticCurveTo(hx - 0.6 * s, hy + 1.5 * s, hx + 0.2 * s, hy + 1.4 * s);
  ctx.quadraticCurveTo(hx + 0.9 * s, hy + 1.2 * s, hx + 1.4 * s, hy + 0.1 * s);
  ctx.lineWidth = 1.5;
  ctx.lineCap = 'round';
  ctx.strokeStyle = palette.css('text2');
  ctx.stroke();
  ctx.lineCap = 'butt';
}
