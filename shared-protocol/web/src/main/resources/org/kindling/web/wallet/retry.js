// A browser runs no module if one of them is lost, as when a phone changes its network. This plain script then loads
// the page again: once by itself, and after that on request. The link stays in the address.
addEventListener(
  'error',
  event => {
    const notice = document.getElementById('loading');
    if (!notice || !(event.target instanceof HTMLScriptElement)) return;
    const [navigation] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType('navigation'));
    const reload = () => location.reload();
    if (navigator.onLine && navigation?.type === 'navigate') {
      reload();
      return;
    }
    notice.textContent = 'The wallet could not be loaded. Check your connection.';
    notice.after(Object.assign(document.createElement('button'), {textContent: 'Try again', onclick: reload}));
  },
  true
);
