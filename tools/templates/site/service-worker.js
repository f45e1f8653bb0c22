// Answers from the network when there is one, and otherwise with the last copy. So a reader who is online never sees an old site.

/** tools/course/site.py fills this in. Scripts and packs of different versions do not fit together, so each has a cache of its own. */
const VERSION = "{{ version }}";
const SITE = `distsys ${registration.scope} `, CACHE = SITE + VERSION;
/** Packs and JupyterLite's chunks are named after their content, so a copy of one is never out of date. */
const NEVER_CHANGES = /\/packs\/[0-9a-f]+\.bin$|\/build\/\w+\.[0-9a-f]{7}\.js$/;
/** A query only says which notebook to open, or defeats caches; the file is the same. */
const keyOf = (address) => address.replace(/[?#].*/, "").replace(/\/$/, "/index.html");
const kept = (key) => caches.match(key, {cacheName: CACHE});

async function download(request, key, cache) {
  const response = await fetch(request, {cache});
  if (response.status === 200 && !response.redirected) {
    const copy = response.clone();
    caches.open(CACHE).then((all) => all.put(key, copy)).catch(() => {});  // the disk may be full
  }
  return response;
}

/** JupyterLite opens its pages without the slash, and relies on the server to add it. */
async function withoutNetwork(request, key) {
  const isFolder = !await kept(key) && await kept(`${key}/index.html`);
  return isFolder ? Response.redirect(request.url.replace(/(?=[?#])|$/, "/")) : await kept(key) ?? Response.error();
}

async function answer(request) {
  const key = keyOf(request.url);
  return NEVER_CHANGES.test(key) && await kept(key) || download(request, key, "no-cache").catch(() => withoutNetwork(request, key));
}

async function takeOver() {
  for (const name of await caches.keys()) if (name.startsWith(SITE) && name !== CACHE) await caches.delete(name);
  await clients.claim();
}

addEventListener("install", () => skipWaiting());
addEventListener("activate", (event) => event.waitUntil(takeOver()));
addEventListener("fetch", (event) => {
  if (event.request.method === "GET" && event.request.url.startsWith(registration.scope)) event.respondWith(answer(event.request));
});
// From offline.js: files that a page loaded before this worker had started.
addEventListener("message", (event) => event.waitUntil(Promise.allSettled(event.data.map(async (address) =>
  await kept(keyOf(address)) ?? download(address, keyOf(address), "no-cache")))));
