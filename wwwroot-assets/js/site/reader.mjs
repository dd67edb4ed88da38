// The pages of the static site that have no run: the list of lessons with the reader's progress, and the documents.
import { el } from "../standalone/dom.mjs";
import { assets, root } from "./addresses.mjs";
import { keepOffline } from "./offline.mjs";
import { forgetAll, stepsOf } from "./progress.mjs";

const MaxResults = 12;
const ExcerptLength = 150;

function showProgress() {
  let hasProgress = false;
  for (const card of /** @type {NodeListOf<HTMLAnchorElement>} */ (document.querySelectorAll("a[data-slug]"))) {
    const count = Number(card.dataset.steps);
    const done = stepsOf(card.dataset.slug).filter((step) => step < count);
    const open = Array.from({ length: count }, (_, step) => step).find((step) => !done.includes(step));
    card.href = card.href.replace(/\d+\/$/, `${(open ?? 0) + 1}/`);
    card.toggleAttribute("data-done", open === undefined);
    card.querySelector("[data-count]").textContent = done.length > 0 ? ` · ${done.length} done` : "";
    hasProgress ||= done.length > 0;
  }
  document.querySelector("#forget")?.toggleAttribute("hidden", !hasProgress);
}

/** @returns {Promise<(query: string) => { section: any, terms: string[] }[]>} */
async function loadSearch() {
  const library = new URL("minisearch.js", assets).href;
  const [{ MiniSearch }, response] = /** @type {[typeof import("../vendor/minisearch.mjs"), Response]} */ (
    await Promise.all([import(library), fetch(new URL("search.json", assets))]));
  const sections = await response.json();
  const index = new MiniSearch({
    fields: ["title", "text"],
    searchOptions: { boost: { title: 4 }, prefix: (_, place, terms) => place === terms.length - 1 },
  });
  index.addAll(sections.map((section, id) => ({ ...section, id })));
  return (query) => index.search(query).slice(0, MaxResults).map(({ id, terms }) => ({ section: sections[id], terms }));
}

function resultOf({ section: { address, page, title, text }, terms }) {
  const start = Math.max(0, text.toLowerCase().indexOf(terms[0]) - ExcerptLength / 3);
  const excerpt = text.slice(start, start + ExcerptLength);
  return el("li", {}, el("a", { href: new URL(address, root).href }, title), el("span.note", {}, ` ${page}`),
    el("p.note", {}, start > 0 && "…", excerpt, start + ExcerptLength < text.length && "…"));
}

/** @param {HTMLInputElement} field */
function attachSearch(field) {
  const results = document.querySelector("#results");
  const status = document.querySelector("#found");
  let loading = null;
  const search = async () => {
    loading ??= loadSearch();
    try {
      const found = (await loading)(field.value);
      results.replaceChildren(...found.map(resultOf));
      status.textContent = found.length === 0 && field.value.trim() ? "Nothing found. Try fewer or other words." : "";
    } catch {
      loading = null;
      status.textContent = "The search could not be loaded. Check the network, and type again.";
    }
  };
  field.addEventListener("input", search);
  addEventListener("pageshow", () => field.value && search()); // After "Back", the browser restores the words.
  results.addEventListener("click", ({ target }) => target instanceof HTMLAnchorElement && results.replaceChildren());
}

showProgress();
addEventListener("pageshow", showProgress);
document.querySelector("#forget")?.addEventListener("click", () => {
  if (!confirm("Delete your progress in all lessons?")) return;
  forgetAll();
  showProgress();
});
const searchField = /** @type {HTMLInputElement} */ (document.querySelector("#search"));
if (searchField) attachSearch(searchField);
if (matchMedia("(min-width: 900px)").matches) document.querySelector("#contents")?.setAttribute("open", "");
const local = /** @type {HTMLAnchorElement} */ (document.querySelector("#local"));
if (local) local.search = location.search;
keepOffline();
