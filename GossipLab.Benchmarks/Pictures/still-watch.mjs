// Returns the longest time in which nothing changes on the stage, in its caption or in the counters, until the step
// has its result. The clock and the slider do not count as changes.
async ([pageEnd, readingMs]) => {
  const lab = document.querySelector("[data-testid=lab]");
  const copy = new OffscreenCanvas(1, 1).getContext("2d", { willReadFrequently: true });

  function readPixels() {
    const layers = [...lab.querySelectorAll("[data-testid=stage] canvas")].filter((layer) => layer.width > 0);
    Object.assign(copy.canvas, { width: layers[0]?.width ?? 1, height: layers[0]?.height ?? 1 });
    for (const layer of layers) copy.drawImage(layer, 0, 0);
    return new Uint32Array(copy.getImageData(0, 0, copy.canvas.width, copy.canvas.height).data.buffer);
  }

  // A few pixels are not a change that a learner would see.
  const MinPixels = 12;
  function isVisibleChange(before, now) {
    let changed = 0;
    for (let index = 0; index < now.length && changed < MinPixels; index++) changed += before[index] !== now[index];
    return changed === MinPixels;
  }

  const textOf = (id) => lab.querySelector(`[data-testid=${id}]`)?.innerText.replace(/\s+/g, " ") ?? "";
  const read = () => ({
    wallMs: performance.now(), runMs: Number(lab.dataset.t), pixels: readPixels(),
    caption: lab.querySelector(".caption .sentence")?.innerText ?? "", counters: textOf("lesson-counters"),
  });

  const first = read();
  const longest = { runSeconds: 0, stillSeconds: 0, idleSeconds: 0, idleAtMs: 0, caption: "" };
  let since = first;
  let readAtMs = first.wallMs + readingMs;
  while (!document.querySelector(pageEnd)) {
    await new Promise(requestAnimationFrame);
    const now = read();
    if (now.caption !== since.caption) readAtMs = now.wallMs + readingMs;
    if (now.caption !== since.caption || now.counters !== since.counters || isVisibleChange(since.pixels, now.pixels)) {
      since = now;
    }
    const idleSeconds = (now.wallMs - Math.max(since.wallMs, readAtMs)) / 1000;
    if (idleSeconds > longest.idleSeconds) {
      Object.assign(longest, { idleSeconds, idleAtMs: now.runMs, caption: now.caption });
    }
    longest.stillSeconds = Math.max(longest.stillSeconds, (now.wallMs - since.wallMs) / 1000);
    longest.runSeconds = (now.wallMs - first.wallMs) / 1000;
  }
  return JSON.stringify(longest);
}
