// A student's place in a class: the code, the secret token, and the answers that the server has not confirmed. They
// are kept in the browser, so a reload, a sleep or a lost connection loses none of them.

const StorageKey = "gossiplab-class";
const TimeoutMs = 8_000;
const RetryMs = 2_000;
const TooManyRequests = 429;
const NotStored = 503;

export const NoConnection = "The server cannot be reached. Check your Wi-Fi, and try again.";

export class Membership {
  code = "";
  token = "";
  isJoined = false;
  /** The numbers of each unconfirmed answer, by the key of its question. */
  unsent = {};
  /**
   * Called with an error or null when the server has confirmed an answer, refused it, or not stored it yet.
   * @type {(error: string | null) => void}
   */
  onSent = () => {};
  #isSending = false;
  /** The unconfirmed answers that have reached the server, which could not store them. */
  #arrived = new WeakSet();

  constructor() {
    try {
      Object.assign(this, JSON.parse(localStorage.getItem(StorageKey)));
    } catch {
      // Without storage the student stays in the class until the page is closed.
    }
  }

  /** @returns {Promise<string | null>} the error */
  async join(code, nickname) {
    if (code !== this.code || !this.token) {
      const random = [...crypto.getRandomValues(new Uint8Array(16))];
      // A student who enters the new code of their class keeps their seat.
      const token = this.token || random.map((byte) => byte.toString(16).padStart(2, "0")).join("");
      Object.assign(this, { code, token, isJoined: false, unsent: {} });
    }
    const { error } = await this.#post("join", { nickname });
    this.isJoined = !error;
    if (this.isJoined) this.#keep();
    return error;
  }

  forget() {
    Object.assign(this, { code: "", token: "", isJoined: false, unsent: {} });
    this.#keep();
  }

  /** @returns {Promise<string | null>} the error */
  async act(request) {
    return (await this.#post("act", { request })).error;
  }

  /** @returns {Promise<{ hasLeft: boolean, error: string | null }>} no error only if the data is deleted */
  async leave() {
    const { error, status } = await this.#post("act", { request: { action: "leave" } });
    return { hasLeft: !error || status === NotStored, error };
  }

  /** @returns {Promise<{ error?: string, name?: string, text?: string }>} */
  fetchRecording() {
    return this.#post("recording", {}, 15 * TimeoutMs);
  }

  answer(question, values) {
    this.unsent[question] = values;
    this.#keep();
    this.send();
  }

  /** Sends the unconfirmed answers, again and again until the server has stored or refused them. */
  async send() {
    if (this.#isSending) return;
    this.#isSending = true;
    while (Object.keys(this.unsent).length > 0) {
      // An answer that waits for the server's disk must not hold up the next one.
      const answers = Object.entries(this.unsent);
      const [question, values] = answers.find(([, given]) => !this.#arrived.has(given)) ?? answers[0];
      const { error, status } = await this.#post("act", { request: { action: "answer", question, values } });
      if (status === NotStored) {
        this.#arrived.add(values);
        this.onSent(error);
      }
      if (error === NoConnection || status === TooManyRequests || status === NotStored) {
        await new Promise((resolve) => setTimeout(resolve, RetryMs));
        continue;
      }
      if (this.unsent[question] === values) delete this.unsent[question];
      this.#keep();
      this.onSent(error);
    }
    this.#isSending = false;
  }

  async #post(path, body, timeoutMs = TimeoutMs) {
    try {
      const response = await fetch(`/join/api/${path}`, {
        method: "POST", headers: { "Content-Type": "application/json" }, signal: AbortSignal.timeout(timeoutMs),
        body: JSON.stringify({ code: this.code, token: this.token, ...body }),
      });
      const reply = await response.json();
      // A proxy or the login page of a Wi-Fi may reply in place of the server.
      return "error" in reply || "text" in reply ? { ...reply, status: response.status } : { error: NoConnection };
    } catch {
      return { error: NoConnection };
    }
  }

  #keep() {
    const { code, token, isJoined, unsent } = this;
    try {
      if (isJoined) localStorage.setItem(StorageKey, JSON.stringify({ code, token, isJoined, unsent }));
      else localStorage.removeItem(StorageKey);
    } catch {
      // See the constructor.
    }
  }
}
