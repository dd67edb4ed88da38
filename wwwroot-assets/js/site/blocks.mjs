// Draws each kind of block of PageBlock.cs. Texts only ever become text nodes.
import { copy } from "../lab/files.mjs";
import { AnswerForm } from "../standalone/answer-form.mjs";
import { el, setAttributes, update, withUnits } from "../standalone/dom.mjs";
import { toUrl } from "./addresses.mjs";
import { BlockList } from "./block-list.mjs";
import { beliefsBlock, curveBlock, pauseBlock } from "./chart-blocks.mjs";
import { stepsOf } from "./progress.mjs";
import { legendBlock, placesBlock, StageBlock } from "./stage-block.mjs";
import { timeBlock } from "./time-block.mjs";

/** The answers to these come with a progress of their own, or take long by design. */
const OwnProgress = ["why", "askOther", "searchMore", "step"];

/** @type {import("./block-list.mjs").BlockKinds} */
export const Blocks = {
  group, text, button, link, choice, copy: copyBlock, paste, table, meter, rule, question,
  stage: (block, host) => new StageBlock(block, host),
  places: placesBlock, legend: legendBlock, time: timeBlock, curve: curveBlock, beliefs: beliefsBlock,
  pause: pauseBlock,
};

function group({ summary }, host) {
  const content = el("div");
  const list = new BlockList(content, Blocks, host);
  if (summary) content.className = "stack";
  const element = summary ? el("details", {}, el("summary", {}, summary), content) : content;
  return {
    element,
    show({ label, blocks }) {
      setAttributes(content, { role: label && "group", "aria-label": label });
      list.show(blocks);
    },
    dispose: () => list.dispose(),
  };
}

// A term opens in another tab, so that the lesson stays.
const pieceOf = ({ text: words, style, address }) => (address
  ? el("a.term", { href: toUrl(address), target: "_blank" }, words) : el("span", { class: style }, withUnits(words)));

function text({ level }) {
  const element = el(level > 0 ? `h${level}` : "p");
  return {
    element,
    show({ pieces, isStatus, takesFocus }) {
      setAttributes(element, { role: isStatus && "status", tabindex: takesFocus && -1, "data-focus": takesFocus });
      update(element, pieces, () => pieces.filter((piece) => piece.text).map(pieceOf));
    },
  };
}

function button(first, host) {
  let block = first;
  const element = el("button", {
    type: "button",
    async click() {
      const work = host.act(block.request);
      if (!document.body.dataset.engine) element.setAttribute("aria-busy", "true");
      else if (!OwnProgress.includes(block.request.action)) host.whileBusy(work);
      await work;
      element.removeAttribute("aria-busy");
    },
  });
  return {
    element,
    style: "button",
    show(next) {
      block = next;
      setAttributes(element, {
        disabled: block.isDisabled, "aria-label": block.description, "data-repeats": block.repeats,
        "aria-pressed": block.isPressed === undefined ? undefined : `${block.isPressed}`,
      });
      update(element, block.label, () => block.label);
    },
  };
}

function link(first, host) {
  let block = first;
  const element = el("a", {
    async click(/** @type {MouseEvent} */ event) {
      if (!block.staysInPage || event.ctrlKey || event.metaKey || event.shiftKey) return;
      event.preventDefault();
      await host.whenAnswered(); // The address can contain what the reader has just chosen.
      host.go(block.address);
    },
  });
  return {
    element,
    show(next) {
      block = next;
      const { label, description, step } = block;
      const isDone = Boolean(step) && stepsOf(step.slug).includes(step.index);
      setAttributes(element, {
        href: toUrl(block.address), target: block.opensTab && "_blank", title: description, "data-done": isDone,
        "aria-label": description && `${description}${isDone ? ", answered" : ""}`,
        "aria-current": block.isCurrent && "step",
      });
      update(element, label, () => label);
    },
  };
}

function choice(first, host) {
  let block = first;
  const list = el("select", {
    change() {
      const { request, address } = block.options[list.selectedIndex];
      if (address) host.go(address);
      else if (request) host.act(request);
    },
  });
  return {
    element: el("label", {}, el("span.muted", {}, block.label), list),
    style: "choice",
    show(next) {
      block = next;
      const labels = block.options.map((option) => option.label);
      update(list, labels, () => labels.map((label) => el("option", {}, label)));
      list.selectedIndex = block.chosen;
    },
  };
}

/** Returns the HTML of a frame. */
function frameOf(address, title) {
  const frame = el("iframe", { title, width: 800, height: 560, loading: "lazy", style: "border: 0; max-width: 100%" });
  return frame.outerHTML.replace("<iframe", `<iframe src="${address.replaceAll("&", "&amp;")}"`);
}

function copyBlock({ label }) {
  const field = el("input", { readonly: true, focus: () => field.select() });
  const status = el("p.note", { role: "status" });
  async function click() {
    status.textContent = await copy(field.value) ? "Copied." : "The browser did not allow copying. Select the text.";
  }
  return {
    element: el("div", {},
      el("div.field-row", {}, el("label", {}, el("span.note", {}, label), field),
        el("button", { type: "button", click, "aria-label": `Copy: ${label}` }, "Copy")),
      status),
    show({ address, frameTitle }) {
      field.value = frameTitle ? frameOf(toUrl(address), frameTitle) : toUrl(address);
      status.textContent = "";
    },
  };
}

function paste({ label, path }, host) {
  const field = el("input", {
    type: "url", required: true, pattern: ".*/(lab|embed)/?\\?.+", title: "A link to a lab, with its part after \"?\"",
  });
  function submit(event) {
    event.preventDefault();
    host.go(path + new URL(field.value).search);
  }
  return {
    element: el("form", { submit }, el("label", {}, el("span.note", {}, label), field), el("button", {}, "Open")),
    style: "field-row",
    show() {},
  };
}

function table() {
  const element = el("table");
  return {
    element,
    show: ({ rows: [names, ...rows] }) => element.replaceChildren(
      el("thead", {}, el("tr", {}, names.map((name) => el("th", { scope: "col" }, name)))),
      el("tbody", {}, rows.map(([name, ...cells]) =>
        el("tr", {}, el("th", { scope: "row" }, name), cells.map((cell) => el("td", {}, cell)))))),
  };
}

function meter() {
  const element = el("div", { "aria-hidden": "true" });
  return { element, style: "meter", show: ({ share }) => element.style.setProperty("--share", share) };
}

function rule() {
  const element = el("div");
  return {
    element,
    style: "rule-box",
    show: ({ lines, running, color }) => element.replaceChildren(el(`code.${color}`, {}, lines.map((line, index) =>
      (running.includes(index) ? el("mark", {}, el("span", {}, line)) : el("span.muted", {}, line))))),
  };
}

function question(_, host) {
  const form = new AnswerForm(
    (key, values) => host.whileBusy(host.act({ action: "answer", text: key, values })), "Check");
  let shown;
  return {
    element: form.element,
    style: "answer",
    show({ question: asked, selected }) {
      form.show(asked);
      if (shown?.key === asked.key && shown.selected !== selected) form.select(selected ?? null);
      shown = { key: asked.key, selected };
    },
  };
}
