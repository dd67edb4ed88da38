/**
 * The path of a message on the stage: a curve from rim to rim. It bends toward the center of the stage, more in one
 * direction than in the other, so that it passes the discs in between and a reply does not overlap it. Between
 * two nodes of one side it goes around the line of a partition, because a link that crosses the line looks cut.
 */
import { Fate } from './frame-format.mjs';
import { sideAt } from './partition-field.mjs';

const MaxBend = 120;
/** In a ring of up to this number of nodes, even a straight line passes the discs. */
const MaxSparse = 6;
/** In a ring of more nodes than this, neighbors that are nearer than MaxStub radii get a deeper bend. */
const MinCrowded = 16;
const MaxStub = 4;
const DeeperBend = 2.4;
/** The bends with which a link tries to pass other discs, in radii. */
const ClearBends = [0, 1.5, -1.5, 2.8, -2.8, 3.4, -3.4, 4.2, -4.2, 6, -6];
const Samples = Array.from({ length: 23 }, (_, index) => (index + 1) / 24);
/** The number of bends to each side with which a link tries to go around the line of a partition. */
const Detours = 16;
/** Distance between the points at which a link is compared with the line of a partition, CSS px. */
const ProbeStep = 6;
/** Distance between a stopped message and the line of the partition, CSS px. */
const StopGap = 8;

/**
 * @typedef {object} Link
 * @property {number} x    start point
 * @property {number} y
 * @property {number} viaX control point
 * @property {number} viaY
 * @property {number} endX
 * @property {number} endY
 * @property {number} length distance between both ends
 */

/**
 * @param {import('./layouts.mjs').Layout} layout
 * @param {number} from
 * @param {number} to
 * @param {number} margin distance between the rim of a disc and the link
 * @param {number} [wantedBend] how far the control point is to the left; default: toward the center of the stage
 * @returns {Link}
 */
export function linkBetween(layout, from, to, margin, wantedBend) {
  const wanted = wantedBend ?? usualBend(layout, from, to);
  const bend = bendAroundLines(layout, from, to, wanted) ?? wanted;
  const isRouted = layout.routes && wantedBend === undefined && bend === wanted;
  return isRouted ? layout.routes.linkOn(layout, from, to, margin) : curve(layout, from, to, margin, bend);
}

/** Returns the straight link between two points. @returns {Link} */
export function straightLink({ x, y }, end) {
  const length = Math.hypot(end.x - x, end.y - y);
  return { x, y, viaX: (x + end.x) / 2, viaY: (y + end.y) / 2, endX: end.x, endY: end.y, length };
}

/**
 * Returns whether the link between two nodes is cut by a partition, or finds a way that crosses no line of one.
 * @param {import('./layouts.mjs').Layout} layout
 * @param {number} from
 * @param {number} to
 */
export function isDrawnTruly(layout, from, to) {
  return bendAroundLines(layout, from, to, usualBend(layout, from, to)) !== null;
}

/** Returns whether a partition lies between two nodes. @param {import('./layouts.mjs').Layout} layout */
export function isPartitioned({ partitionLines = [], partitionAreas = [] }, from, to) {
  return areSeparated(partitionLines, from, to) || areSeparated(partitionAreas, from, to);
}

/**
 * Returns where on its link a message is drawn. A message that a partition stops moves evenly up to the line, or to
 * the border of the hatched area of one of its ends. One that was sent before the partition waits there: it is lost
 * unless the partition ends in time.
 * @param {import('./layouts.mjs').Layout} layout
 * @param {Pick<import('./frame-decoder.mjs').FlightRecord, 'from' | 'to' | 'fate' | 'fateAt'>} flight
 * @param {Link} link
 * @param {number} share how far it has come according to the run, 0..1
 * @returns {number} 0..1
 */
export function shareBeforePartition(layout, { from, to, fate, fateAt }, link, share) {
  if (!isPartitioned(layout, from, to)) return share;
  const stop = Math.max(0, borderOn(layout, from, to, link) - StopGap / Math.max(1, link.length));
  return fate === Fate.Stopped && fateAt > 0 ? Math.min(1, share / fateAt) * stop : Math.min(share, stop);
}

/** Returns the share of a link at which it meets a partition. It passes over the areas of other nodes. */
function borderOn({ partitionLines = [], partitionAreas = [] }, from, to, link) {
  const own = [...partitionLines, ...partitionAreas.filter(({ side }) => side[from])];
  const count = probesOn(link);
  const shares = Array.from({ length: count + 1 }, (_, probe) => probe / count);
  if (own.length > 0) return (shares.find(share => !isOnSideOf(from, own, pointOn(link, share))) ?? 1) - 1 / count;
  const target = partitionAreas.filter(({ side }) => side[to]);
  return shares.findLast(share => !isOnSideOf(to, target, pointOn(link, share))) ?? 0;
}

const areSeparated = (lines, from, to) => lines.some(({ side }) => side[from] !== side[to]);
const probesOn = link => Math.ceil(link.length / ProbeStep) + 4;
const isOnSideOf = (node, lines, { x, y }) => lines.every(line => sideAt(line, x, y) === line.side[node]);

/** Returns the bend nearest to the wanted one with which a working link crosses no line, or null. */
function bendAroundLines(layout, from, to, wanted) {
  const lines = layout.partitionLines ?? [];
  if (lines.length === 0 || areSeparated(lines, from, to) || layout.name === 'cloud') return wanted;
  const staysOnSide = bend => isAwayFromLines(layout, from, curve(layout, from, to, 0, bend));
  if (staysOnSide(wanted)) return wanted;

  // The two directions try different bends, so that a reply does not overlap its request.
  const step = Math.hypot(layout.x[to] - layout.x[from], layout.y[to] - layout.y[from]) / 8;
  const sizes = Array.from({ length: Detours }, (_, index) => (index + (from < to ? 0.5 : 1)) * step);
  const bends = [0, usualBend(layout, from, to), ...sizes, ...sizes.map(size => -size)];
  return bends.sort((one, other) => Math.abs(one - wanted) - Math.abs(other - wanted)).find(staysOnSide) ?? null;
}

/** Among few nodes there is room to keep the label of a message away from the line too. */
function isAwayFromLines({ partitionLines, x: places, r, width, height }, from, link) {
  const gap = places.length <= MaxSparse ? Math.min(20, r * 0.55) : Math.min(9, r * 0.3);
  const count = probesOn(link);
  for (let probe = 0; probe <= count; probe++) {
    const { x, y, ux, uy } = pointOn(link, probe / count);
    const isAway = [-gap, gap].every(left => isOnSideOf(from, partitionLines, { x: x + uy * left, y: y - ux * left }));
    if (!isAway || x < 0 || y < 0 || x > width || y > height) return false;
  }
  return true;
}

/** @returns {Link} */
function curve(layout, from, to, margin, bend) {
  const x1 = layout.x[from];
  const y1 = layout.y[from];
  const x2 = layout.x[to];
  const y2 = layout.y[to];
  const distance = Math.hypot(x2 - x1, y2 - y1) || 1;
  const leftX = (y2 - y1) / distance;
  const leftY = (x1 - x2) / distance;
  const viaX = (x1 + x2) / 2 + leftX * bend;
  const viaY = (y1 + y2) / 2 + leftY * bend;
  const trimAt = (right, down) => Math.min(0.85, (layout.r + margin)
    / (layout.isSquare ? Math.max(Math.abs(right), Math.abs(down)) : Math.hypot(distance / 2, bend)));
  const trim = trimAt(viaX - x1, viaY - y1);
  const endTrim = trimAt(viaX - x2, viaY - y2);
  const x = x1 + (viaX - x1) * trim;
  const y = y1 + (viaY - y1) * trim;
  const endX = x2 + (viaX - x2) * endTrim;
  const endY = y2 + (viaY - y2) * endTrim;
  return { x, y, viaX, viaY, endX, endY, length: Math.hypot(endX - x, endY - y) };
}

/**
 * Returns the straightest link that passes behind the fewest other discs. Behind a disc it would seem to end there.
 * @param {import('./layouts.mjs').Layout} layout
 * @param {number} from
 * @param {number} to
 * @returns {Link}
 */
export function clearLinkBetween(layout, from, to) {
  const links = ClearBends.map(bend => linkBetween(layout, from, to, 0, bend * layout.r));
  const hidden = links.map(link => Samples.filter(share => !isClear(layout, pointOn(link, share), from, to)).length);
  return links[hidden.indexOf(Math.min(...hidden))];
}

function isClear({ x, y, r, width, height }, point, from, to) {
  const isInside = point.x > 2 && point.y > 2 && point.x < width - 2 && point.y < height - 2;
  return isInside && x.every((discX, index) =>
    index === from || index === to || Math.hypot(discX - point.x, y[index] - point.y) > r + 3);
}

/**
 * Returns the bend of a lasting link between neighbors in a ring, which would be a stub; undefined for other links.
 * @param {import('./layouts.mjs').Layout} layout
 * @param {number} from
 * @param {number} to
 */
export function bendOfNeighbors(layout, from, to) {
  const distance = Math.hypot(layout.x[to] - layout.x[from], layout.y[to] - layout.y[from]);
  const isStub = layout.name === 'ring' && layout.x.length > MinCrowded && distance < MaxStub * layout.r;
  return isStub ? usualBend(layout, from, to) * DeeperBend : undefined;
}

/** Returns how far the control point is to the left if nothing is in the way. */
function usualBend(layout, from, to) {
  if (layout.name === 'cloud') return 0;
  if (layout.routes) return layout.routes.bendOf(from, to);
  const dx = layout.x[to] - layout.x[from];
  const dy = layout.y[to] - layout.y[from];
  const distance = Math.hypot(dx, dy) || 1;
  const center = layout.centers?.[from] ?? { x: layout.width / 2, y: layout.height / 2 };
  const toCenterX = center.x - (layout.x[from] + layout.x[to]) / 2;
  const toCenterY = center.y - (layout.y[from] + layout.y[to]) / 2;
  const inward = (dy * toCenterX - dx * toCenterY) / distance;
  const passesDiscs = layout.name === 'ring' && layout.x.length > MaxSparse && Math.abs(inward) >= distance * 0.2;
  if (!passesDiscs) return Math.min(MaxBend / 2, distance * 0.12);
  const least = Math.min(distance * 0.6, layout.r * (layout.x.length > 10 ? 2.2 : 1.2));
  const bend = Math.max(least, Math.min(MaxBend, distance * 0.2));
  return inward > 0 ? bend * 1.35 : -bend;
}

/** @param {Link} link @param {number} share @returns {{ x: number, y: number, ux: number, uy: number }} */
export function pointOn({ x, y, viaX, viaY, endX, endY }, share) {
  const ax = x + (viaX - x) * share;
  const ay = y + (viaY - y) * share;
  const dx = viaX + (endX - viaX) * share - ax;
  const dy = viaY + (endY - viaY) * share - ay;
  const length = Math.hypot(dx, dy) || 1;
  return { x: ax + dx * share, y: ay + dy * share, ux: dx / length, uy: dy / length };
}

/**
 * Draws a link with the current stroke and fill colors.
 * @param {CanvasRenderingContext2D} ctx
 * @param {Link} link
 * @param {{ width: number, head?: number, dash?: number[], until?: number }} look head: length of the arrowhead;
 *   until: share of the link that is drawn
 */
export function drawLink(ctx, link, { width, head = 0, dash = [], until = 1 }) {
  const share = Math.max(0, until - (0.6 * head) / Math.max(head, link.length, 1));
  const end = pointOn(link, share);
  const tip = pointOn(link, until);
  ctx.beginPath();
  ctx.moveTo(link.x, link.y);
  ctx.quadraticCurveTo(link.x + (link.viaX - link.x) * share, link.y + (link.viaY - link.y) * share, end.x, end.y);
  ctx.lineWidth = width;
  ctx.setLineDash(dash);
  ctx.stroke();
  ctx.setLineDash([]);
  if (head === 0) return;
  const { ux, uy } = end;
  ctx.beginPath();
  ctx.moveTo(tip.x, tip.y);
  ctx.lineTo(tip.x - ux * head - uy * head * 0.45, tip.y - uy * head + ux * head * 0.45);
  ctx.lineTo(tip.x - ux * head + uy * head * 0.45, tip.y - uy * head - ux * head * 0.45);
  ctx.fill();
}
