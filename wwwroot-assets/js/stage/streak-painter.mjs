/** Draws messages in a cloud: up to 600 small symbols, each with a trail, grouped by color and shape. */
import { Trait } from './frame-format.mjs';
import { isSampled, shareAt } from './flights.mjs';
import { linkBetween, pointOn, shareBeforePartition } from './links.mjs';
import { markOf, traceMark } from './message-marks.mjs';

const MaxDrawn = 600;
const PhoneDrawn = 120;
const StreakPx = 22;
const Margin = 2;

/**
 * @param {CanvasRenderingContext2D} ctx
 * @param {import('./picture.mjs').Picture} picture
 * @param {Set<string>} legend receives the marks that need an entry in the legend
 * @returns {{ marks: { id: number, x: number, y: number }[], share: number }}
 */
export function drawStreaks(ctx, picture, legend) {
  const { flights, palette, size } = picture;
  const most = size.width < 480 ? PhoneDrawn : MaxDrawn;
  const share = flights.count > most ? most / flights.count : 1;
  const groups = collect(picture, share);
  const marks = [];
  for (const [key, group] of groups) {
    const color = palette.css(palette.messageColors[key >> 8] ?? 'text2');
    const isDim = (key & 0x80) !== 0;
    legend.add(isDim && picture.filter === null ? 'redundant' : `kind-${key & 0x7f}`);
    drawGroup(ctx, picture, group, { color, isDim, shape: markOf(picture.cluster.scene, key & 0x7f) });
    marks.push(...group);
  }
  ctx.globalAlpha = 1;
  return { marks, share };
}

/** Groups the messages by color, brightness and kind, so that each group needs only two paths. */
function collect(picture, share) {
  const { flights, layout, playheadMs } = picture;
  const groups = new Map();
  for (const flight of flights.inFlight) {
    if (flight.departsMs > playheadMs || !isSampled(flight.id, share)) continue;
    if (flight.from >= layout.x.length || flight.to >= layout.x.length) continue;
    const link = linkBetween(layout, flight.from, flight.to, Margin);
    const done = shareBeforePartition(layout, flight, link, shareAt(flight, playheadMs));
    const isDim = !picture.isFlightBright(flight) || (flight.traits & Trait.Redundant) !== 0;
    const key = (flight.color << 8) | (isDim ? 0x80 : 0) | (flight.kind & 0x7f);
    if (!groups.has(key)) groups.set(key, []);
    flight.seen++;
    groups.get(key).push({ id: flight.id, tail: Math.min(StreakPx, link.length * done), ...pointOn(link, done) });
  }
  return groups;
}

function drawGroup(ctx, picture, group, { color, isDim, shape }) {
  const size = Math.max(2.6, Math.min(4.6, picture.layout.r * 0.62));
  ctx.strokeStyle = color;
  ctx.fillStyle = color;
  if (!picture.isReduced) {
    ctx.globalAlpha = isDim ? 0.07 : 0.32;
    ctx.lineWidth = 1.4;
    ctx.beginPath();
    for (const { x, y, ux, uy, tail } of group) {
      ctx.moveTo(x - ux * tail, y - uy * tail);
      ctx.lineTo(x, y);
    }
    ctx.stroke();
  }
  ctx.globalAlpha = isDim ? 0.25 : 1;
  ctx.beginPath();
  for (const at of group) traceMark(ctx, shape, at, size);
  if (shape.isHollow) {
    ctx.fillStyle = picture.palette.css('canvas');
    ctx.fill();
    ctx.lineWidth = 1.3;
    ctx.stroke();
  } else {
    ctx.fill();
  }
}
