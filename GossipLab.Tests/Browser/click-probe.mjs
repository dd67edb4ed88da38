// For ClickTests. Holds the page before it becomes interactive, and counts the clicks that reach the interactive page.
// Those clicks have no effect, so that one visit can try all controls.
{
  const controls = "button, a[href], input, select, textarea, summary, [role=button], [role=tab], [role=slider]";
  const { promise: released, resolve: release } = Promise.withResolvers();
  const fetchNow = window.fetch;
  window.fetch = async (address, options) => {
    if (String(address).includes("_blazor/negotiate")) await released;
    return fetchNow(address, options);
  };

  function nameOf(control) {
    const label = control.dataset.testid ?? control.ariaLabel ?? control.textContent.trim().slice(0, 40);
    return `${control.localName} ${label}${control.closest("[data-repeats]") ? " (repeats)" : ""}`;
  }

  const arrived = [];
  const isLive = () => document.querySelector("main:is([data-interactive], [data-static])") !== null;
  for (const type of ["pointerdown", "mousedown", "click"]) {
    document.addEventListener(type, (event) => {
      if (!isLive()) return;
      event.stopPropagation();
      event.preventDefault();
      const control = event.target.closest(controls);
      if (type === "click" && control) arrived.push(nameOf(control));
    }, true);
  }

  function looksDisabled(control) {
    let opacity = 1;
    for (let element = control; element; element = element.parentElement) opacity *= getComputedStyle(element).opacity;
    return opacity < 0.7 || control.matches(":disabled, [aria-disabled=true]");
  }

  let listed = [];
  window.clickProbe = {
    release,

    /** Lists the controls that look usable. Of those whose names differ only in digits, the first one is enough. */
    list(selector) {
      const usable = [...document.querySelectorAll(controls)].filter((control) => control.matches(selector)
        && control.checkVisibility({ visibilityProperty: true }) && !looksDisabled(control));
      const kinds = Map.groupBy(usable, (control) => nameOf(control).replace(/\d/g, ""));
      listed = [...kinds.values()].map(([first]) => first);
      return listed.map(nameOf);
    },

    /** Scrolls to a listed control and returns its middle; null if something covers it. */
    pointOf(index) {
      const control = listed[index];
      control.scrollIntoView({ block: "center", inline: "center", behavior: "instant" });
      const { left, top, width, height } = control.getBoundingClientRect();
      const point = [left + width / 2, top + height / 2];
      return control.contains(document.elementFromPoint(...point)) ? point : null;
    },

    take: () => arrived.splice(0),
  };
}
