// Builds the elements of the pages without Blazor. Texts only ever become text nodes, so none of them can be markup.

/**
 * The type of the element that a name such as "input.grow" stands for.
 * @template {string} Name
 * @typedef {Name extends `svg:${string}` ? SVGElement
 *   : Name extends `${infer Tag}.${string}` ? ElementOfTag<Tag> : ElementOfTag<Name>} ElementNamed
 */

/**
 * @template {string} Tag
 * @typedef {Tag extends keyof HTMLElementTagNameMap ? HTMLElementTagNameMap[Tag] : HTMLElement} ElementOfTag
 */

/**
 * @template {string} Name
 * @param {Name} name the tag, and classes after dots: "p.note"; "svg:" before it for an element of SVG
 * @param {Record<string, string | number | boolean | EventListener | undefined>} attributes functions are listeners;
 * false and undefined are left out
 * @returns {ElementNamed<Name>}
 */
export function el(name, attributes = {}, ...children) {
  const [tag, ...classes] = name.split(".");
  const element = tag.startsWith("svg:")
    ? document.createElementNS("http://www.w3.org/2000/svg", tag.slice(4)) : document.createElement(tag);
  for (const style of classes.filter(Boolean)) element.classList.add(style);
  for (const [key, value] of Object.entries(attributes)) {
    if (typeof value === "function") element.addEventListener(key, value);
    else if (value !== false && value !== undefined) element.setAttribute(key, value === true ? "" : `${value}`);
  }
  element.append(...present(children));
  return /** @type {ElementNamed<Name>} */ (element);
}

/** @param {string} style classes after dots, such as ".main" */
export const button = (text, click, style = "") => el(`button${style}`, { type: "button", click }, text);

const Measure = /(\b\d[\d.,]* (?:%|(?:[kM]bit\/s|[µm]?s|min|h|(?:[kKMG]i?)?B(?:\/s)?)\b))/;

/** Returns the nodes of a text in which each number stays on the line of its unit, as UnitText.razor does. */
export const withUnits = (text) =>
  text.split(Measure).map((piece, place) => (place % 2 === 1 ? el("span.measure", {}, piece) : piece));

const shownFor = new WeakMap();

/** Fills an element again only if what it shows has changed, so that focus and input outlast other changes. */
export function update(element, source, build) {
  const key = JSON.stringify(source ?? null);
  if (shownFor.get(element) === key) return;
  shownFor.set(element, key);
  const hadFocus = element.contains(document.activeElement);
  element.replaceChildren(...present([build()]));
  if (hadFocus) (element.querySelector("button") ?? element.closest("[tabindex]"))?.focus({ preventScroll: true });
}

/** Sets or removes attributes as {@link el} does. Those that stay the same are not touched. */
export function setAttributes(element, attributes) {
  for (const [key, value] of Object.entries(attributes)) {
    const text = value === true ? "" : `${value}`;
    if (value === false || value === undefined) element.removeAttribute(key);
    else if (element.getAttribute(key) !== text) element.setAttribute(key, text);
  }
}

/** Returns the bytes of a text in Base64. */
export const toBytes = (base64) => Uint8Array.from(atob(base64), (letter) => letter.charCodeAt(0));

/** Formats a number as the server does. */
export const formatNumber = (number) =>
  number.toLocaleString("en-US", { maximumFractionDigits: Math.abs(number) >= 100 ? 0 : 2 });

export const formatTime = (ms) => `${(ms / 1000).toFixed(2)} s`;

const present = (children) => children.flat(Infinity).filter((child) => child || child === 0);
