/** The events of a run with their causal order, and the state before the first event. */

export const Kind = Object.freeze({
  Command: 0, Sent: 1, Arrived: 2, Lost: 3, Value: 4, Belief: 5, Self: 6, Killed: 7, Restarted: 8, Paused: 9,
  Resumed: 10,
});

const RecordBytes = 32;

/**
 * @typedef {object} Event
 * @property {number} id
 * @property {number} at      simulated time in microseconds
 * @property {number} end     the time at which a message is due or was lost, or a pause ends
 * @property {number} link    the number of a message; otherwise the event that caused this one
 * @property {number} node    the node on whose lifeline the event is, or -1
 * @property {number} other   the other node, or -1
 * @property {number} kind
 * @property {number} detail  the kind of a message, or the state of a belief
 * @property {number} color  the color of a value, from 1; 0 for none
 * @property {boolean} byTimer
 */

/** @param {Uint8Array} bytes @returns {Event[]} */
export function readEvents(bytes) {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const events = [];
  for (let p = 0; p + RecordBytes <= bytes.byteLength; p += RecordBytes) {
    events.push({
      id: view.getUint32(p, true), at: view.getFloat64(p + 4, true), end: view.getFloat64(p + 12, true),
      link: view.getUint32(p + 20, true), node: view.getInt16(p + 24, true), other: view.getInt16(p + 26, true),
      kind: view.getUint8(p + 28), detail: view.getUint8(p + 29), color: view.getUint8(p + 30),
      byTimer: view.getUint8(p + 31) === 1,
    });
  }
  return events;
}

/** Returns whether an event is on the lifeline of its node. A loss is between lifelines. @param {Event} event */
const isOnLifeline = event => event.kind !== Kind.Lost && event.node >= 0;

export class Trace {
  /** @param {number} [capacity] maximum number of stored events */
  constructor(capacity = 5000) {
    this.capacity = capacity;
    /** The state before the first event, oldest first. @type {Event[]} */
    this.standing = [];
    /** @type {Event[]} */
    this.events = [];
    this.#index();
  }

  /** @param {Event[]} standing @param {Event[]} events */
  reset(standing, events) {
    this.standing = standing;
    this.events = events;
    this.#index();
  }

  /** @param {Event[]} events newer than all stored ones */
  append(events) {
    this.events.push(...events);
    const surplus = this.events.length - this.capacity;
    if (surplus > 0) {
      const old = this.events.splice(0, surplus);
      const keep = event => event.kind >= Kind.Value && event.kind !== Kind.Self;
      this.standing.push(...old.filter(keep));
    }
    this.#index();
  }

  #index() {
    this.byId = new Map();
    /** @type {Map<number, Event[]>} */
    this.lifelines = new Map();
    this.places = new Map();
    /** The events of each message by its number: sent, arrived and lost. */
    this.messages = new Map();
    for (const event of this.events) {
      this.byId.set(event.id, event);
      if (isOnLifeline(event)) {
        const lifeline = this.lifelines.get(event.node) ?? [];
        this.places.set(event.id, lifeline.length);
        lifeline.push(event);
        this.lifelines.set(event.node, lifeline);
      }
      if (event.kind >= Kind.Sent && event.kind <= Kind.Lost) this.#link(event);
    }
  }

  #link(event) {
    const message = this.messages.get(event.link) ?? { sent: null, arrived: [], lost: null };
    if (event.kind === Kind.Sent) message.sent = event;
    else if (event.kind === Kind.Arrived) message.arrived.push(event);
    else message.lost = event;
    this.messages.set(event.link, message);
  }

  /** Returns the previous event of the same node. @param {Event} event @param {number} [step] 1 for the next event */
  neighbor(event, step = -1) {
    const place = this.places.get(event.id);
    return place === undefined ? null : this.lifelines.get(event.node)[place + step] ?? null;
  }

  /** Returns the other end of a message: its arrival, or its origin. @param {Event} event @param {boolean} isBack */
  acrossFrom(event, isBack) {
    const message = this.messages.get(event.link);
    if (message === undefined || event.kind < Kind.Sent || event.kind > Kind.Lost) return null;
    if (isBack) return event.kind === Kind.Sent ? null : message.sent;
    return event.kind === Kind.Sent ? message.arrived[0] ?? message.lost : null;
  }

  /**
   * Returns all events that can have influenced an event, or that it can have influenced, along lifelines and messages.
   * @param {Event} event @param {"past"|"future"|"both"} way
   * @returns {Set<number>} the ids, including that of the event itself
   */
  cone(event, way) {
    const found = new Set([event.id]);
    if (way !== 'future') this.#spread(event, true, found);
    if (way !== 'past') this.#spread(event, false, found);
    return found;
  }

  #spread(start, isBack, found) {
    const seen = new Set([start.id]);
    const open = [start];
    while (open.length > 0) {
      const event = open.pop();
      found.add(event.id);
      const next = [this.neighbor(event, isBack ? -1 : 1), ...this.#across(event, isBack)];
      for (const one of next) {
        if (one !== null && !seen.has(one.id)) {
          seen.add(one.id);
          open.push(one);
        }
      }
    }
  }

  #across(event, isBack) {
    if (isBack) return [this.acrossFrom(event, true)];
    if (event.kind !== Kind.Sent) return [];
    const { arrived, lost } = this.messages.get(event.link);
    return [...arrived, lost];
  }

  /**
   * Finds influences through hidden lifelines: for each arrival from a hidden lifeline, the latest event on a visible
   * lifeline that can have caused it.
   * @param {(node: number) => boolean} isShown
   * @returns {{ from: Event, to: Event }[]}
   */
  throughHidden(isShown) {
    const edges = [];
    /** By hidden lifeline: the latest visible event that reached it. */
    const reached = new Map();
    /** By message from a hidden lifeline: the latest visible event that had reached its sender before. */
    const carried = new Map();
    for (const event of this.events) {
      if (event.kind === Kind.Sent && !isShown(event.node)) carried.set(event.link, reached.get(event.node) ?? null);
      if (event.kind !== Kind.Arrived) continue;
      const sent = this.messages.get(event.link).sent;
      if (sent === null) continue;
      const from = isShown(sent.node) ? sent : carried.get(event.link) ?? null;
      if (isShown(event.node)) {
        if (!isShown(sent.node) && from !== null && from.node !== event.node) edges.push({ from, to: event });
      } else if (from !== null && from.id > (reached.get(event.node)?.id ?? -1)) {
        reached.set(event.node, from);
      }
    }
    return edges;
  }
}
