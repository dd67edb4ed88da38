/** Draws the diagram on any target: the lifelines of the nodes, the messages between them, events, and the axis. */
import { Kind } from './trace.mjs';

/** One character for each kind of message, as on the stage. */
const Letters = ['P', 'f', '?', '=', 'x', 'X', 'p', 'a', 'r', 'n', 'g', 'S', 's', 'p', 'a', 'h'];
const MaxLettered = 120;

/** With less space per event, in px, arrowheads and timer marks are omitted. */
const MinRoom = 0.6;
const States = ['', 'suspect', 'dead', 'left'];

/**
 * @param {import('./painters.mjs').CanvasPainter | import('./painters.mjs').SvgPainter} painter
 * @param {import('./camera.mjs').Camera} camera
 * @param {object} scene  trace, spans, now, cone, chosen, subject, through
 */
export function draw(painter, camera, scene) {
  camera.isDense = camera.roomFor(scene.trace.events.length) < MinRoom;
  drawLifelines(painter, camera, scene);
  const letters = drawMessages(painter, camera, scene);
  for (const { from, to } of scene.through) {
    if (isIn(scene, from) || isIn(scene, to)) line(painter, camera, 'through', camera.at(from), camera.at(to));
  }
  drawEvents(painter, camera, scene);
  if (letters.length <= MaxLettered) {
    for (const [[x, y], letter] of letters) painter.text('text', x, y, letter, 'center', 10);
  }
  drawAxis(painter, camera, scene);
  drawLabels(painter, camera, scene);
}

function drawLabels(painter, camera, scene) {
  for (const strip of camera.strips()) painter.shape('canvas', strip);
  for (const node of camera.lifelines) {
    const place = camera.placeOf(node);
    if (!camera.seesLifeline(place)) continue;
    const [x, y] = camera.label(place);
    painter.text(node === scene.subject ? 'now' : 'text', x, y, `n${node}`, camera.isTurned ? 'center' : 'end');
  }
}

const isIn = (scene, event) => scene.cone === null || scene.cone.has(event.id);

function line(painter, camera, style, [x1, y1], [x2, y2]) {
  if (camera.touches(x1, y1, x2, y2)) painter.line(style, x1, y1, x2, y2);
}

function drawLifelines(painter, camera, scene) {
  for (const node of camera.lifelines) {
    const place = camera.placeOf(node);
    if (!camera.seesLifeline(place)) continue;
    line(painter, camera, 'base', camera.point(-1e5, place), camera.point(1e5, place));
    for (const span of scene.spans.get(node) ?? []) drawSpan(painter, camera, scene, place, span);
  }
}

function drawSpan(painter, camera, scene, place, span) {
  const from = camera.along(span.from);
  const to = camera.along(span.to);
  const isColored = span.life === 'up' && span.color > 0;
  const style = isColored ? `value${span.color}` : span.life;
  line(painter, camera, style, camera.point(from, place), camera.point(to, place));
  const belief = States[span.belief] ?? '';
  if (belief !== '' && span.life !== 'down') {
    line(painter, camera, belief, camera.point(from, place, 5), camera.point(to, place, 5));
  }
}

function drawMessages(painter, camera, scene) {
  const letters = [];
  for (const { sent, arrived, lost } of scene.trace.messages.values()) {
    if (sent === null || !camera.shows(sent.node)) continue;
    const ends = arrived.length > 0 ? arrived : [lost];
    for (const end of ends) {
      if (!isIn(scene, sent) || (end !== null && !isIn(scene, end)) || !camera.shows(sent.other)) continue;
      const style = sent.color > 0 ? `message${sent.color}` : 'message';
      const from = camera.at(sent);
      if (end === null) drawFlying(painter, camera, scene, sent, from, style);
      else if (end.kind === Kind.Lost) drawLoss(painter, camera, sent, end, from);
      else drawArrival(painter, camera, end, from, style);
      if (end !== null) {
        const to = end.kind === Kind.Lost ? lossPoint(camera, sent, end) : camera.at(end);
        const middle = between(from, to, 0.5);
        if (camera.isInside(middle)) letters.push([middle, Letters[sent.detail] ?? '']);
      }
    }
  }
  return letters;
}

const between = ([x1, y1], [x2, y2], share) => [x1 + (x2 - x1) * share, y1 + (y2 - y1) * share];

function drawArrival(painter, camera, arrived, from, style) {
  const to = camera.at(arrived);
  line(painter, camera, style, from, to);
  const length = Math.hypot(to[0] - from[0], to[1] - from[1]);
  if (camera.isDense || length < 12 || !camera.touches(...to, ...to)) return;
  const dx = (to[0] - from[0]) / length * 6;
  const dy = (to[1] - from[1]) / length * 6;
  painter.shape(style,
    [to[0], to[1], to[0] - dx + dy / 2, to[1] - dy - dx / 2, to[0] - dx - dy / 2, to[1] - dy + dx / 2]);
}

/** Returns the point between the lifelines at which a message was lost. */
function lossPoint(camera, sent, lost) {
  const share = Math.min(1, Math.max(0, (lost.end - sent.at) / Math.max(1, sent.end - sent.at)));
  const from = camera.placeOf(sent.node);
  const to = camera.placeOf(sent.other);
  return camera.point(camera.along(Math.max(lost.end, sent.at)), from + (to - from) * share);
}

function drawLoss(painter, camera, sent, lost, from) {
  const at = lossPoint(camera, sent, lost);
  line(painter, camera, 'lost', from, at);
  cross(painter, camera, 'lost', at, 4);
}

// A message in flight is drawn up to its current position, and dashed to the position where it is due.
function drawFlying(painter, camera, scene, sent, from, style) {
  const start = camera.placeOf(sent.node);
  const end = camera.placeOf(sent.other);
  const share = Math.min(1, Math.max(0, (scene.now - sent.at) / Math.max(1, sent.end - sent.at)));
  const here = camera.point(camera.along(Math.min(scene.now, sent.end)), start + (end - start) * share);
  line(painter, camera, style, from, here);
  line(painter, camera, 'flying', here, camera.point(camera.along(sent.end), end));
}

function cross(painter, camera, style, [x, y], r) {
  line(painter, camera, style, [x - r, y - r], [x + r, y + r]);
  line(painter, camera, style, [x - r, y + r], [x + r, y - r]);
}

// Events at almost the same position are drawn as one dot with their number.
function drawEvents(painter, camera, scene) {
  const counts = [];
  for (const node of camera.lifelines) {
    const place = camera.placeOf(node);
    if (!camera.seesLifeline(place)) continue;
    let run = null;
    const put = () => {
      if (run !== null && run.count > 2) counts.push(run);
    };
    for (const event of scene.trace.lifelines.get(node) ?? []) {
      const [x, y] = camera.at(event);
      if (!isIn(scene, event) || !camera.touches(x, y, x, y)) continue;
      drawMark(painter, camera, scene, event, x, y);
      if (run !== null && Math.abs(x - run.x) + Math.abs(y - run.y) < 5) run.count++;
      else {
        put();
        run = { x, y, count: 1 };
      }
    }
    put();
  }
  if (counts.length > MaxLettered) return;
  for (const { x, y, count } of counts) painter.text('faint', x, y - 7, String(count), 'center', 9);
}

function drawMark(painter, camera, scene, event, x, y) {
  if (event.byTimer && !camera.isDense && event.kind === Kind.Sent) painter.line('timer', x, y - 4, x, y);
  switch (event.kind) {
    case Kind.Value: painter.dot(`value${event.color || 1}`, x, y, 5); break;
    case Kind.Belief: drawBelief(painter, camera, event, x, y); break;
    case Kind.Killed: cross(painter, camera, 'mark', [x, y], 5); break;
    case Kind.Paused:
      painter.line('mark', x - 2, y - 5, x - 2, y + 5);
      painter.line('mark', x + 2, y - 5, x + 2, y + 5);
      break;
    case Kind.Restarted: case Kind.Resumed: painter.shape('mark', [x - 3, y - 5, x + 5, y, x - 3, y + 5]); break;
    case Kind.Command: painter.shape('mark', [x, y - 5, x + 5, y, x, y + 5, x - 5, y]); break;
    case Kind.Self: painter.ring('mark', x, y, 3); break;
    default: painter.dot('event', x, y, 1.7);
  }
  if (event.id === scene.chosen) painter.ring('chosen', x, y, 8);
}

function drawBelief(painter, camera, event, x, y) {
  const style = States[event.detail] || 'mark';
  if (event.detail === 2) cross(painter, camera, style, [x, y - 6], 3);
  else painter.ring(style, x, y - 6, 3);
}

function drawAxis(painter, camera, scene) {
  const [start, end] = camera.ends();
  for (const time of camera.ticks()) {
    const at = camera.along(time);
    line(painter, camera, 'base', camera.edge(at, start), camera.edge(at, end));
    const [x, y] = camera.edge(at, end, 9);
    painter.text('faint', x, y, timeWords(time), camera.isTurned ? 'start' : 'center', 10);
  }
  for (const gap of camera.breaks()) {
    const [x, y] = camera.edge(camera.alongUnits(gap.at), end, camera.isTurned ? 24 : 22);
    painter.text('faint', x, y, `≈ ${spanWords(gap.to - gap.from)}`, 'center', 10);
  }
  const now = camera.along(scene.now);
  line(painter, camera, 'now', camera.edge(now, start), camera.edge(now, end));
}

const timeWords = time => `${Number((time / 1e6).toFixed(3))} s`;

const spanWords = span => (span < 1e6 ? `${Math.round(span / 1e3)} ms` : `${Number((span / 1e6).toFixed(1))} s`);
