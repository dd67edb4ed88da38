/** Finds the event or message under the pointer, or the last event of a lifeline before a time. */

const EventReach = 12;
const MessageReach = 6;

/** @returns {import('./trace.mjs').Event | null} */
export function eventAt(trace, camera, cone, x, y) {
  let best = null;
  let nearest = EventReach;
  for (const node of camera.lifelines) {
    for (const event of trace.lifelines.get(node) ?? []) {
      if (cone !== null && !cone.has(event.id)) continue;
      const [ex, ey] = camera.at(event);
      const away = Math.hypot(ex - x, ey - y);
      if (away < nearest || (away === nearest && best !== null && event.id > best.id)) {
        best = event;
        nearest = away;
      }
    }
  }
  return best ?? messageAt(trace, camera, cone, x, y);
}

function messageAt(trace, camera, cone, x, y) {
  let best = null;
  let nearest = MessageReach;
  for (const { sent, arrived, lost } of trace.messages.values()) {
    const end = arrived[0] ?? lost;
    if (sent === null || end === null || !camera.shows(sent.node) || !camera.shows(end.node)) continue;
    if (cone !== null && !cone.has(sent.id)) continue;
    const away = distance(camera.at(sent), camera.at(end), x, y);
    if (away < nearest) {
      best = lost ?? sent;
      nearest = away;
    }
  }
  return best;
}

function distance([x1, y1], [x2, y2], x, y) {
  const dx = x2 - x1;
  const dy = y2 - y1;
  const share = Math.min(1, Math.max(0, ((x - x1) * dx + (y - y1) * dy) / Math.max(1e-9, dx * dx + dy * dy)));
  return Math.hypot(x1 + share * dx - x, y1 + share * dy - y);
}

/** Returns the last event before a position on its lifeline: what the node knew at that time is the event's past. */
export function lastOn(trace, camera, x, y) {
  const [along, across] = camera.isTurned ? [y, x] : [x, y];
  const node = camera.lifelines[Math.floor((across + camera.scroll) / camera.spacing)];
  let last = null;
  for (const event of node === undefined ? [] : trace.lifelines.get(node) ?? []) {
    const [ex, ey] = camera.at(event);
    if ((camera.isTurned ? ey : ex) <= along) last = event;
  }
  return last;
}
