/**
 * Streams the frames of one lab from the hub to a stage. Reconnects automatically, requests a snapshot after missing
 * frames, and pauses while the page is hidden.
 */
import { HubConnectionBuilder, LogLevel, MessagePackHubProtocol } from '../vendor/signalr.mjs';
import { Backoff } from './backoff.mjs';

/**
 * Time to wait for a snapshot after missing frames (the server sends one after dropping frames) before the stream is
 * restarted.
 */
const ResyncMs = 1_000;

/** The stream of a hidden page is closed after this time. */
const HiddenMs = 1_000;

/** An attempt to connect fails after this time. */
const ConnectMs = 10_000;

/** Number of consecutive failures after which the lab counts as lost. Attempts continue with the longest delay. */
const FailuresUntilLost = 8;

/** The hub that was opened before a stage needed it, and the end of its start; or null. */
let early = null;

const createHub = url => new HubConnectionBuilder().withUrl(url).withHubProtocol(new MessagePackHubProtocol())
  .configureLogging(LogLevel.None).build();

/** Connects before there is a stage, which saves the first stage three round trips. */
export function connectEarly(hubUrl) {
  const hub = createHub(new URL(hubUrl, document.baseURI).href);
  early = { hub, started: hub.start().catch(() => {}) };
  setTimeout(() => {
    if (early !== null) hub.stop().catch(() => {});
    early = null;
  }, ConnectMs);
}

/**
 * @typedef {'connecting' | 'live' | 'reconnecting' | 'lost'} ConnectionState
 *
 * @param {string} hubUrl
 * @param {string} watchId
 * @param {(bytes: Uint8Array) => ('ok' | 'resync' | void)} push
 * @param {(state: ConnectionState, reason: string) => void} [onState]
 * @returns {{ state: () => ConnectionState, retry: () => void, dispose: () => Promise<void> }}
 */
export function connect(hubUrl, watchId, push, onState = () => {}) {
  const connection = new Connection(new URL(hubUrl, document.baseURI).href, watchId, { push, onState });
  connection.start();
  return {
    state: () => connection.state,
    /** Reconnects at once instead of waiting for the next attempt. */
    retry: () => connection.retry(),
    dispose: () => connection.dispose(),
  };
}

class Connection {
  /** @type {ConnectionState} */
  state = 'connecting';
  #url;
  #watchId;
  #push;
  #onState;
  #hub = null;
  #subscription = null;
  #backoff = new Backoff(500, 15_000);
  #retryTimer = 0;
  #resyncTimer = 0;
  #hiddenTimer = 0;
  #isDisposed = false;
  #isAsleep = false;
  #onVisibility = () => this.#followVisibility();

  constructor(url, watchId, { push, onState }) {
    this.#url = url;
    this.#watchId = watchId;
    this.#push = push;
    this.#onState = onState;
  }

  start() {
    document.addEventListener('visibilitychange', this.#onVisibility);
    this.#attempt();
  }

  retry() {
    if (this.#isDisposed || this.state === 'live') return;
    clearTimeout(this.#retryTimer);
    this.#attempt();
  }

  async dispose() {
    this.#isDisposed = true;
    document.removeEventListener('visibilitychange', this.#onVisibility);
    for (const timer of [this.#retryTimer, this.#resyncTimer, this.#hiddenTimer]) clearTimeout(timer);
    this.#endStream();
    await this.#hub?.stop();
  }

  async #attempt() {
    try {
      this.#hub ??= await this.#build();
      if (!this.#isDisposed && this.#hub.state === 'Disconnected') await this.#open(this.#hub);
      if (this.#isDisposed) await this.#hub.stop();
      else if (this.#hub.state === 'Connected' && !this.#isAsleep) this.#openStream();
    } catch (error) {
      this.#fail(String(error?.message ?? error));
    }
  }

  /**
   * A server may accept a connection and never respond. This attempt is then abandoned and the next one starts anew.
   */
  async #open(hub) {
    let timer = 0;
    const late = new Promise((_, reject) => {
      timer = setTimeout(() => reject(new Error('no answer')), ConnectMs);
    });
    try {
      await Promise.race([hub.start(), late]);
    } catch (error) {
      this.#hub = null;
      hub.stop().catch(() => {});
      throw error;
    } finally {
      clearTimeout(timer);
    }
  }

  async #build() {
    const taken = early;
    early = null;
    const hub = taken?.hub ?? createHub(this.#url);
    if (taken) await Promise.race([taken.started, new Promise(resolve => setTimeout(resolve, ConnectMs))]);
    if (hub.state === 'Connecting') {
      hub.stop().catch(() => {});
      throw new Error('no answer');
    }
    hub.onclose(error => {
      if (hub === this.#hub) this.#fail(error?.message ?? 'closed');
    });
    return hub;
  }

  #openStream() {
    this.#endStream();
    this.#subscription = this.#hub.stream('Frames', this.#watchId).subscribe({
      next: bytes => this.#take(bytes),
      complete: () => this.#fail('ended'),
      error: error => this.#fail(error?.message ?? 'failed'),
    });
  }

  #endStream() {
    clearTimeout(this.#resyncTimer);
    this.#resyncTimer = 0;
    this.#subscription?.dispose();
    this.#subscription = null;
  }

  #take(bytes) {
    if (this.#isDisposed || this.#isAsleep) return;
    const answer = this.#push(bytes);
    if (answer !== 'resync') {
      clearTimeout(this.#resyncTimer);
      this.#resyncTimer = 0;
      this.#backoff.reset();
      this.#tell('live', '');
    } else if (this.#resyncTimer === 0) {
      this.#resyncTimer = setTimeout(() => this.#renew(), ResyncMs);
    }
  }

  /** A new stream starts with a snapshot. */
  #renew() {
    this.#resyncTimer = 0;
    if (this.#hub?.state === 'Connected') this.#openStream();
  }

  #fail(reason) {
    if (this.#isDisposed || this.#isAsleep) return;
    this.#endStream();
    clearTimeout(this.#retryTimer);
    this.#retryTimer = setTimeout(() => this.#attempt(), this.#backoff.next());
    this.#tell(this.#backoff.failures >= FailuresUntilLost ? 'lost' : 'reconnecting', reason);
  }

  #tell(state, reason) {
    if (state === this.state) return;
    this.state = state;
    this.#onState(state, reason);
  }

  #followVisibility() {
    clearTimeout(this.#hiddenTimer);
    if (document.visibilityState === 'hidden') {
      this.#hiddenTimer = setTimeout(() => this.#sleep(), HiddenMs);
    } else if (this.#isAsleep) {
      this.#isAsleep = false;
      this.#attempt();
    }
  }

  #sleep() {
    this.#isAsleep = true;
    clearTimeout(this.#retryTimer);
    this.#endStream();
  }
}
