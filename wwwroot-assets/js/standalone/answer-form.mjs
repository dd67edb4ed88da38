// The form in which a student answers a question. There is one field for each kind of answer.
import { attach } from "../lab/curve-drawing.mjs";
import { curvePlot, pointsOf } from "./answer-chart.mjs";
import { button, el, update } from "./dom.mjs";

/**
 * @typedef {object} Field
 * @property {Element} element
 * @property {() => number[] | null} read  null if there is no valid answer
 * @property {string} missing              what to do then
 * @property {(index: number) => void} [select] takes a node that was selected on the stage
 */
const Fields = { number: numberField, choice: choiceField, node: nodeField, order: orderField, curve: curveField };

export class AnswerForm {
  #send;
  #label;
  /** @type {Field | null} */
  #field = null;
  #form = el("div");
  #status = el("p.sent", { role: "status", "data-testid": "sent" });
  element = el("div.answer", { hidden: true }, this.#form, this.#status);

  /** @param {(question: string, values: number[]) => void} send @param {string} label of the button that sends */
  constructor(send, label = "Send answer") {
    this.#send = send;
    this.#label = label;
  }

  /**
   * @param {object} [question] the open question
   * @param {number[]} [unsent] an answer that the server has not confirmed
   * @param {{ values: number[], text: string }} [saved] the answer that the server has
   */
  show(question, unsent, saved) {
    this.element.hidden = !question;
    update(this.#form, question, () => question && this.#build(question, unsent ?? saved?.values ?? []));
    let text = "";
    if (unsent) {
      this.#status.dataset.state = "unsent";
      text = "Not saved yet. Your answer is kept here and sent until it is.";
    } else if (saved) {
      this.#status.dataset.state = "saved";
      text = `✓ Saved: ${saved.text}. You can still change it.`;
    } else {
      this.#status.dataset.state = "none";
    }
    if (this.#status.textContent === text) return;
    this.#status.textContent = text;
    if (text) this.#status.scrollIntoView({ block: "nearest" });
  }

  select(index) {
    if (index !== null) this.#field?.select?.(index);
  }

  #build(question, given) {
    const field = Fields[question.kind](question, given);
    this.#field = field;
    const alert = el("p", { role: "alert" });
    // The next question of an exercise can give this one away, so its answer is final, and is confirmed first.
    let checked = null;
    const send = (values) => {
      const isOpen = question.isFinal && checked !== `${values}`;
      checked = `${values}`;
      if (!values) {
        alert.textContent = `${field.missing}, or choose "I don't know".`;
      } else if (question.kind === "number" && values.some((value) => value < question.min || value > question.max)) {
        const [min, max] = [question.min, question.max].map((limit) => limit.toLocaleString("en-US"));
        alert.textContent = `The answer must be a number from ${min} to ${max}.`;
      } else if (isOpen) {
        const answer = describe(question, values);
        alert.textContent = `Not sent yet. ${answer} cannot be changed later. Press again to confirm.`;
      } else {
        alert.textContent = "";
        this.#send(question.key, values);
      }
      if (alert.textContent) form.scrollIntoView({ block: "end" });
    };
    const submit = (event) => {
      event.preventDefault();
      send(field.read());
    };
    const form = el("form.stack", { submit, "data-question": question.key },
      question.round > 1 && el("p.callout", {}, "Second vote: answer again, the same or differently."),
      el("fieldset", {}, el("legend", {}, question.text), field.element),
      el("div.stack.send", {}, alert,
        el("div.row", {}, el("button.main", {}, this.#label), button("I don't know", () => send([])))));
    return form;
  }
}

function describe({ kind, unit }, values) {
  if (values.length === 0) return `"I don't know"`;
  return kind === "number" ? `Your answer (${`${values[0]} ${unit}`.trim()})` : "Your answer";
}

/** Many keyboards have only a decimal comma. Before three digits it could also separate thousands. */
export function readNumber(text) {
  const plain = text.replace(/\s/g, "");
  return /^-?(\d+[.,]?\d*|[.,]\d+)$/.test(plain) && !/^-?[1-9]\d{0,2},\d{3}$/.test(plain)
    ? Number(plain.replace(",", ".")) : null;
}

function numberField(question, [given]) {
  const input = el("input", { inputmode: "decimal", autocomplete: "off", "aria-label": "Your answer", value: given });
  return {
    element: el("div.inline-row", {}, input, question.unit),
    read: () => (readNumber(input.value) === null ? null : [readNumber(input.value)]),
    missing: "Enter a number such as 8, 2.5 or 1200",
  };
}

function choiceField(question, [given]) {
  const inputs = question.options.map((_, index) =>
    el("input", { type: "radio", name: "option", checked: index === given }));
  return {
    element: el("div.stack", {},
      inputs.map((input, index) => el("label.check.outlined", {}, input, question.options[index]))),
    read: () => (inputs.some((input) => input.checked) ? [inputs.findIndex((input) => input.checked)] : null),
    missing: "Choose an answer",
  };
}

/** Returns a list of nodes without a selection. */
export function nodeList(count, change) {
  return el("select", { "aria-label": "Node", change }, el("option", { value: "" }, "Node…"),
    Array.from({ length: count }, (_, index) => el("option", { value: index }, `n${index}`)));
}

function nodeField(question, [given]) {
  const list = nodeList(question.max);
  list.value = given ?? "";
  return {
    element: el("div.inline-row", {}, list, el("span.note.tap", {}, "or tap a node on the stage")),
    read: () => (list.value === "" ? null : [Number(list.value)]),
    missing: "Choose a node",
    select: (index) => { list.value = index; },
  };
}

function orderField(question, given) {
  const order = given.length > 0 ? [...given] : question.options.map((_, index) => index);
  const list = el("ol.stack");
  const move = (from, by, sign, word) => el("button", {
    type: "button", disabled: order[from + by] === undefined, "aria-label": `${word}: ${question.options[order[from]]}`,
    click() {
      [order[from], order[from + by]] = [order[from + by], order[from]];
      fill();
      const buttons = [...list.children[from + by].querySelectorAll("button")].filter((one) => !one.disabled);
      buttons.at(by < 0 ? 0 : -1).focus();
    },
  }, sign);
  const fill = () => list.replaceChildren(...order.map((option, place) => el("li.inline-row.outlined", {},
    el("span.grow", {}, `${place + 1}. ${question.options[option]}`),
    move(place, -1, "↑", "Move up"), move(place, 1, "↓", "Move down"))));
  fill();
  return { element: list, read: () => [...order], missing: "" };
}

function curveField(question, given) {
  let isDrawn = given.length > 0;
  const line = el("svg:polyline.drawn", { points: pointsOf(question, given) });
  const read = () => (isDrawn ? sliders.map((slider) => Math.min(question.max, slider.valueAsNumber)) : null);
  const input = () => {
    isDrawn = true;
    line.setAttribute("points", pointsOf(question, read()));
  };
  const step = Math.min(1, 10 ** Math.floor(Math.log10(question.max / 10)));
  const sliders = question.options.map((name, index) => el("input", {
    type: "range", min: 0, max: question.max, step, value: given[index] ?? 0, input,
    "aria-label": `${question.axis}: ${name}`,
  }));
  const field = el("div.sliders", {}, sliders);
  attach(field);
  return { element: curvePlot(question, [line], field), read, missing: "Draw your curve with a finger" };
}
