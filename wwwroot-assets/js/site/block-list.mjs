// Keeps the children of an element in step with a list of blocks. An element stays as long as its block does, so that
// the focus, a press and a half-filled form outlast the next page.
import { setAttributes } from "../standalone/dom.mjs";

/**
 * @typedef {object} BlockView
 * @property {Element} element
 * @property {(block: any) => void} show  called when the element is in the document, and after each change
 * @property {string} [style]             the classes that it always has
 * @property {() => void} [dispose]
 *
 * @typedef {Record<string, (block: any, host: import("./screen.mjs").BlockHost) => BlockView>} BlockKinds
 */

/** Blocks without an id are told apart by their order among the like. */
function keysOf(blocks) {
  const counts = new Map();
  return blocks.map(({ kind, id, level, summary }) => {
    const like = `${kind} ${id} ${level} ${kind === "group" && summary}`;
    counts.set(like, (counts.get(like) ?? 0) + 1);
    return `${like} ${counts.get(like)}`;
  });
}

export class BlockList {
  #kinds;
  #host;
  /** @type {Map<string, { view: BlockView, shown: string }>} */
  #children = new Map();

  /** @param {Element} element @param {BlockKinds} kinds @param {import("./screen.mjs").BlockHost} host */
  constructor(element, kinds, host) {
    this.element = element;
    this.#kinds = kinds;
    this.#host = host;
  }

  show(blocks) {
    const keys = keysOf(blocks);
    for (const [key, { view }] of this.#children) {
      if (keys.includes(key)) continue;
      view.dispose?.();
      view.element.remove();
      this.#children.delete(key);
    }
    for (const [index, block] of blocks.entries()) this.#place(keys[index], block, index);
  }

  dispose() {
    this.show([]);
  }

  #place(key, block, index) {
    const child = this.#children.get(key) ?? { view: this.#kinds[block.kind](block, this.#host), shown: "" };
    this.#children.set(key, child);
    const { element, style } = child.view;
    if (this.element.children[index] !== element) this.element.insertBefore(element, this.element.children[index]);
    const json = JSON.stringify(block);
    if (json === child.shown) return;
    child.shown = json;
    const classes = [style, block.style].filter(Boolean).join(" ");
    setAttributes(element, { class: classes || undefined, "data-testid": block.id });
    child.view.show(block);
  }
}
