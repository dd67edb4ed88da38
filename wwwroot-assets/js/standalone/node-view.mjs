// What a student's node knows, and what the student may do with it.
import { button, el, update } from "./dom.mjs";

const Labels = { crash: "Crash", pause: "Pause", resume: "Resume", restart: "Restart" };

const States = {
  p: "Your node is paused. It hears nothing and answers nothing. The others cannot tell that from a crash.",
  d: "Your node has crashed. It knows nothing, and nobody was told.",
};

/** The letters of beliefs, with their words and classes. What is wrong comes first. */
const Beliefs = [["s", "suspects", "suspect"], ["d", "believes dead", "dead"], ["l", "knows to have left", "left"],
  ["-", "has forgotten, or never heard of", "unknown"], ["a", "believes alive", "alive"]];

/** Returns the controls for some actions on a node. @param {(request: object) => void} act */
export function nodeActions(actions, act) {
  const value = el("input", {
    inputmode: "numeric", pattern: "-?[0-9]{1,9}", required: true, title: "A whole number of at most 9 digits",
    "aria-label": "New value", placeholder: "Value", autocomplete: "off",
  });
  const submit = (event) => {
    event.preventDefault();
    act({ action: "set", number: Number(value.value) });
    value.value = "";
  };
  return actions.map((action) => (action === "set"
    ? el("form.inline-row", { submit }, value, el("button.main", {}, "Set"))
    : button(Labels[action], () => act({ action }))));
}

export class NodeView {
  #act;
  #held = null;
  #change = "";
  #value = el("div.stack", { role: "status" });
  #actions = el("div.row");
  #members = el("div.stack");
  element = el("div.node", { hidden: true, "data-testid": "node" }, this.#value, this.#actions, this.#members);

  constructor(act) {
    this.#act = act;
  }

  /** @param {object | undefined} node @param {string[]} names */
  show(node, names) {
    this.element.hidden = !node;
    if (!node) return;
    const { index, state, value, generation, from, beliefs, actions, note } = node;
    const nameOf = (other) => names[other] || `n${other}`;
    const held = this.#held;
    const isNew = held !== null && (held.value !== value || held.generation !== generation) && generation > 0;
    const reason = generation > held?.generation ? "its generation is higher"
      : "both have the same generation, and the writer with the higher number wins";
    if (isNew) this.#change = generation < held.generation || !held.value ? ""
      : `It replaced ${held.value}: ${reason}.`;
    if (generation === 0) this.#change = "";
    this.#held = { value, generation };
    if (isNew) navigator.vibrate?.(navigator.userActivation?.hasBeenActive ? 150 : []);
    const source = from === undefined || from === index ? "" : ` · from ${nameOf(from)}`;
    update(this.#value, [index, state, value, generation, source, note], () => [
      el(`p.disc.${generation > 0 ? "written" : ""}.${isNew ? "arrived" : ""}`,
        { "data-state": state, "data-testid": "value", style: `--digits: ${Math.max(3, value.length)}` }, value || "×"),
      el("p.muted", {}, `You are n${index}`, state !== "d" && ` · generation ${generation}${source}`),
      el("p.note", {}, this.#change),
      [States[state], note].map((text) => text && el("p.callout.warning", {}, text)),
    ]);
    update(this.#actions, actions, () => nodeActions(actions, this.#act));
    update(this.#members, [beliefs, names], () => [
      /[sd]/.test(beliefs) && el("p.muted", {}, "Crashed, or only slow? Your node cannot tell."),
      Beliefs.map(([letter, words, style]) => {
        const members = [...beliefs].flatMap((belief, other) => (belief === letter && other !== index ? [other] : []));
        return members.length > 0 && el("section", { "data-testid": style },
          el(`h2.word-${style}`, {}, `It ${words} (${members.length})`),
          el("ul.row", {}, members.map((other) =>
            el("li.member", {}, el(`span.swatch.${style}`), el("bdi", {}, nameOf(other))))));
      }),
    ]);
  }
}
