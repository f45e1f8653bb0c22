// Keeps what this page has loaded, so that it opens again without a network. The service worker only sees requests that are made after it
// has started, which on a first visit is too late; so the page tells it what else to keep.

const SITE = new URL("../", import.meta.url);
/** A notebook takes a few seconds to start, and copying its files at the same time would make that longer. */
const DELAY = 12_000;
// Service workers need HTTPS or localhost, and private windows may refuse them. The site then simply needs its server.
const worker = new Promise((resolve) => setTimeout(resolve, DELAY))
  .then(() => navigator.serviceWorker.register(new URL("service-worker.js", SITE))).then(() => navigator.serviceWorker.ready, () => null);

const used = new Set();

export async function keep(addresses) {
  const ours = addresses.filter((address) => address.startsWith(SITE.href));
  for (const address of ours) used.add(address);
  (await worker)?.active.postMessage(ours);
}

// After an update of the site, this page's files have gone to the old worker's cache, which the new one deletes.
worker.then((registration) => registration && navigator.serviceWorker.addEventListener("controllerchange", () => keep([...used])));

keep([location.href]);
new PerformanceObserver((list) => keep(list.getEntries().map((entry) => entry.name))).observe({type: "resource", buffered: true});
