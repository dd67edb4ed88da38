/** The state of a node along its lifeline, as spans between changes. */
import { Kind } from './trace.mjs';

/** @typedef {{ from: number, to: number, color: number, life: "up"|"down"|"paused", belief: number }} Span */

/**
 * @param {import('./trace.mjs').Trace} trace
 * @param {number} now      simulated time in microseconds
 * @param {number} subject  the node about which beliefs are drawn; -1 for none
 * @returns {Map<number, Span[]>} the spans of each node, in order of time
 */
export function spansOf(trace, now, subject) {
  const spans = new Map();
  const start = trace.events[0]?.at ?? 0;
  const change = (event, what) => {
    const line = spans.get(event.node) ?? begin(spans, event.node, start);
    const at = Math.max(event.at, start);
    const last = line.at(-1);
    last.to = at;
    const next = { ...last, from: at, ...what };
    if (last.from === at) line.pop();
    line.push(next);
  };
  for (const event of [...trace.standing, ...trace.events]) {
    const what = changeBy(event, subject);
    if (what !== null && event.node >= 0) change(event, what);
    else if (event.node >= 0 && !spans.has(event.node)) begin(spans, event.node, start);
  }
  for (const line of spans.values()) endAt(line, now);
  return spans;
}

function begin(spans, node, start) {
  const line = [{ from: start, to: start, color: 0, life: 'up', belief: 0, until: Infinity }];
  spans.set(node, line);
  return line;
}

function changeBy(event, subject) {
  switch (event.kind) {
    case Kind.Value: return { color: event.color };
    case Kind.Killed: return { life: 'down', color: 0, belief: 0, until: Infinity };
    case Kind.Restarted: return { life: 'up', until: Infinity };
    case Kind.Paused: return { life: 'paused', until: event.end };
    case Kind.Resumed: return { life: 'up', until: Infinity };
    case Kind.Belief: return event.other === subject ? { belief: event.detail } : null;
    default: return null;
  }
}

// A pause may end by itself, between two changes or after the last one.
function endAt(line, now) {
  line.at(-1).to = Math.max(now, line.at(-1).from);
  for (let i = 0; i < line.length; i++) {
    const span = line[i];
    if (span.life !== 'paused' || span.until >= span.to) continue;
    line.splice(i + 1, 0, { ...span, from: span.until, life: 'up', until: Infinity });
    span.to = span.until;
    for (let j = i + 2; j < line.length && line[j].life === 'paused' && line[j].until === span.until; j++) {
      line[j].life = 'up';
    }
  }
}
