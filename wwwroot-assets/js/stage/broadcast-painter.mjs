/** Draws what a broadcast adds around its nodes: the names of the rows, counters, copies, timers and uplinks. */
import { showsMessage } from './broadcast.mjs';
import { drawBroadcastLinks, lineWidthOf, planLinks } from './broadcast-links.mjs';
import { haltOf } from './disc.mjs';
import { Color, Fate, Fill } from './frame-format.mjs';
import { drawCountdown, ringRadius } from './health-rings.mjs';
import { countersHeightOf, MinWideWidth } from './hop-layout.mjs';
import { beside, drawPill, measurePill } from './labels.mjs';
import { drawLink, linkBetween, pointOn } from './links.mjs';
import { clamp01, Lasts, progress } from './motion.mjs';

/** A smaller disc has no room for its number of copies. */
const MinRadiusWithCopies = 9;
/** Only so many requests have their name. */
const MaxNamedRequests = 2;
/** The least distance between the lines of two names of rows, CSS px. */
const MinNameDistance = 13;
const PlaceOfLastHop = 2;

/** @typedef {import('./picture.mjs').Picture} Picture */

/** Draws the rows, the links and the counters. @param {CanvasRenderingContext2D} ctx @param {Picture} picture */
export function drawBroadcastGround(ctx, picture) {
  const { layout, board } = picture;
  board?.reserve([{ x: layout.width / 2, y: layout.height, width: layout.width, height: 2 * countersOf(picture) }]);
  drawThickRows(ctx, picture);
  drawBroadcastLinks(ctx, picture);
  drawRims(ctx, picture);
  ctx.textBaseline = 'middle';
  drawRowNames(ctx, picture);
  drawCounters(ctx, picture);
  if (!showsMessage(picture.cluster)) return;
  drawUplinks(ctx, picture);
  drawRequestNames(ctx, picture);
}

const countersOf = ({ size, palette }) => countersHeightOf({ ...size, surround: palette.surround });

/** A shade holds the lines of one row together. */
function drawThickRows(ctx, { layout, palette }) {
  const margin = Math.max(2, layout.r * 0.25);
  ctx.beginPath();
  for (const { top, bottom } of layout.bands.filter(band => band.bottom - band.top > 3 * layout.r)) {
    ctx.roundRect(0, top - margin, layout.width, bottom - top + 2 * margin, 6);
  }
  ctx.fillStyle = palette.css('text2', 0.07);
  ctx.fill();
}

/**
 * Returns the lines of the names of the rows. A name that would touch another is left out; "no hop" goes before the
 * hops, because its row could be taken for the next one.
 * @param {import('./hop-layout.mjs').Band[]} bands
 * @param {boolean} isWide
 * @returns {{ text: string, x: number, y: number }[]}
 */
export function planRowNames(bands, isWide) {
  const lines = [];
  const isFree = ({ y }) => lines.every(other => Math.abs(other.y - y) >= MinNameDistance);
  const hops = bands.filter(({ row }) => row > 0);
  const gapBelow = band => (bands[bands.indexOf(band) + 1]?.top ?? Infinity) - band.top;
  for (const band of [...bands.filter(({ row }) => row <= 0), ...hops]) {
    const hasWord = band === hops[0] || gapBelow(band) > 2.4 * MinNameDistance;
    lines.push(...namesOf(band, isWide, hasWord).find(name => name.every(isFree)) ?? []);
  }
  return lines;
}

/** Returns the ways to name a row, the best first. */
function namesOf({ row, top, bottom }, isWide, hasWord) {
  const y = (top + bottom) / 2;
  const twoLines = (first, second, x) => [{ text: first, x: 2, y: y - 6 }, { text: second, x, y: y + 5 }];
  if (row === 0) return [[{ text: 'sender', x: isWide ? 12 : 2, y }]];
  if (isWide) return [[{ text: row < 0 ? 'no hop' : `hop ${row}`, x: 12, y }]];
  if (row < 0) return [twoLines('no', 'hop', 2)];
  const number = { text: `${row}`, x: row < 10 ? 8 : 5, y };
  return hasWord ? [twoLines('hop', number.text, number.x), [number]] : [[number]];
}

function drawRowNames(ctx, { layout, palette, cluster, board }) {
  const { bands, width } = layout;
  const isWide = width >= MinWideWidth;
  const size = isWide ? 12 : 10;
  const writeAt = (text, x, y) => {
    const { width: length } = ctx.measureText(text);
    const left = x < 0 ? width + x - length : x;
    ctx.fillText(text, left, y);
    board?.reserve([{ x: left + length / 2, y, width: length, height: size }]);
  };
  ctx.font = `500 ${size}px ${palette.font}`;
  ctx.fillStyle = palette.css('text2');
  ctx.textAlign = 'left';
  const { rowNote, hasRowNames } = cluster.broadcast.summary;
  const named = bands.filter(band => hasRowNames || band.row === 0);
  for (const { text, x, y } of planRowNames(named, isWide)) writeAt(text, x, y);
  ctx.font = `italic 400 ${size}px ${palette.font}`;
  if (rowNote === '' || bands[0]?.row !== 0) return;
  const start = isWide ? 62 : 42;
  const sender = cluster.broadcast.nodes.findIndex(node => node?.row === 0);
  const hasRoom = start + ctx.measureText(rowNote).width < layout.x[sender] - layout.r;
  writeAt(rowNote, hasRoom ? start : -8, (bands[0].top + bands[0].bottom) / 2);
}

function drawCounters(ctx, picture) {
  const { layout, palette, cluster } = picture;
  const { counters } = cluster.broadcast.summary;
  const height = countersOf(picture);
  const y = layout.height - height / 2 - 1;
  const drawBox = (x, width) => {
    ctx.beginPath();
    ctx.roundRect(x - width / 2 + 2, y - height / 2 + 1, width - 4, height - 2, 7);
    ctx.fillStyle = palette.css('sunken');
    ctx.fill();
    ctx.fillStyle = palette.css('text');
  };
  ctx.textAlign = 'center';
  if (height < 30) {
    ctx.font = `600 11px ${palette.font}`;
    for (const { text, x, width } of placeInLine(ctx, counters, layout.width)) {
      drawBox(x, width);
      ctx.fillText(text, x, y, width - 10);
    }
    return;
  }

  const step = Math.min(130 + 3 * palette.surround, (layout.width - 8) / counters.length);
  const scale = height / 38;
  counters.forEach(({ figure, name }, place) => {
    const x = layout.width / 2 + (place - (counters.length - 1) / 2) * step;
    drawBox(x, step);
    ctx.font = `700 ${15 * scale}px ${palette.font}`;
    ctx.fillText(figure, x, y - 6.5 * scale, step - 10);
    ctx.fillStyle = palette.css('text2');
    ctx.font = `400 ${10.5 * scale}px ${palette.font}`;
    ctx.fillText(name, x, y + 9 * scale, step - 10);
  });
}

/** On a low stage a counter has its name beside its figure. A narrow one leaves the last hop to the rows. */
function placeInLine(ctx, counters, room) {
  const texts = counters.filter((_, place) => room >= MinWideWidth || place !== PlaceOfLastHop)
    .map(({ figure, name }) => `${figure} ${name}`);
  const wanted = texts.map(text => ctx.measureText(text).width + 20);
  const total = wanted.reduce((sum, width) => sum + width, 0);
  const scale = Math.min(1, (room - 8) / total);
  let right = (room - total * scale) / 2;
  return texts.map((text, place) => {
    const width = wanted[place] * scale;
    right += width;
    return { text, x: right - width / 2, width };
  });
}

/** The bar of an uplink stands at the left of its disc. */
function drawUplinks(ctx, picture) {
  const { layout, palette, cluster } = picture;
  const { nodes, summary } = cluster.broadcast;
  const { r } = layout;
  const width = Math.max(1.5, r * 0.3);
  nodes.forEach(({ level }, index) => {
    if (level === 0) return;
    const left = layout.x[index] - r - width - 0.5;
    const filled = Math.max(1.5, 2 * r * level);
    ctx.fillStyle = palette.css('border');
    ctx.fillRect(left, layout.y[index] - r, width, 2 * r);
    ctx.fillStyle = palette.css('text');
    ctx.fillRect(left, layout.y[index] + r - filled, width, filled);
  });
  const { uplinkNode: index, uplinkText: text } = summary;
  if (text === '' || nodes[index]?.row !== 0) return;
  const size = measurePill(ctx, picture, text);
  const box = beside({ x: layout.x[index], y: layout.y[index] }, [1, 0], r + 8, size);
  if (!picture.board || picture.board.place([box])) drawPill(ctx, palette, box, { text, color: 'text2' });
}

function drawRequestNames(ctx, picture) {
  const { layout, palette, cluster, board } = picture;
  const { nodes, summary: { request: text } } = cluster.broadcast;
  const asking = nodes.flatMap(({ wait }, index) => (wait?.hasAsked ? [{ index, ...wait }] : []))
    .sort((one, other) => one.sinceMs - other.sinceMs);
  for (const { index, peer } of board ? asking.slice(0, MaxNamedRequests) : []) {
    const size = measurePill(ctx, picture, text);
    const link = linkBetween(layout, index, peer, 1.5);
    const shifts = [0, 0.7, -0.7, 1.2, -1.2, 1.8, -1.8].filter(shift => shift !== 0 || link.length > 2 * size.width);
    const box = board.place(shifts.flatMap(shift => [0.5, 0.4, 0.6, 0.3, 0.7].map(share => pointOn(link, share))
      .map(({ x, y }) => ({ x, y: y + shift * size.height, ...size }))));
    if (box) drawPill(ctx, palette, box, { text, color: 'suspect', isSolid: true });
  }
}

/** @param {Picture} picture */
function nodesWithDuplicates({ cluster, layout }) {
  return (showsMessage(cluster) ? cluster.broadcast.nodes : []).flatMap(({ copies }, index) =>
    (copies > 1 && index < layout.x.length && !haltOf(cluster.badges[index]) ? [index] : []));
}

const hasRoomForCopies = ({ layout }) => layout.r >= MinRadiusWithCopies && layout.name !== 'cloud';

/** Returns the nodes that show their number of copies. @param {Picture} picture */
const nodesWithCopies = picture => (hasRoomForCopies(picture) ? nodesWithDuplicates(picture) : []);

/** Returns the nodes that have got duplicates, and have a rim in place of the number. @param {Picture} picture */
const nodesWithRim = picture => (hasRoomForCopies(picture) ? [] : nodesWithDuplicates(picture));

/** The rims tell a mesh from a tree also where its links are too many to be drawn. */
function drawRims(ctx, picture) {
  const { layout: { x, y, r }, palette } = picture;
  const width = Math.max(1, Math.min(2, r * 0.3));
  ctx.strokeStyle = palette.css('b');
  ctx.lineWidth = width;
  for (const index of nodesWithRim(picture)) {
    ctx.globalAlpha = picture.isBright(index) ? 1 : 0.16;
    ctx.beginPath();
    ctx.arc(x[index], y[index], r + 0.8 * width, 0, 2 * Math.PI);
    ctx.stroke();
  }
  ctx.globalAlpha = 1;
}

/** Draws the number of copies on each disc. @param {CanvasRenderingContext2D} ctx @param {Picture} picture */
export function drawCopies(ctx, picture) {
  const { layout: { x, y, r }, palette, cluster, labels } = picture;
  const size = Math.max(5.5, r * 0.38);
  ctx.font = `700 ${(size * 1.5).toFixed(1)}px ${palette.font}`;
  ctx.textAlign = 'center';
  ctx.textBaseline = 'middle';
  for (const index of nodesWithCopies(picture)) {
    const box = { x: x[index] + r * 0.72, y: y[index] - r * 0.5 - size, width: 2 * size, height: 2 * size };
    ctx.globalAlpha = picture.isBright(index) ? 1 : 0.16;
    ctx.beginPath();
    ctx.arc(box.x, box.y, size, 0, 2 * Math.PI);
    ctx.lineWidth = 2;
    ctx.strokeStyle = palette.css('canvas');
    ctx.stroke();
    ctx.fillStyle = palette.css('b');
    ctx.fill();
    ctx.fillStyle = palette.ink('b');
    ctx.fillText(`${cluster.broadcast.nodes[index].copies}`, box.x, box.y + 0.5, 1.7 * size);
    labels.board.reserve([box]);
  }
}

/** A copy becomes a duplicate when another one is faster. @param {Picture} picture */
function isDuplicate({ cluster }, { color, from, to }) {
  const isKnown = cluster.slotOf(to) === Fill.A && cluster.broadcast.nodes[to]?.from !== from;
  return color === Color.B || (color === Color.A && isKnown);
}

/**
 * Draws the links that flash with a duplicate, and those that fade. It also gives duplicates in flight their color.
 * @param {CanvasRenderingContext2D} ctx
 * @param {Picture} picture
 * @param {Set<string>} legend receives the marks that need an entry in the legend
 * @returns {boolean} whether a link is still fading
 */
export function drawPulses(ctx, picture, legend) {
  const { layout, palette, cluster, flights, wallMs, isReduced } = picture;
  const draw = (ends, color, alpha, width) => {
    if (isReduced || Math.max(...ends) >= layout.x.length) return;
    ctx.strokeStyle = palette.css(color, alpha);
    drawLink(ctx, linkBetween(layout, ends[0], ends[1], 1.5), { width: width * lineWidthOf(layout) });
  };
  for (const flight of [...flights.inFlight].filter(one => isDuplicate(picture, one))) {
    flight.color = Color.B;
    legend.add('duplicate');
  }
  ctx.globalAlpha = 1;
  for (const { flight, since, lasts } of layout.name === 'cloud' ? [] : flights.endings) {
    const left = 1 - progress(wallMs - since, lasts);
    if (flight.fate === Fate.Arrives && flight.color === Color.B) draw([flight.from, flight.to], 'b', 0.7 * left, 1.2);
  }
  const fading = cluster.broadcast.fading.filter(({ since }) => wallMs - since < Lasts.linkFade);
  for (const { ends, since } of fading) draw(ends, 'none', 0.8 * (1 - progress(wallMs - since, Lasts.linkFade)), 0.7);
  return fading.length > 0;
}

/** @param {import('./cluster-state.mjs').ClusterState} cluster */
export const hasWaits = cluster => showsMessage(cluster) && cluster.broadcast.nodes.some(({ wait }) => wait);

/**
 * Draws the timer of each node that waits. Its ring fills, and stays full once it has asked.
 * @param {CanvasRenderingContext2D} ctx
 * @param {Picture} picture
 */
export function drawWaits(ctx, picture) {
  const { layout, palette, cluster, playheadMs } = picture;
  (showsMessage(cluster) ? cluster.broadcast.nodes : []).forEach(({ wait }, index) => {
    if (!wait || index >= layout.x.length) return;
    const waited = (playheadMs - wait.sinceMs) / Math.max(1e-9, wait.untilMs - wait.sinceMs);
    const isCloud = layout.name === 'cloud';
    const disc = { x: layout.x[index], y: layout.y[index], r: layout.r, isWitness: isCloud && layout.r < 4 };
    ctx.globalAlpha = picture.isBright(index) ? 1 : 0.16;
    // In a cloud, the ring lies on the rim. A part of it could not be seen there.
    if (isCloud) disc.r -= ringRadius(layout.r) - layout.r;
    drawCountdown(ctx, palette, disc, wait.hasAsked || isCloud ? 0 : 1 - clamp01(waited));
  });
  ctx.globalAlpha = 1;
}

/** Returns the marks that need an entry in the legend. @param {Picture} picture */
export function marksOfBroadcast(picture) {
  const { cluster } = picture;
  const plan = planLinks(picture);
  const isDrawn = {
    'first-copy': plan.arrows.length, 'closed-link': plan.closed.length, 'carrying-link': plan.strong.length,
    'spare-link': plan.faint.length, announced: plan.heard.length, asks: plan.asks.length, band: plan.bands.length,
    'more-links': plan.hasMore, copies: nodesWithCopies(picture).length, waits: hasWaits(cluster),
    answer: plan.answers.length, 'loose-copy': plan.loose.length, rim: nodesWithRim(picture).length,
    uplink: showsMessage(cluster) && cluster.broadcast.nodes.some(({ level }) => level > 0),
  };
  return Object.keys(isDrawn).filter(mark => isDrawn[mark]);
}
