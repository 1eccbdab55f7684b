// Answers every request of the page from the files of one build, so that the page works without a network. The build puts
// its VERSION and FILES in front of this text.
/* global VERSION, FILES, self, caches, clients */

const PREFIX = 'quorate-build-';
const CACHE = PREFIX + VERSION;

/** Names that carry a hash never change; the others are fetched past the browser's own cache. What the page asks for goes first. */
const fresh = (file) =>
  new Request(file, { cache: file.startsWith('assets/') ? 'default' : 'reload', priority: 'low' });

/** Older pages that are still open may ask for parts of their own build; older builds go. */
async function dropOldBuilds() {
  const builds = (await caches.keys()).filter((name) => name.startsWith(PREFIX) && name !== CACHE);
  await Promise.all(builds.slice(0, -1).map((name) => caches.delete(name)));
}

// A file of the build is the same for whoever asks. Servers that say "Vary: Origin" would have it kept from the page's own scripts.
const ANYONE = { ignoreVary: true };

async function answer(event) {
  const own = await caches.open(CACHE);
  const { request } = event;
  if (request.mode === 'navigate') {
    // Pages may have a query; whatever is no page of its own is the workbench.
    const page = (await own.match(request, { ...ANYONE, ignoreSearch: true })) ?? (await own.match('./', ANYONE));
    return page ?? (await caches.match('./', ANYONE)) ?? fetch(request);
  }
  return (await own.match(request, ANYONE)) ?? (await caches.match(request, ANYONE)) ?? fetch(request);
}

self.addEventListener('install', (event) => {
  event.waitUntil(caches.open(CACHE).then((cache) => cache.addAll(FILES.map(fresh))));
});

self.addEventListener('activate', (event) => {
  event.waitUntil(dropOldBuilds().then(() => clients.claim()));
});

self.addEventListener('fetch', (event) => {
  const { method, url } = event.request;
  if (method === 'GET' && url.startsWith(self.registration.scope)) event.respondWith(answer(event));
});

// A new build waits until the user asks for it.
self.addEventListener('message', (event) => {
  if (event.data === 'activate') event.waitUntil(self.skipWaiting());
});
