// Reads the nodes of a stage from the pixels of its canvas. The stage says only where each node is; the colors are
// those of the style sheet. Characters, arrows and the length of rings are taken from the calls that drew them.
// Returns null for a stage that is not in view, or on which the legend has dimmed some nodes.
async ([summaryId, count]) => {
  await new Promise(requestAnimationFrame);
  const frame = document.querySelector(`[data-shown][aria-describedby="${summaryId}"]`);
  const stage = frame?.querySelector("[data-testid=stage]");
  const canvas = stage?.querySelector("[data-layer=nodes]"); // A stage that is closed has none.
  const origin = canvas && stage.getBoundingClientRect();
  const isInView = origin?.width > 0 && origin.height > 0 && origin.top < innerHeight && origin.bottom > 0;
  if (!isInView || frame.querySelector("[data-testid=legend] [aria-pressed=true]")) return "null";

  const scale = canvas.width / stage.clientWidth;
  const copy = new OffscreenCanvas(canvas.width, canvas.height).getContext("2d", { willReadFrequently: true });
  copy.drawImage(canvas, 0, 0);
  const image = copy.getImageData(0, 0, canvas.width, canvas.height);
  const { data } = image;
  const { mode, zoom, isFit, isRow, figure } = stage.report();

  // Returns the paths that are stroked or filled on some layers during a drawing, in pixels of the canvas.
  function recordPaths(layers, draw) {
    const paths = [];
    const calls = ["beginPath", "moveTo", "lineTo", "quadraticCurveTo", "arc", "roundRect", "stroke", "fill"];
    const restores = layers.flatMap((layer) => {
      const ctx = stage.querySelector(`[data-layer=${layer}]`).getContext("2d");
      let steps = [];
      return calls.map((call) => {
        const plain = ctx[call];
        ctx[call] = (...given) => {
          const { a: scaled, e: left, f: top } = ctx.getTransform();
          const line = { alpha: ctx.globalAlpha, isDashed: ctx.getLineDash().length > 0 };
          if (call === "beginPath") steps = [];
          else if (call === "stroke") paths.push({ layer, steps, color: ctx.strokeStyle, ...line });
          else if (call === "fill") paths.push({ layer, steps, color: ctx.fillStyle, isFilled: true });
          else steps.push({ call, x: given[0] * scaled + left, y: given[1] * scaled + top, scaled, given });
          plain.apply(ctx, given);
        };
        return () => { ctx[call] = plain; };
      });
    });
    draw();
    restores.forEach((restore) => restore());
    return paths;
  }

  // The stage draws itself again to report its texts. That must not mend a picture that was out of date.
  let boxes = [];
  const withPaths = mode === "ring" ? ["ground", "nodes", "overlay"] : [];
  const paths = recordPaths(withPaths, () => { boxes = stage.textBoxes(); });
  const isResized = canvas.width !== image.width || canvas.height !== image.height;
  if (isResized) return "null";
  canvas.getContext("2d").putImageData(image, 0, 0);

  const style = getComputedStyle(stage);
  const partsOf = (color) => [...color.matchAll(/[0-9a-f]{2}/gi)].map(([hex]) => parseInt(hex, 16));
  const token = (name) => partsOf(style.getPropertyValue(name));
  const surface = token("--surface");
  const pale = (color, share) => color.map((part, channel) => surface[channel] + (part - surface[channel]) * share);
  const fills = [
    ["plain", token("--surface-sunken")], ["plain", pale(token("--data-none"), 0.7)],
    ["value 1", token("--data-a")], ["value 2", token("--data-b")], ["value 3", token("--data-c")],
    ["older value", pale(token("--data-a"), 0.3)],
    ["older value", pale(token("--data-a"), 0.58)], ["older value", pale(token("--data-a"), 0.86)], // A level
    ...["low", "high"].flatMap((side) =>
      [0.28, 0.55, 1].map((share, step) => [`too ${side} ${step + 1}`, pale(token(`--estimate-${side}`), share)])),
    ...figure === 1 && mode === "ring" ? [["no estimate", surface]] : [],
    ["killed", token("--fault-down")], ["paused", token("--fault-paused")], ["left", token("--data-none")],
    ["the color of a belief", token("--word-dead")], ["the color of a belief", token("--word-suspect")],
    ["the color of a belief", token("--health-dead")], ["the color of a belief", token("--health-suspect")],
  ];

  // The zoom also widens the outline of a tiny disc, which then touches each pixel within it.
  const hollows = [0.04, 0.08, 0.12, 0.16, 0.2, 0.24, 0.28].map((share) => ["plain",
    token("--surface-sunken").map((part, channel) => part + (token("--data-none")[channel] - part) * share)]);
  const badges = [
    ["alive", token("--word-alive")], ["suspect", token("--word-suspect")], ["dead", token("--word-dead")],
  ];
  const grayBadges = [["not a member", token("--health-left")]];
  const dots = [["suspect", token("--health-suspect")], ["gone", token("--health-heard")]];
  const rings = [
    ["alive", token("--health-alive")], ["suspect", token("--health-suspect")], ["dead", token("--health-dead")],
  ];

  function pixelAt(x, y) {
    const at = 4 * (Math.floor(y) * canvas.width + Math.floor(x));
    return pale([data[at], data[at + 1], data[at + 2]], data[at + 3] / 255);
  }

  function pixelsAround({ x, y }, radius, isWanted = () => true) {
    const pixels = [];
    for (let row = Math.floor(y - radius); row <= y + radius; row++) {
      for (let column = Math.floor(x - radius); column <= x + radius; column++) {
        const right = column + 0.5 - x;
        const down = row + 0.5 - y;
        if (Math.hypot(right, down) <= radius && isWanted(right, down)) pixels.push(pixelAt(column, row));
      }
    }
    return pixels;
  }

  const isSame = (pixel, color) => pixel.every((part, channel) => Math.abs(part - color[channel]) <= 4);

  // A thin line covers only a part of its pixels.
  const isMostly = (pixel, color) => [1, 0.97, 0.94, 0.91, 0.88, 0.85, 0.82, 0.79, 0.76, 0.73, 0.7]
    .some((share) => isSame(pixel, pale(color, share)));

  function mostFrequent(pixels, colors, matches, least) {
    const counts = colors.map(([, color]) => pixels.filter((pixel) => matches(pixel, color)).length);
    const most = Math.max(...counts);
    return most >= least ? colors[counts.indexOf(most)][0] : "nothing";
  }

  // The upper right is left out, because a dot may cover it.
  function readFill(place) {
    const ofCell = Math.max(1.5, place.r * 0.6);
    const ofDisc = Math.max(0.8, Math.min(place.r * 0.85, place.r - 1.6 * scale));
    const pixels = pixelsAround(place, mode === "grid" ? ofCell : ofDisc, (right, down) => right < 0 || down > 0);
    const fill = mostFrequent(pixels, fills, isSame, 1);
    return fill === "nothing" && mode === "cloud" ? mostFrequent(pixels, hollows, isSame, 1) : fill;
  }

  // A badge covers the rim. The soft edges of texts, signs and discs can be as gray as a badge, so they are left out.
  function readBadge(place, index) {
    const colored = mostFrequent(pixelsAround(place, place.r), badges, isMostly, 2);
    if (colored !== "nothing") return colored;
    const own = textsIn(place);
    const isText = (x, y) => own.some((text) =>
      Math.abs(x - text.x) < text.width / 2 + 2 && Math.abs(y - text.y) < text.height / 2 + 2);
    const signs = [...faultBadgesOf(place), ...eyeOf(place)];
    const isSign = (x, y) => signs.some((badge) => Math.hypot(x - badge.x, y - badge.y) < badge.r + 2.5 * scale);
    const isBare = (right, down) => Math.hypot(right, down) > 0.68 * place.r
      && !isText(place.x + right, place.y + down) && !isSign(place.x + right, place.y + down);
    const bare = pixelsAround(place, place.r - scale, isBare);
    return mostFrequent([...bare, ...pixelsOfName(place, index)], grayBadges, isMostly, 2);
  }

  // The badges "slow" and "lossy" are at the left rim. Only their outer half tells them from a paused disc.
  function faultBadgesOf({ x, y, r }) {
    const size = Math.max(5.5 * scale, Math.min(10 * scale, 0.31 * r));
    const isFaultColor = (pixel) => isSame(pixel, token("--fault-paused"));
    return [-0.74, 0.74].map((down) => ({ x: x - 0.74 * r, y: y + down * r, r: size }))
      .filter((badge) => pixelsAround(badge, size, (right) => right < -size / 2).some(isFaultColor));
  }

  // The observer has an eye on its upper rim. On a killed disc, the edge of that sign is gray.
  function eyeOf({ x, y, r }) {
    const eye = { x, y: y - r, r: Math.max(5 * scale, 0.24 * r) };
    const inside = pixelsAround(eye, eye.r, (right, down) => down > eye.r / 2);
    return inside.some((pixel) => isSame(pixel, token("--accent"))) ? [eye] : [];
  }

  // A badge can cover the rim just below a text of the disc. The name in it has the color of the badge, too.
  function pixelsOfName(place, index) {
    const beyond = (distance, size) => Math.max(0, Math.abs(distance) - size / 2 - 3 * scale * zoom);
    const name = texts.find(({ text, x, y, width, height }) => /^n\d+$/.test(text) && text !== `n${index}`
      && Math.hypot(beyond(x - place.x, width), beyond(y - place.y, height)) < place.r - 2 * scale * zoom);
    return name ? pixelsAround(name, name.height) : [];
  }

  function readBelief(place, index) {
    const { x, y, r } = place;
    if (mode === "ring") return readBadge(place, index);
    const dot = mode === "grid" ? pixelAt(x + 0.3 * r, y - 0.45 * r) : pixelAt(x + 0.68 * r, y - 0.68 * r);
    return mostFrequent([dot], dots, isMostly, 1);
  }

  function readRing(place) {
    if (mode !== "ring") return "nothing";
    const reach = place.r + Math.max(3.5 * scale, Math.min(7 * scale, place.r * 0.2));
    const pixels = pixelsAround(place, reach, (right, down) => Math.hypot(right, down) > place.r + scale);
    return mostFrequent(pixels, rings, isMostly, place.r / 2);
  }

  const colorOf = ({ color }) => (color.startsWith?.("#") ? partsOf(color) : `${color}`.match(/[\d.]+/g)?.map(Number))
    ?.slice(0, 3) ?? [-9, -9, -9];

  // The arcs in a color around a disc. The pale track of a ring is a whole circle.
  const arcsAround = (place, name) => paths.filter(({ isFilled, steps: [arc, more], ...path }) => !isFilled
    && arc?.call === "arc" && !more && Math.hypot(arc.x - place.x, arc.y - place.y) < 1.5
    && arc.given[2] * arc.scaled > place.r && isSame(colorOf(path), token(name)));

  const readDeadShare = (place) => Math.max(0, ...arcsAround(place, "--health-dead").filter(({ alpha }) => alpha === 1)
    .map(({ steps: [{ given: [, , , start, end] }] }) => (end - start) / (2 * Math.PI)));

  // The colors of the links of partial views: faint ones, also beside a selected node, and the strong ones. In dark
  // mode they have more of their color.
  const isViewLink = (path) => figure >= 2 && path.layer === "ground" && path.steps[1]?.call === "quadraticCurveTo"
    && [["--data-none", [0.275, 0.45, 0.55, 0.9, 1]], ["--text", [0.8, 0.9, 1]]].some(([name, shares]) =>
      shares.some((share) => isSame(colorOf(path), pale(token(name), share))));

  // A link ends at the rim of its disc, and discs have different sizes.
  function readViewLinks(places) {
    const nearest = ({ x, y }) => {
      const distances = places.map((place) => Math.hypot(place.x - x, place.y - y) - place.r);
      return distances.indexOf(Math.min(...distances));
    };
    return paths.flatMap((curve, index) => {
      if (!isViewLink(curve)) return [];
      const head = paths[index + 1];
      const hasHead = head?.isFilled === true && head.steps.length === 3 && head.color === curve.color;
      const { x, y, scaled, given: [viaX, viaY, endX, endY] } = curve.steps[1];
      const end = hasHead ? head.steps[0] : { x: x + (endX - viaX) * scaled, y: y + (endY - viaY) * scaled };
      return [{ from: nearest(curve.steps[0]), to: nearest(end), hasHead, isDashed: curve.isDashed }];
    });
  }

  // An arrow is a curve, followed by a triangle in its color.
  function readArrows(places) {
    const meanings = [
      ["value", ["--data-a", "--data-b", "--data-c"], [0.85, 0.45]],
      ["belief", ["--health-alive", "--health-suspect", "--health-dead", "--health-left"], [0.55]],
      ["message", ["--text-secondary"], [1, 0.6]],
      ["request", ["--health-suspect"], [1]],
    ];
    const meaningOf = (color) => meanings.find(([, names, shares]) =>
      names.some((name) => shares.some((share) => isSame(color, pale(token(name), share)))))?.[0] ?? "unknown color";
    const nearest = ({ x, y }) => {
      const distanceOf = stage.cellsOf(0).length > 0 ? Math.max : Math.hypot;
      const distances = places.map((place) => distanceOf(Math.abs(place.x - x), Math.abs(place.y - y)));
      return distances.indexOf(Math.min(...distances));
    };
    return paths.flatMap((curve, index) => {
      const head = paths[index + 1];
      const isArrow = curve.layer === "ground" && curve.steps[1]?.call === "quadraticCurveTo"
        && head?.isFilled && head.steps.length === 3 && head.color === curve.color && !isViewLink(curve);
      return isArrow
        ? [{ from: nearest(curve.steps[0]), to: nearest(head.steps[0]), meaning: meaningOf(colorOf(curve)) }] : [];
    });
  }

  const texts = (mode === "ring" ? boxes : []).map(({ text, left, right, top, bottom }) => ({
    text, x: ((left + right) / 2 - origin.left) * scale, y: ((top + bottom) / 2 - origin.top) * scale,
    width: (right - left) * scale, height: (bottom - top) * scale,
  }));
  const textsIn = ({ x, y, r }) => texts.filter((text) => Math.hypot(text.x - x, text.y - y) < 0.55 * r);
  const readNumber = (place) => textsIn(place).find(({ text }) => /^−?[\d.,&]+[kMGTPE]?$/.test(text))?.text ?? "";

  const isValue = ({ text }) => /^-?[\d,]+( \| -?\d+)*$/.test(text);
  const isIn = (box, { x, y }) => Math.abs(x - box.x) <= box.width / 2 && Math.abs(y - box.y) <= box.height / 2;

  // The tone of a cell is read from its pixels, and its signs from the calls that drew them.
  function readCell(cell) {
    const box = { x: cell.x * scale, y: cell.y * scale, width: cell.width * scale, height: cell.height * scale };
    const tones = [
      ["white", surface], ["gray", token("--surface-sunken")], ["solid", token("--data-a")],
      ["pale", pale(token("--data-a"), 0.3)], ["second", token("--data-b")],
    ];
    const own = paths.filter(({ layer, steps }) => layer === "nodes" && steps.length > 0 && steps.every((step) =>
      isIn({ ...box, width: box.width + 0.5, height: box.height + 0.5 }, step)));
    const pixels = pixelsAround(box, Math.max(1, Math.min(box.width, box.height) / 2 - scale));
    const tone = mostFrequent(pixels, tones, isSame, 1);
    const filled = own.filter(({ isFilled }) => isFilled).slice(0, 1).map(colorOf); // A sign can cover a tiny cell.
    return [
      tone === "nothing" ? mostFrequent(filled, tones, isSame, 1) : tone,
      own.some(({ steps, isFilled }) => !isFilled && steps.length === 4) ? "cross" : "",
      own.some(({ steps, isFilled }) => isFilled && steps.length === 3) ? "split" : "",
      own.some(({ isDashed }) => isDashed) ? "dashed" : "",
    ].filter(Boolean).join(" ");
  }

  // The ring of a tile is a line through points at equal angles, and a badge overlaps its frame.
  function readTile(place, index) {
    const { x, y, r } = place;
    const distanceOf = (point) => Math.max(Math.abs(point.x - x), Math.abs(point.y - y));
    const ringsOf = (name) => paths.filter((path) => !path.isFilled && path.steps.length > 8
      && path.steps.every((step) => distanceOf(step) > r * 0.9 && distanceOf(step) < r + 7 * scale * zoom)
      && isSame(colorOf(path), token(name)));
    const isBadge = ({ steps: [box, more] }) => box?.call === "roundRect" && !more && isIn(
      { x, y, width: 2 * r + box.given[2] * box.scaled, height: 2 * r + box.given[3] * box.scaled },
      { x: box.x + (box.given[2] * box.scaled) / 2, y: box.y + (box.given[3] * box.scaled) / 2 });
    const badge = [...badges, ...grayBadges].find(([, color]) =>
      paths.some((path) => path.layer === "nodes" && isBadge(path) && isSame(colorOf(path), color)));
    const frame = pixelsAround({ x: x - r * 0.935, y }, 1);
    const halt = mostFrequent(frame, fills.filter(([name]) => ["killed", "paused", "left"].includes(name)), isSame, 2);
    const isStopped = halt === "killed" || halt === "left";
    const ring = ["alive", "dead"].find((name) => ringsOf(`--health-${name}`).length > 0);
    const shares = ringsOf("--health-dead").filter(({ alpha }) => alpha === 1).map(({ steps }) => {
      const turn = Math.atan2(steps.at(-1).x - x, y - steps.at(-1).y) / (2 * Math.PI);
      return turn > 1e-6 ? turn : turn + 1;
    });
    return {
      fill: halt === "nothing" ? "tile" : halt, number: "", belief: badge?.[0] ?? "nothing", ring: ring ?? "nothing",
      cells: isStopped ? "" : stage.cellsOf(index).map(readCell).join(", "),
      text: texts.filter((text) => isValue(text) && distanceOf(text) < r).map(({ text }) => text).join(", "),
      deadShare: Math.max(0, ...shares), isSuspected: ringsOf("--health-suspect").length > 0,
    };
  }

  const readCopies = ({ x, y, r }) => texts.find((text) =>
    /^\d+$/.test(text.text) && Math.hypot(text.x - x - 0.78 * r, text.y - y + 0.86 * r) < 0.3 * r)?.text ?? "";

  const readDisc = (place, index) => ({
    fill: readFill(place), number: readNumber(place), belief: readBelief(place, index), ring: readRing(place),
    text: textsIn(place).find(isValue)?.text ?? "", copies: readCopies(place), x: place.x, y: place.y,
    deadShare: readDeadShare(place), isSuspected: arcsAround(place, "--health-suspect").length > 0,
  });

  const nodes = [];
  const places = [];
  for (let index = 0; index < count && stage.placeOf(index); index++) {
    const place = stage.placeOf(index);
    const onCanvas = { x: place.x * scale, y: place.y * scale, r: place.r * scale };
    if (mode === "cloud") Object.assign(onCanvas, { x: Math.round(onCanvas.x), y: Math.round(onCanvas.y) });
    places.push(onCanvas);
    const isOnStage = place.x >= place.r && place.x + place.r <= origin.width + 1
      && place.y >= place.r && place.y + place.r <= origin.height + 1;
    const isTooSmall = mode === "cloud" && onCanvas.r < 2.5; // No pixel of it has the plain color of the disc.
    const read = stage.cellsOf(index).length > 0 ? readTile : readDisc;
    nodes.push(isTooSmall || (!isOnStage && !isFit) ? null : { radius: place.r / zoom, ...read(onCanvas, index) });
  }

  const Margin = 2;
  const overlap = (one, other) => Math.min(one.right, other.right) - Math.max(one.left, other.left) > Margin
    && Math.min(one.bottom, other.bottom) - Math.max(one.top, other.top) > Margin;
  const lasting = boxes.filter(({ text }) => !/due in|held$/.test(text)); // The pointer shows these above the others.
  const overlaps = lasting.flatMap((one, index) => lasting.slice(0, index).filter((other) => overlap(one, other))
    .map((other) => `"${one.text}" overlaps "${other.text}"`));

  // The narrator's sentence has colored words. It may begin with its time, and a note may follow it.
  const sentence = frame.querySelector(".caption .sentence p:has(b), p.sentence > span:has(b)");
  const isOfSentence = (part) => ["#text", "B"].includes(part.nodeName) || part.className === "measure";
  const caption = [...sentence?.childNodes ?? []].filter(isOfSentence)
    .map((part) => part.textContent).join("");
  const tidy = (text = "") => text.replace(/[ \n]+/g, " ").trim();
  const legend = frame.querySelector("[data-testid=legend]");
  return JSON.stringify({
    hasLabels: mode === "ring", isRow, nodes, overlaps, arrows: readArrows(places),
    viewLinks: readViewLinks(places),
    texts: texts.map(({ text }) => text),
    legend: legend && [...legend.querySelectorAll(".swatch")].map((symbol) => symbol.classList[1]),
    caption: tidy(caption).replace(/^At [\d.:]+( m?s)?: /, ""),
    summary: tidy(frame.querySelector("[data-testid=informed-count]")?.textContent),
    result: tidy(document.querySelector("[data-testid=story-result], [data-testid=lesson-reason]")?.textContent),
  });
}
