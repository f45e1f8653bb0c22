// Answers from the network when there is one, and otherwise with the last copy. So a reader who is online never sees an old site.

const CACHE = `distsys ${registration.scope}`;
/** Packs are named after their content (distsys.tab.pack.PackFile), so a copy of one is never out of date. */
const NEVER_CHANGES = /\/packs\/[0-9a-f]+\.bin$/;
/** A query only says which notebook to open, or defeats caches; the file is the same. */
const keyOf = (address) => address.replace(/[?#].*/, "");

async function download(request, key) {
  const response = await fetch(request);
  if (response.status === 200 && !response.redirected) {
    const copy = response.clone();
    caches.open(CACHE).then((cache) => cache.put(key, copy)).catch(() => {});  // the disk may be full
  }
  return response;
}

const kept = (key) => caches.match(key, {cacheName: CACHE});

async function answer(request) {
  const key = keyOf(request.url);
  const known = NEVER_CHANGES.test(key) && await kept(key);
  return known || download(request, key).catch(async () => await kept(key) ?? await kept(`${key}index.html`) ?? Response.error());
}

addEventListener("install", () => skipWaiting());
addEventListener("activate", (event) => event.waitUntil(clients.claim()));
addEventListener("fetch", (event) => {
  if (event.request.method === "GET" && event.request.url.startsWith(registration.scope)) event.respondWith(answer(event.request));
});
addEventListener("message", (event) => event.waitUntil(Promise.allSettled(event.data.map(async (address) =>
  await kept(keyOf(address)) ?? download(new Request(address, {cache: "force-cache"}), keyOf(address))))));
