// Reads what a visitor sees and can use. RandomWalk adds this script to every page before the page's own scripts.
{
  const controls = "button, a[href], input, select, textarea, summary, [role=menuitem], [role=tab], .mud-menu-item, "
    + "[role=option], .stage, .diagram-canvas, .diagram-node, [data-testid=space-time-canvas], [role=slider], "
    + "[role=grid]";
  const areas = ".stage, .diagram-canvas, .diagram-node, canvas, [role=slider], [role=grid], [type=range]";
  const walkedPages = /^\/(lab|(learn|story)(\/[^/]+(\/\d+)?)?|design|compare|present)?$/;
  const all = (selector, root = document) => [...root.querySelectorAll(selector)];
  const byId = (id) => document.querySelector(`[data-testid=${id}]`);
  const isShown = (element) => element.checkVisibility({ visibilityProperty: true });

  const labelOf = (element) => (element.closest(".mud-menu")?.dataset.testid || element.dataset.testid
    || element.matches("[role=tab]") && element.querySelector("[data-testid]")?.dataset.testid
    || element.ariaLabel || element.labels?.[0]?.firstChild?.data?.trim()
    || element.textContent || element.title || element.localName).trim().replace(/\s+/g, " ").slice(0, 40);

  const leavesWalk = (element) => element.matches("a[href]") && (element.matches("[target], [download]")
    || element.origin !== location.origin || !walkedPages.test(element.pathname));

  const kindOf = (element) => element.matches("[data-node]") ? "Node" : element.matches(areas) ? "Area"
    : element.matches("a[href]") ? "Link" : element.matches("select") ? "Select"
    : element.matches("[role=combobox]") ? "Button"
    : element.matches("textarea, input:not([type=checkbox], [type=radio], [type=button])") ? "Field" : "Button";

  /** Returns the usable controls by name. An open menu or dialog covers the rest of the page. */
  function usable() {
    const top = all(".mud-dialog, .mud-popover-open:has(.mud-list)").filter(isShown).at(-1) ?? document;
    const named = new Map();
    for (const element of all(controls, top)) {
      if (!isShown(element) || element.matches(":disabled, [readonly]:not([role=combobox]), [type=file]")
        || element.matches("[data-testid=story-real]") // Processes take too long to start.
        || element.matches("[data-testid=class-start]") // A class is stored, and can open a port.
        || leavesWalk(element)
        || element.closest("[inert], .mud-disabled, [aria-disabled=true], .mud-snackbar, .mud-drawer--closed")) {
        continue;
      }
      let name = labelOf(element);
      for (let count = 2; named.has(name); count++) name = `${labelOf(element)} #${count}`;
      named.set(name, element);
    }
    return named;
  }

  function readClock() {
    const shared = byId("shared-timeline");
    if (shared) {
      const isReady = shared.dataset.ready === "true";
      return { ms: Number(shared.dataset.t), says: isReady ? saysOf(byId("duo-play")) : "busy" };
    }
    const run = document.querySelector("[data-t][data-status]");
    if (!run) return null;
    const play = byId("play");
    const says = run.dataset.status === "moving" ? "busy" : play ? saysOf(play)
      : run.dataset.status === "paused" ? "paused" : "playing";
    return { ms: Number(run.dataset.t), says };
  }

  const saysOf = (button) => button.ariaPressed === "true" ? "playing" : "paused";

  /** Returns a field whose value is not that of the run, or null. */
  function findWrongField() {
    const lab = byId("lab");
    const seed = byId("seed");
    const loss = byId("live-loss");
    const inLink = new URLSearchParams(location.search).get("seed");
    const pairs = [
      ["the seed field", seed?.ariaInvalid === "false" ? seed.value.replace(/^0+\B/, "") : null, lab?.dataset.seed],
      ["the seed of the address", location.pathname === "/lab" ? inLink : null, lab?.dataset.seed],
      ["the loss slider", loss?.value, loss?.ariaValueText?.split(" ")[0]],
      ["the list of comparisons", byId("compare-pair")?.dataset.value, byId("compare")?.dataset.pair],
    ];
    const wrong = pairs.find(([, shown, running]) => shown != null && running != null && shown !== running);
    return wrong ? `${wrong[0]} shows ${wrong[1]}, but the run has ${wrong[2]}` : null;
  }

  function readSettings() {
    const fields = all("[data-testid=parameters] input");
    const number = (text) => Number(text.replaceAll(",", ""));
    return Object.fromEntries(fields.map((field) =>
      [labelOf(field), Number.isNaN(number(field.value)) ? field.value : String(number(field.value))]));
  }

  // The error boundary has the same title as the bar that Blazor shows when the circuit has ended.
  function hasCrashed() {
    const bar = document.getElementById("blazor-error-ui");
    const title = document.querySelector(".notice-page h1")?.textContent;
    return bar !== null && (isShown(bar) || (title !== undefined && bar.textContent.includes(title)));
  }

  function takeRefusals() {
    const messages = all(".mud-snackbar:is([class*=warning], [class*=error]):not([data-read])");
    for (const message of messages) message.dataset.read = "";
    return messages.map((message) => message.textContent.trim());
  }

  // The window sees every click. The document sees only those that the page's own script lets count.
  let lostClick = null;
  let doubledClick = null;
  const isInteractive = () => document.querySelector("main[data-interactive]") !== null;
  addEventListener("click", ({ target }) => {
    const button = target.closest("button");
    if (button && !isInteractive()) lostClick = labelOf(button);
  }, true);
  document.addEventListener("click", ({ target, detail }) => {
    if (isInteractive()) lostClick = null;
    if (detail === 2 && !target.closest("[data-repeats]")) doubledClick = labelOf(target.closest(controls) ?? target);
  }, true);

  window.pageReader = {
    read: () => JSON.stringify({
      path: location.pathname,
      isReady: document.querySelector("main[data-interactive], [data-ready]") !== null
        && !all("main .waiting, main > .empty, .design > .empty, .compare > .empty").some(isShown),
      hasCrashed: hasCrashed(),
      clock: readClock(),
      traceHash: byId("lab")?.dataset.traceHash ?? null,
      wrongField: findWrongField(),
      hasDraft: byId("parameter-apply") !== null,
      settings: readSettings(),
      refusals: takeRefusals(),
      lostClick,
      doubledClick,
      controls: [...usable()].map(([name, element]) => ({ name, kind: kindOf(element) })),
    }),

    /** Scrolls to a control and returns a point in it; null if it has gone or is covered there. */
    pointOf(name, across, down) {
      const element = usable().get(name);
      element?.scrollIntoView({ block: "nearest", inline: "nearest", behavior: "instant" });
      const box = element?.getBoundingClientRect();
      const point = box && [box.left + across * box.width, box.top + down * box.height];
      return point && element.contains(document.elementFromPoint(...point)) ? point : null;
    },

    /** Returns the name of one of the buttons; null if there is none. */
    buttonAt(share) {
      const names = [...usable()].filter(([, element]) => element.matches("button")).map(([name]) => name);
      return names[Math.floor(share * names.length)] ?? null;
    },

    focus(name) {
      const element = usable().get(name);
      element?.focus();
      element?.select?.();
      return element !== undefined;
    },

    /** Chooses an option like the browser's own list, which is not a part of the page. */
    choose(name, share) {
      const list = usable().get(name);
      if (!list?.options?.length) return false;
      list.selectedIndex = Math.floor(share * list.options.length);
      for (const type of ["input", "change"]) list.dispatchEvent(new Event(type, { bubbles: true }));
      return true;
    },
  };
}
