// Keeps the page for times when its host is gone. The host is asked first, so that the page stays current.
const scope = /** @type {any} */ (globalThis);
const HOST_MILLIS = 3_000;

/** @param {Request} request */
async function answer(request) {
  const cache = await caches.open('kindling-wallet');
  const kept = await cache.match(request);
  const stop = new AbortController();
  if (kept) setTimeout(() => stop.abort(), HOST_MILLIS);
  try {
    const fresh = await fetch(request.url, {signal: stop.signal});
    if (fresh.ok) await cache.put(request, fresh.clone());
    return fresh.ok ? fresh : (kept ?? fresh);
  } catch {
    return kept ?? Response.error();
  }
}

scope.addEventListener('fetch', (/** @type {{request: Request, respondWith: Function}} */ event) => {
  const {url, method} = event.request;
  if (method === 'GET' && url.startsWith(scope.registration.scope) && !url.includes('/v1/')) {
    event.respondWith(answer(event.request));
  }
});
