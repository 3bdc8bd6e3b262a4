// Chooses the one tab that holds the stream of a wallet, because a browser opens only six connections to a host.
// Plain HTTP has no Web Locks, so the tab that was shown last writes its name to localStorage, and the others give way.
// No payment depends on this choice.

const PREFIX = 'kindling-wallet-stream:';

/**
 * Runs a task whenever this tab is the chosen one.
 * @param {string} fingerprint
 * @param {(signal: AbortSignal) => unknown} task ends on its signal
 * @param {AbortSignal} closed ends it all
 */
export function whileChosen(fingerprint, task, closed) {
  const key = PREFIX + fingerprint;
  const name = String(Math.random());
  /** @type {AbortController | undefined} */
  let running;
  const stop = () => {
    running?.abort();
    running = undefined;
  };
  const release = () => {
    stop();
    if (localStorage.getItem(key) === name) localStorage.removeItem(key);
  };
  const claim = () => {
    if (document.hidden) return release();
    localStorage.setItem(key, name);
    if (!running) task((running = new AbortController()).signal);
  };
  /** @param {StorageEvent} event */
  const follow = event => {
    if (event.key !== key) return;
    const chosen = localStorage.getItem(key);
    if (chosen === null || chosen === name) claim();
    else stop();
  };
  const options = {signal: closed};
  addEventListener('storage', follow, options);
  addEventListener('focus', claim, options);
  addEventListener('pageshow', claim, options);
  addEventListener('pagehide', release, options);
  document.addEventListener('visibilitychange', claim, options);
  closed.addEventListener('abort', release);
  claim();
}
