// The editor of the page /build. Every change is kept in the browser at once; the server reads the code for a run.

import {
  EditorState, EditorView, HighlightStyle, autocompletion, bracketMatching, closeBrackets, closeBracketsKeymap,
  defaultKeymap, drawSelection, highlightActiveLine, history, historyKeymap, indentOnInput, indentWithTab, javascript,
  keymap, lineNumbers, setDiagnostics, syntaxHighlighting, tags,
} from "../vendor/codemirror.mjs";
import { findCode, keep } from "./code-store.mjs";

const tint = (share) => `color-mix(in srgb, var(--accent) ${share}%, transparent)`;

const colors = HighlightStyle.define([
  { tag: [tags.keyword, tags.null, tags.bool], color: "var(--word-second-value)" },
  { tag: [tags.string, tags.regexp], color: "var(--word-alive)" },
  { tag: tags.number, color: "var(--word-suspect)" },
  { tag: [tags.function(tags.variableName), tags.function(tags.propertyName)], color: "var(--word-value)" },
  { tag: tags.comment, color: "var(--text-secondary)", fontStyle: "italic" },
]);

const theme = EditorView.theme({
  "&": { height: "100%", color: "var(--text)", fontSize: "0.8125rem" },
  "&.cm-focused": { outline: "2px solid var(--accent)", outlineOffset: "-2px" },
  ".cm-content:focus-visible": { outline: "none" },
  ".cm-scroller": { fontFamily: "var(--font-mono)", lineHeight: "1.5" },
  ".cm-gutters": { background: "var(--surface)", color: "var(--text-secondary)", border: "none" },
  ".cm-lineNumbers .cm-gutterElement": { padding: "0 8px 0 12px" },
  ".cm-line": { paddingLeft: "calc(6px + 6ch)", textIndent: "-6ch" }, // The rest of a wrapped line is indented.
  ".cm-cursor": { borderLeftColor: "var(--text)" },
  ".cm-activeLine": { background: tint(5) },
  "&.cm-focused > .cm-scroller > .cm-selectionLayer .cm-selectionBackground, .cm-selectionBackground":
    { background: tint(22) },
  ".cm-tooltip": { background: "var(--surface)", border: "1px solid var(--line-strong)" },
  ".cm-lintRange-error": { backgroundColor: "color-mix(in srgb, var(--error) 16%, transparent)" },
});

let current = null;

/** Whether the server knows the present code. */
let isRead = false;

/** Returns the code of the open editor as bytes. */
export function read() {
  isRead = true;
  return new TextEncoder().encode(current?.state.doc.toString() || "\n");
}

/**
 * @param {HTMLElement} parent
 * @param {{prefix: string, name: string, start: Parameters<typeof findCode>[2], label: string}} challenge
 * @param {object} component implements RunPressed(), CodeChanged() and StorageFailed()
 */
export function create(parent, { prefix, name, start, label }, component) {
  const tell = (method) => component.invokeMethodAsync(method).catch(() => {});
  let isKept = true;
  let isFollowing = false;

  function onUpdate(update) {
    if (!update.docChanged) return;
    if (isRead) tell("CodeChanged");
    isRead = false;
    if (isFollowing) return;
    const wasKept = isKept;
    isKept = keep(`${prefix}-${name}`, update.state.doc.toString());
    if (wasKept && !isKept) tell("StorageFailed");
  }

  const run = { key: "Mod-Enter", run: () => Boolean(tell("RunPressed")) };
  const view = new EditorView({
    parent,
    state: EditorState.create({
      doc: findCode(prefix, name, start),
      extensions: [
        lineNumbers(), history(), drawSelection(), highlightActiveLine(), indentOnInput(), bracketMatching(),
        closeBrackets(), autocompletion({ activateOnTyping: false }), javascript(), syntaxHighlighting(colors), theme,
        keymap.of([run, ...closeBracketsKeymap, ...defaultKeymap, ...historyKeymap, indentWithTab]),
        EditorView.contentAttributes.of({ "aria-label": label, tabindex: "0" }),
        EditorView.lineWrapping, EditorView.updateListener.of(onUpdate),
      ],
    }),
  });
  current = view;

  // Otherwise a second tab with older code would replace the newer one at its next key.
  /** @param {StorageEvent} event */
  function followOtherTab({ key, newValue }) {
    if (key !== `${prefix}-${name}` || newValue === null || newValue === view.state.doc.toString()) return;
    isFollowing = true;
    view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert: newValue } });
    isFollowing = false;
  }
  addEventListener("storage", followOtherTab);

  const lineAt = (number) => view.state.doc.line(Math.min(number, view.state.doc.lines));

  return {
    /** Replaces the code. Undo brings the old one back. */
    replace(code) {
      view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert: code }, selection: { anchor: 0 } });
      view.dispatch({ effects: EditorView.scrollIntoView(0) });
      view.focus();
    },

    /** Marks a line with an error and shows it; without a line, removes the mark. */
    mark(number, message) {
      const line = number ? lineAt(number) : null;
      const marks = line ? [{ from: line.from + Math.max(0, line.text.search(/\S/)), to: line.to }] : [];
      view.dispatch(setDiagnostics(view.state, marks.map((range) => ({ ...range, severity: "error", message }))));
      if (line) view.dispatch({ effects: EditorView.scrollIntoView(line.from, { y: "center" }) });
    },

    goTo(number) {
      view.dispatch({ selection: { anchor: lineAt(number).from }, scrollIntoView: true });
      view.focus();
    },

    dispose() {
      if (current === view) current = null;
      removeEventListener("storage", followOtherTab);
      view.destroy();
    },
  };
}

/** Scrolls to the lab that follows the verdict. */
export function revealLab(outcome) {
  outcome?.parentElement?.querySelector(".lab")?.scrollIntoView({ block: "start" });
}

/** Scrolls an element into view. */
export function reveal(element) {
  element?.scrollIntoView({ block: "nearest" });
}
