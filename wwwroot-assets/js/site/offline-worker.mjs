// The service worker of the site. The writer puts a call of serve() after this text.

/** After this time, a page comes from the copy although the network may still answer. */
const NetworkMs = 1_500;
const AtOnce = 4;

/**
 * @param {any} worker the global scope of the service worker
 * @param {string} version the name of the folder with the assets
 * @param {string[]} paths the files to copy at once; others are copied when they are shown
 */
function serve(worker, version, paths) {
  const { scope } = worker.registration;
  const prefix = `gossiplab ${scope} `;
  const name = prefix + version;

  async function install() {
    const cache = await caches.open(name);
    const waiting = [...paths];
    const copy = async () => {
      while (waiting.length > 0) {
        const path = waiting.pop();
        // The address of an asset changes with its content, that of a page does not.
        await cache.add(new Request(scope + path, { cache: path.includes(version) ? "force-cache" : "no-cache" }));
      }
    };
    await Promise.all(Array.from({ length: AtOnce }, copy));
  }

  async function activate() {
    const older = (await caches.keys()).filter((key) => key.startsWith(prefix) && key !== name);
    await Promise.all(older.map((key) => caches.delete(key)));
    await worker.clients.claim();
  }

  async function findPage(address) {
    const cache = await caches.open(name);
    const url = new URL(address);
    const page = await cache.match(url.origin + url.pathname.replace(/index\.html$/, ""));
    if (page || !await cache.match(`${url.origin}${url.pathname}/`)) return page;
    return Response.redirect(`${url.origin}${url.pathname}/${url.search}`);
  }

  // A new version of the site shows at once, with assets that are not copied yet.
  async function openPage(request) {
    const copy = await findPage(request.url);
    if (!copy) return fetch(request);
    const late = new Promise((resolve) => setTimeout(resolve, NetworkMs, copy));
    return Promise.race([fetch(request).catch(() => copy), late]);
  }

  async function openFile(request) {
    const cache = await caches.open(name);
    const copy = await cache.match(request);
    if (copy) return copy;
    const response = await fetch(request);
    if (response.ok && request.destination === "image") await cache.put(request, response.clone());
    return response;
  }

  worker.addEventListener("install", (event) => event.waitUntil(install()));
  worker.addEventListener("activate", (event) => event.waitUntil(activate()));
  worker.addEventListener("fetch", (event) => {
    const { request } = event;
    if (request.method !== "GET" || !request.url.startsWith(scope)) return;
    event.respondWith(request.mode === "navigate" ? openPage(request) : openFile(request));
  });
}
