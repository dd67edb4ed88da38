/** The messages in flight, and the marks that some leave when they end. All positions are shares of a link. */
import { Fate } from './frame-format.mjs';
import { Lasts } from './motion.mjs';

const MaxFlights = 6_000;
const MaxEndings = 220;
const MaxTraces = 140;

/** A message drawn fewer times than this was too fast to see, so a line shows its path. */
const MinFramesSeen = 5;

/**
 * @typedef {object} FlightState
 * @property {number} endMs        simulated time at which it stops moving
 * @property {number} seen         number of times it was drawn
 * @property {boolean} isSlow      on the screen long enough for a label
 * @property {boolean} isTracer    leaves a line in any case
 *
 * @typedef {import('./frame-decoder.mjs').FlightRecord & FlightState} Flight
 *
 * @typedef {object} Ending
 * @property {'lost'|'stopped'|'dropped'|'down'|'trace'|'landing'} type
 * @property {Flight} flight
 * @property {number} share   position on the link
 * @property {number} since   wall-clock ms
 * @property {number} lasts   wall-clock ms
 */

export class Flights {
  /** @type {Map<number, Flight>} */
  #inFlight = new Map();
  /** @type {Ending[]} */
  endings = [];

  /** @returns {IterableIterator<Flight>} */
  get inFlight() { return this.#inFlight.values(); }

  get count() { return this.#inFlight.size; }

  /** @param {number} id @returns {Flight | undefined} */
  find(id) { return this.#inFlight.get(id); }

  /**
   * Adds new messages. A snapshot contains all messages in flight, so any other message that has not ended by then is
   * removed.
   * @param {import('./frame-decoder.mjs').Frame} frame
   */
  add(frame) {
    if (frame.isSnapshot) this.#keepOnly(frame);
    for (const record of frame.flights) {
      const old = this.#inFlight.get(record.id);
      this.#inFlight.set(record.id, {
        ...record, endMs: endOf(record), seen: old?.seen ?? 0, isTracer: false, isSlow: false,
      });
    }
    while (this.#inFlight.size > MaxFlights) this.#inFlight.delete(this.#inFlight.keys().next().value);
  }

  /**
   * Returns a function that finds when a message with a given value reached a node within a frame.
   * @param {import('./frame-decoder.mjs').Frame} frame
   * @returns {(index: number, slot: number) => number} NaN: no such message
   */
  arrivalsIn(frame) {
    const byNode = new Map();
    for (const flight of this.#inFlight.values()) {
      if (flight.fate !== Fate.Arrives || flight.arrivesMs < frame.fromMs || flight.arrivesMs > frame.toMs) continue;
      const key = flight.to * 8 + flight.color;
      byNode.set(key, Math.min(byNode.get(key) ?? Infinity, flight.arrivesMs));
    }
    return (index, slot) => byNode.get(index * 8 + slot) ?? NaN;
  }

  /**
   * Removes messages that have ended and adds their marks.
   * @param {number} playheadMs
   * @param {number} wallMs
   */
  advance(playheadMs, wallMs) {
    for (const flight of this.#inFlight.values()) {
      if (flight.endMs > playheadMs) continue;
      this.#inFlight.delete(flight.id);
      this.#leaveMark(flight, wallMs);
    }
    if (this.endings.length > 0) this.endings = this.endings.filter(ending => wallMs - ending.since < ending.lasts);
  }

  /** Marks all messages that end during a step of the clock, so that each leaves a line. @param {number} toMs */
  traceUntil(toMs) {
    for (const flight of this.#inFlight.values()) flight.isTracer ||= flight.endMs <= toMs;
  }

  clear() {
    this.#inFlight.clear();
    this.endings = [];
  }

  #keepOnly(frame) {
    const listed = new Set(frame.flights.map(flight => flight.id));
    for (const flight of this.#inFlight.values()) {
      if (!listed.has(flight.id) && (frame.isJump || flight.endMs > frame.toMs)) this.#inFlight.delete(flight.id);
    }
  }

  #leaveMark(flight, since) {
    if (this.endings.length >= MaxEndings) return;
    const fell = { [Fate.LostOnLink]: 'lost', [Fate.Stopped]: 'stopped', [Fate.Dropped]: 'dropped',
      [Fate.ReceiverDown]: 'down' }[flight.fate];
    const share = shareAt(flight, flight.endMs);
    if (fell) this.endings.push({ type: fell, flight, share, since, lasts: Lasts.lostMark + Lasts.ghost });
    const wasFast = flight.seen < MinFramesSeen;
    if ((wasFast || flight.isTracer) && this.#traces() < MaxTraces) {
      const lasts = flight.isTracer ? Lasts.stepTrace : Lasts.trace;
      this.endings.push({ type: 'trace', flight, share, since, lasts });
    } else if (!fell && !wasFast) {
      this.endings.push({ type: 'landing', flight, share: 1, since, lasts: Lasts.landing });
    }
  }

  #traces() {
    return this.endings.reduce((sum, ending) => sum + (ending.type === 'trace' ? 1 : 0), 0);
  }
}

/** @param {import('./frame-decoder.mjs').FlightRecord} flight @returns {number} simulated ms */
function endOf(flight) {
  if (flight.fate === Fate.Held) return Infinity;
  const isCut = flight.fate === Fate.LostOnLink || flight.fate === Fate.Stopped || flight.fate === Fate.Dropped;
  return isCut ? flight.departsMs + (flight.arrivesMs - flight.departsMs) * flight.fateAt : flight.arrivesMs;
}

/**
 * Returns the position of a message on its link.
 * @param {Flight} flight
 * @param {number} playheadMs
 * @returns {number} 0..1
 */
export function shareAt(flight, playheadMs) {
  const way = flight.arrivesMs - flight.departsMs;
  const even = way > 0 ? (Math.min(playheadMs, flight.endMs) - flight.departsMs) / way : 1;
  const share = Math.min(1, Math.max(0, even));
  return flight.fate === Fate.Held ? Math.min(share, flight.fateAt) : share;
}

/**
 * Returns whether a message is drawn when only a share of them is. Depends only on the id, so that nothing flickers.
 * @param {number} id
 * @param {number} share 0..1
 */
export function isSampled(id, share) {
  return share >= 1 || (Math.imul(id, 0x9e3779b1) >>> 0) / 0x1_0000_0000 < share;
}
