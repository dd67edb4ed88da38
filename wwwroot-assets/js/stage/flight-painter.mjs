/**
 * Draws messages in flight for up to 64 nodes. While few are in flight, each says what it carries; otherwise it is a
 * symbol. Redundant messages are faint.
 */
import { showsMessage } from './broadcast.mjs';
import { Color, Fate, Trait } from './frame-format.mjs';
import { shareAt } from './flights.mjs';
import { drawPill, measurePill } from './labels.mjs';
import { drawLink, isPartitioned, linkBetween, pointOn, shareBeforePartition } from './links.mjs';
import { dashOfWay, drawMark, labelOf, markOf } from './message-marks.mjs';

/**
 * @typedef {object} FlightMark  A message at its place in this picture.
 * @property {number} id
 * @property {import('./flights.mjs').Flight} flight
 * @property {import('./links.mjs').Link} link
 * @property {number} share  position on the link, 0..1
 * @property {number} drawnShare  position of the symbol, which keeps a distance from the discs
 * @property {number} x
 * @property {number} y
 * @property {number} ux     unit direction of flight
 * @property {number} uy
 * @property {string} [text] its label, if it has one
 * @property {import('./labels.mjs').Box} [box] the place of the label
 */

const Margin = 5;
/** Above this number of messages, letters and lines to the destination are omitted. */
const MaxLettered = 90;
/** Up to this number of messages, redundant ones have a line to their destination too. */
const MaxWithAllWays = 12;
/** A message that is on the screen for less time gets no label, because nobody could read it. Wall-clock ms. */
const MinLabeledMs = 250;
/** How far a label may move along its link to find room while the run is paused, in order of preference. */
const Shifts = [0, 0.07, -0.07, 0.14, -0.14, 0.22, -0.22, 0.3, -0.3, 0.4, -0.4];
/** The same while it moves. With larger steps it would jump. */
const MovingShifts = [0, 0.02, -0.02, 0.04, -0.04, 0.07, -0.07, 0.1, -0.1];
/** Length of the line behind a symbol, in units of its size. */
const TailLength = 5;

/** Returns the number of messages up to which they have labels. Small discs or a small stage allow fewer. */
const maxLabeled = ({ r, width, height }) => Math.max(3, Math.floor(Math.min(10, r / 3.5, width / 70, height / 80)));

const sizeOf = ({ layout }) => Math.max(5, Math.min(9, layout.r * 0.26));
/** The line of a payload's message grows with the logarithm of its bytes: 1 px for 16 B, and 7 px for 64 KB. */
const widthOf = ({ traits, pips }) => (traits & Trait.HasWeight ? Math.max(1, Math.min(9, pips / 2 - 1)) : null);
const isRedundant = flight => (flight.traits & Trait.Redundant) !== 0;

/**
 * @param {CanvasRenderingContext2D} ctx
 * @param {import('./picture.mjs').Picture} picture
 * @param {Set<string>} legend receives the marks that need an entry in the legend
 * @returns {FlightMark[]} the drawn messages
 */
export function drawFlights(ctx, picture, legend) {
  const marks = collect(picture);
  const useful = marks.filter(mark => !isRedundant(mark.flight));
  // The messages of a broadcast are all the same one, and follow links that are drawn.
  const isOnLinks = showsMessage(picture.cluster);
  const most = maxLabeled(picture.layout) * (picture.isPlaying ? 1 : 2);
  const chosen = useful.length <= most ? useful : oneOfEachType(useful).slice(0, most);
  if (chosen.length > 0 && !isOnLinks) {
    const board = picture.board?.copy();
    const labeled = chosen.filter(({ flight }) => flight.isSlow && !isOnItsArrow(picture.cluster, flight));
    for (const mark of labeled) placeLabel(ctx, picture, mark, board);
  }
  const ofMany = marks.length <= MaxLettered ? useful : [];
  const withWays = marks.length <= MaxWithAllWays ? marks : ofMany;
  for (const mark of isOnLinks ? [] : withWays) drawWay(ctx, picture, mark);
  for (const mark of marks.filter(one => !one.box)) {
    const { flight } = mark;

    // In its first frames a message may still get a label.
    if (flight.seen > 3 || !picture.isPlaying) legend.add(isRedundant(flight) ? 'redundant' : `kind-${flight.kind}`);
    if (marks.length <= MaxLettered) drawTail(ctx, picture, mark);
    drawSymbol(ctx, picture, mark, marks.length <= MaxLettered);
  }
  if (marks.length > 0) picture.board?.erase(ctx);
  for (const { flight, box, text } of marks.filter(one => one.box)) {
    ctx.globalAlpha = brightness(picture, flight);
    measurePill(ctx, picture, text);
    const color = picture.palette.messageColors[flight.color] ?? 'text2';
    drawPill(ctx, picture.palette, box, { text, color, isSolid: flight.color !== Color.Neutral });
  }
  ctx.globalAlpha = 1;
  return marks;
}

/** @param {import('./picture.mjs').Picture} picture @returns {FlightMark[]} */
function collect(picture) {
  const { flights, playheadMs, layout, speed, cluster } = picture;
  const marks = [];
  for (const flight of flights.inFlight) {
    if (flight.departsMs > playheadMs || flight.from >= layout.x.length || flight.to >= layout.x.length) continue;
    const link = linkBetween(layout, flight.from, flight.to, Margin);
    const come = picture.isReduced ? 0.5 : shareAt(flight, playheadMs);
    const share = shareBeforePartition(layout, flight, link, come);
    flight.seen++;

    // A message of another node may have been faster. That of a real node is drawn after it has arrived.
    const isValue = flight.color >= Color.A && flight.color <= Color.C;
    const isKnown = isValue && cluster.slotOf(flight.to) === flight.color;
    if (isKnown && !cluster.scene.items && cluster.labels[flight.to]?.informedBy !== flight.from) {
      flight.traits |= Trait.Redundant;
    }
    flight.isSlow ||= !picture.isPlaying || (speed > 0 && flight.arrivesMs - flight.departsMs > MinLabeledMs * speed);

    // A symbol that touched its disc would look like a part of it.
    const isStopped = isPartitioned(layout, flight.from, flight.to);
    const inset = isStopped ? 0 : Math.min(0.3, (1.5 * sizeOf(picture)) / Math.max(1, link.length));
    const drawnShare = inset + share * (1 - 2 * inset);
    marks.push({ id: flight.id, flight, link, share, drawnShare, ...pointOn(link, drawnShare) });
  }
  return marks;
}

/** Messages that stand for their type. They do so until they arrive, so that no label jumps. */
const samples = new WeakSet();

/** Of many messages of user nodes, one of each type has a label: at first the one with the longest way to go. */
function oneOfEachType(marks) {
  const chosen = new Map();
  const roomOf = mark => (samples.has(mark.flight) ? Infinity : mark.link.length * (1 - mark.share));
  for (const mark of marks) {
    if (!(mark.flight.traits & Trait.NamesType)) continue;
    const other = chosen.get(mark.flight.member);
    if (!other || roomOf(mark) > roomOf(other)) chosen.set(mark.flight.member, mark);
  }
  for (const { flight } of chosen.values()) samples.add(flight);
  return [...chosen.values()];
}

/** A message that stays as an arrow has its label there. A second one would look like a second message. */
function isOnItsArrow(cluster, flight) {
  return flight.fate !== Fate.Held && cluster.scene.pastMessages.some(({ from, to, text }) =>
    from === flight.from && to === flight.to && text === labelOf(cluster, flight));
}

/** A label that would cover another text or a disc is dropped, and the message is drawn as a symbol. */
function placeLabel(ctx, picture, mark, board) {
  const { flight, link } = mark;
  mark.text = labelOf(picture.cluster, flight) + (flight.fate === Fate.Held ? ' (held)' : '');
  const size = measurePill(ctx, picture, mark.text);
  const { ux, uy } = pointOn(link, 0.5);
  const edge = Math.min(0.5, (Math.abs(ux) * size.width + Math.abs(uy) * size.height) / 2 / Math.max(1, link.length));
  const share = edge + mark.share * (1 - 2 * edge);
  const boxAt = shift => ({ ...pointOn(link, Math.max(edge, Math.min(1 - edge, share + shift))), ...size });
  const middle = pointOn(link, 0.5);
  const toCenter = [picture.layout.width / 2 - middle.x, picture.layout.height / 2 - middle.y];
  const aside = [0.08, 0.16, 0.24].map(part =>
    ({ x: middle.x + toCenter[0] * part, y: middle.y + toCenter[1] * part, ...size }));

  // Between neighbors there is no room for a label to move.
  const isMoving = picture.isPlaying && edge < 0.5;
  mark.box = board?.place(isMoving ? MovingShifts.map(boxAt) : [...Shifts.map(boxAt), ...aside]);
  if (mark.box) Object.assign(mark, { x: mark.box.x, y: mark.box.y });
}

function brightness(picture, flight) {
  if (picture.hoverFlight === flight.id) return 1;
  const dim = picture.isFlightBright(flight) ? 1 : 0.12;
  return isRedundant(flight) ? dim * 0.3 : dim;
}

/** @param {CanvasRenderingContext2D} ctx @param {import('./picture.mjs').Picture} picture @param {FlightMark} mark */
function drawWay(ctx, picture, { flight, link, box }) {
  const { palette, layout } = picture;
  const isStrong = box || picture.hoverFlight === flight.id;
  const faint = isRedundant(flight) ? 0.6 : 0.3;
  ctx.globalAlpha = brightness(picture, flight) * (isStrong ? 0.9 : faint);
  const color = palette.css(palette.messageColors[flight.color] ?? 'text2');
  ctx.strokeStyle = color;
  ctx.fillStyle = color;
  const head = Math.max(6, Math.min(10, layout.r * 0.28));
  const width = layout.r >= 24 ? 2 : 1.4;
  const until = shareBeforePartition(layout, flight, link, 1);
  const weight = widthOf(flight);
  if (isStrong && weight) drawLink(ctx, link, { width: weight, head: head + weight, until });
  else if (isStrong) drawLink(ctx, link, { width, dash: [3, 5], head, until });
  else drawLink(ctx, link, { width: 1, dash: dashOfWay(picture.cluster.scene), until });
}

/** Without a line behind it, a symbol would look like a loose arrowhead. */
function drawTail(ctx, picture, { flight, link, drawnShare, x, y }) {
  const { palette } = picture;
  const from = Math.max(0, drawnShare - (TailLength * sizeOf(picture)) / Math.max(1, link.length));
  const start = pointOn(link, from);
  ctx.globalAlpha = brightness(picture, flight);
  ctx.beginPath();
  ctx.moveTo(start.x, start.y);
  ctx.lineTo(x, y);
  ctx.lineWidth = widthOf(flight) ?? 1.6;
  ctx.strokeStyle = palette.css(palette.messageColors[flight.color] ?? 'text2');
  ctx.stroke();
}

function drawSymbol(ctx, picture, { flight, x, y, ux, uy }, hasLetter) {
  const { palette } = picture;
  const size = sizeOf(picture) * (isRedundant(flight) ? 0.7 : 1);
  ctx.globalAlpha = brightness(picture, flight);
  drawMark(ctx, palette, {
    color: flight.color, x, y, ux, uy, shape: markOf(picture.cluster.scene, flight.kind), size, hasLetter,
  });
  if (flight.fate !== Fate.Held) return;
  ctx.beginPath();
  ctx.arc(x, y, size + 5, 0, 2 * Math.PI);
  ctx.setLineDash([3, 3]);
  ctx.lineWidth = 1.5;
  ctx.strokeStyle = palette.css('paused');
  ctx.stroke();
  ctx.setLineDash([]);
}

/**
 * Says what the message under the pointer carries, and when it is due.
 * @param {CanvasRenderingContext2D} ctx
 * @param {import('./picture.mjs').Picture} picture
 * @param {FlightMark[]} marks as returned by drawFlights
 */
export function drawHovered(ctx, picture, marks) {
  const mark = marks.find(one => one.id === picture.hoverFlight);
  if (!mark) return;
  const { flight } = mark;
  const due = flight.fate === Fate.Held ? 'held' : `due in ${duration(flight.arrivesMs - picture.playheadMs)}`;
  const text = mark.box ? due : `${labelOf(picture.cluster, flight)}, ${due}`;
  const size = measurePill(ctx, picture, text);
  const x = Math.max(size.width / 2, Math.min(picture.layout.width - size.width / 2, mark.x));
  drawPill(ctx, picture.palette, { ...size, x, y: mark.y - size.height - 3 }, { text, color: 'text2' });
}

/** @param {number} ms @returns {string} */
function duration(ms) {
  if (ms < 0) return '0 ms';
  if (ms < 10) return `${ms.toFixed(1)} ms`;
  if (ms < 1000) return `${Math.round(ms)} ms`;
  return `${(ms / 1000).toFixed(ms < 10_000 ? 1 : 0)} s`;
}
