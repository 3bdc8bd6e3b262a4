// Serves the page from this device, so that it opens at once, also if its host is silent. The browser looks for a new
// version of this file at each visit, and that version stores all of its files before it takes over.
const scope = /** @type {any} */ (globalThis);

// WalletFiles fills in the paths of all files, and a hash of their content.
const FILES = '$FILES'.split(' ').map(path => new URL(path, scope.location.href).href);
const VERSION = '$VERSION';
const PREFIX = 'kindling-wallet';
const CACHE = `${PREFIX} ${VERSION}`;

async function install() {
  await (await caches.open(CACHE)).addAll(FILES.map(url => new Request(url, {cache: 'no-cache'})));
  await scope.skipWaiting();
}

async function removeOtherVersions() {
  const others = (await caches.keys()).filter(name => name.startsWith(PREFIX) && name !== CACHE);
  await Promise.all(others.map(name => caches.delete(name)));
}

scope.addEventListener('install', (/** @type {{waitUntil: Function}} */ event) => event.waitUntil(install()));

scope.addEventListener('activate', (/** @type {{waitUntil: Function}} */ event) =>
  event.waitUntil(removeOtherVersions())
);

scope.addEventListener('fetch', (/** @type {{request: Request, respondWith: Function}} */ event) => {
  const url = event.request.url.replace(/[?#].*/, '').replace(/index\.html$/, '');
  if (event.request.method === 'GET' && FILES.includes(url)) {
    const kept = caches.match(url, {cacheName: CACHE, ignoreVary: true}).catch(() => undefined);
    event.respondWith(kept.then(answer => answer ?? fetch(event.request)));
  }
});
