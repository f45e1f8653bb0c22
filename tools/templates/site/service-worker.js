// Answers from the network when there is one, and otherwise with the last copy. So a reader who is online never sees an old site.

/** tools/course/site/site.py fills this in. Scripts and packs of different versions do not fit together, so each has a cache of its own. */
const VERSION = "{{ version }}";
/** What the lessons need to run Java. A new version has packs with other names, and may have more scripts. */
const JAVA = {{ java }};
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

const older = async () => (await caches.keys()).filter((name) => name.startsWith(SITE) && name !== CACHE);

/** Downloads the new version of everything that worked offline. If the network fails, so does the install, and the old cache stays. */
async function renew() {
  const cache = await caches.open(CACHE);
  const old = (await Promise.all((await older()).map(async (name) => (await caches.open(name)).keys()))).flat().map(({url}) => url);
  const java = old.some((url) => url.includes("/run/packs/")) ? JAVA.map((file) => registration.scope + file) : [];
  await Promise.all([...new Set([...old, ...java])].map(async (url) => {
    const response = await cache.match(url) ? null : await fetch(url, {cache: "no-cache"});
    if (response?.status === 200 && !response.redirected) await cache.put(url, response).catch(() => {});  // the disk may be full
  }));
  await skipWaiting();
}

async function takeOver() {
  for (const name of await older()) await caches.delete(name);
  await clients.claim();
}

addEventListener("install", (event) => event.waitUntil(renew()));
addEventListener("activate", (event) => event.waitUntil(takeOver()));
addEventListener("fetch", (event) => {
  if (event.request.method === "GET" && event.request.url.startsWith(registration.scope)) event.respondWith(answer(event.request));
});
// From offline.js: files that a page loaded before this worker had started.
addEventListener("message", (event) => event.waitUntil(Promise.allSettled(event.data.map(async (address) =>
  await kept(keyOf(address)) ?? download(address, keyOf(address), "no-cache")))));
