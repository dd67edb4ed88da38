/**
 * The simulated clock of the stage. Each frame covers a span of simulated time and states how fast to play it. The
 * clock plays frames from a small jitter buffer, so that uneven arrival is not visible. While the run is paused, the
 * clock stays exactly at the end of the newest frame.
 * @typedef {object} Span
 * @property {number} fromMs
 * @property {number} toMs
 * @property {number} rate       simulated ms per wall-clock ms
 * @property {boolean} isPlaying
 * @property {boolean} isJump    jump to toMs at once
 */

/** Limits of the jitter buffer, wall-clock ms. */
const MinBufferMs = 30;
const MaxBufferMs = 350;

/** After a pause the rest of the buffer is played within this time, wall-clock ms. */
const RunOutMs = 120;

/** A longer buffer is caused by a stall of the page, not by jitter; older frames are then skipped, wall-clock ms. */
const MaxBufferedMs = 2_000;

/** Longer gaps between frames are ignored when the frame interval is measured, wall-clock ms. */
const MaxGapMs = 1_000;

export class Timeline {
  #playheadMs = 0;
  #wallMs = 0;
  #isPlaying = false;
  #isStarted = false;
  #isPrimed = false;
  /** @type {{ toMs: number, rate: number }[]} */
  #queue = [];
  #endMs = 0;
  #arrivedAtMs = -Infinity;
  #enqueuedAtMs = -Infinity;
  #gapMs = 50;
  #jitterMs = 5;
  #level = 0;
  #speed = 0;

  /** The simulated time that is drawn. */
  get playheadMs() { return this.#playheadMs; }

  /** Simulated ms per wall-clock ms at the last advance; 0 while paused. */
  get speed() { return this.#speed; }

  /** Whether the clock will continue to move. */
  get isMoving() { return this.#queue.length > 0; }

  get isPlaying() { return this.#isPlaying; }

  /** Length of the jitter buffer, wall-clock ms. */
  get bufferMs() {
    return Math.min(MaxBufferMs, Math.max(MinBufferMs, this.#gapMs + 2 * this.#jitterMs));
  }

  /**
   * Adds the span of a new frame.
   * @param {Span} span
   * @param {number} wallMs
   * @returns {boolean} whether the clock jumped
   */
  accept(span, wallMs) {
    this.#measureRhythm(span, wallMs);
    const jumps = span.isJump || !this.#isStarted || Math.abs(span.fromMs - this.#endMs) > 1e-6 * (1 + this.#endMs);
    this.#isStarted = true;
    this.#isPlaying = span.isPlaying;
    if (jumps) this.#jumpTo(span.toMs, wallMs);
    else if (span.toMs > this.#endMs) this.#enqueue(span, wallMs);
    this.#endMs = span.toMs;
    return jumps;
  }

  /**
   * Advances the clock to a wall-clock time.
   * @param {number} wallMs
   * @returns {number} the simulated time of the playhead
   */
  advance(wallMs) {
    const elapsed = Math.max(0, wallMs - this.#wallMs);
    this.#wallMs = wallMs;
    if (this.#queue.length === 0 || elapsed === 0) return this.#rest();
    const buffered = this.#bufferedMs();
    if (!this.#mayRun(buffered)) return this.#rest();
    const before = this.#playheadMs;
    this.#consume(elapsed * this.#drift(buffered, elapsed));
    this.#speed = (this.#playheadMs - before) / elapsed;
    return this.#playheadMs;
  }

  /** Jumps to the end of the received frames. Used while the page is hidden. */
  skipToEnd() {
    this.#queue.length = 0;
    this.#playheadMs = this.#endMs;
    this.#isPrimed = false;
  }

  #rest() {
    this.#speed = 0;
    return this.#playheadMs;
  }

  #measureRhythm(span, wallMs) {
    const gap = wallMs - this.#arrivedAtMs;
    this.#arrivedAtMs = wallMs;
    if (!span.isPlaying || span.isJump || gap > MaxGapMs) return;
    this.#jitterMs += (Math.abs(gap - this.#gapMs) - this.#jitterMs) * 0.08;
    this.#gapMs += (gap - this.#gapMs) * 0.08;
  }

  #jumpTo(ms, wallMs) {
    this.#queue.length = 0;
    this.#playheadMs = ms;
    this.#wallMs = wallMs;
    this.#isPrimed = false;
    this.#level = this.bufferMs;
  }

  #enqueue(span, wallMs) {
    this.#enqueuedAtMs = wallMs;
    if (this.#queue.length === 0) this.#wallMs = Math.max(this.#wallMs, wallMs);
    // A command takes a microsecond between two frames, so a span without length can end later than the one before.
    const lengthMs = span.toMs - this.#endMs;
    const statedMs = (span.toMs - span.fromMs) / span.rate;
    const lastsMs = statedMs > 0 && Number.isFinite(statedMs) ? statedMs : Math.max(1, this.#gapMs);
    const rate = lengthMs / lastsMs;
    this.#queue.push({ toMs: span.toMs, rate });
    // The buffer is limited: a page that cannot keep up skips the oldest frames, never the newest.
    while (this.#queue.length > 1 && this.#bufferedMs() > MaxBufferedMs) this.#playheadMs = this.#queue.shift().toMs;
  }

  #bufferedMs() {
    let sum = 0;
    let at = this.#playheadMs;
    for (const span of this.#queue) {
      sum += (span.toMs - at) / span.rate;
      at = span.toMs;
    }
    return sum;
  }

  /**
   * Returns whether the clock may run. An empty buffer is refilled first, so that playback does not stutter. It is not
   * waited for when it has stopped growing: frames are late, or the server holds time for a caption.
   */
  #mayRun(buffered) {
    if (!this.#isPlaying) return true;
    const isLate = this.#wallMs - this.#enqueuedAtMs > this.bufferMs;
    if (!this.#isPrimed && (buffered >= this.bufferMs || isLate)) {
      this.#isPrimed = true;
      this.#level = Math.max(buffered, this.bufferMs);
    }
    return this.#isPrimed;
  }

  /** Returns the speed factor that keeps the buffer near its target length. */
  #drift(buffered, elapsed) {
    if (!this.#isPlaying) return Math.max(1, buffered / RunOutMs);
    this.#level += (buffered - this.#level) * Math.min(1, elapsed / 400);
    const ratio = this.#level / this.bufferMs;
    const wanted = ratio < 1 ? 0.7 + 0.3 * ratio : 1 + 0.15 * (ratio - 1);
    return Math.min(3, Math.max(0.5, wanted));
  }

  #consume(budgetMs) {
    let left = budgetMs;
    while (left > 0 && this.#queue.length > 0) {
      const span = this.#queue[0];
      const needs = (span.toMs - this.#playheadMs) / span.rate;
      if (needs > left) {
        this.#playheadMs += left * span.rate;
        return;
      }
      this.#playheadMs = span.toMs;
      left -= needs;
      this.#queue.shift();
    }
    // If the buffer is empty while playing, it is refilled first. While paused this is the end.
    this.#isPrimed = false;
  }
}
