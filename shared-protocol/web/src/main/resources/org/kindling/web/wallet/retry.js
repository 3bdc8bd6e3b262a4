// Says why the modules of the wallet do not run. This plain script has the syntax of 2009, so that any browser runs it.
(function () {
  /** @param {string} text */
  function say(text) {
    var notice = document.getElementById('loading');
    if (notice) notice.textContent = text;
    return notice;
  }

  function sayTooOld() {
    say('This browser is too old for the wallet. Update it: Safari 15, Chrome 100 and newer ones work.');
  }

  function reload() {
    location.reload();
  }

  // A browser runs no module if one of them is lost, as when a phone changes its network. The page then loads again:
  // once by itself, and after that on request. The link stays in the address.
  function retry() {
    var navigation = /** @type {PerformanceNavigationTiming} */ (performance.getEntriesByType('navigation')[0]);
    if (navigator.onLine && navigation && navigation.type === 'navigate') return reload();
    var notice = say('The wallet could not be loaded. Check your connection.');
    if (notice)
      notice.after(Object.assign(document.createElement('button'), {textContent: 'Try again', onclick: reload}));
  }

  addEventListener(
    'error',
    function (event) {
      if (!document.getElementById('loading')) return;
      if (event.target instanceof HTMLScriptElement) retry();
      else if (event.error instanceof SyntaxError) sayTooOld();
      else if (event.message) say('The wallet could not start: ' + event.message);
    },
    true
  );
  addEventListener('load', function () {
    if (!('replaceChildren' in Element.prototype)) sayTooOld();
  });
})();
