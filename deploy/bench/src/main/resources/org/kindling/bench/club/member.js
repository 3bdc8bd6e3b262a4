// Runs before the wallet's own code. It taps buttons as a member does, and counts what the page asks of its peer.
{
  const POLL_MILLIS = 20;
  /** The page has finished once it has asked nothing for so long. */
  const QUIET_MILLIS = 700;
  const STUCK_MILLIS = 20_000;
  const tally = {requests: 0, bytes: 0, pending: 0, lastMillis: 0};

  const plainFetch = fetch;
  globalThis.fetch = async (url, options) => {
    tally.requests++;
    tally.pending++;
    try {
      const response = await plainFetch(url, options);
      tally.bytes += Number(response.headers.get('Content-Length'));
      return response;
    } finally {
      tally.pending--;
      tally.lastMillis = performance.now();
    }
  };

  /** @type {<T>(look: () => T | null | undefined) => Promise<T>} */
  const until = async look => {
    for (const start = performance.now(); ; ) {
      const found = look();
      if (found) return found;
      if (!tally.pending && performance.now() > Math.max(start, tally.lastMillis) + STUCK_MILLIS) {
        throw new Error(`it stays at this screen: ${document.body.innerText.slice(0, 500)}`);
      }
      await new Promise(resolve => setTimeout(resolve, POLL_MILLIS));
    }
  };

  /** @param {string} label */
  const tap = async label =>
    (await until(() => [...document.querySelectorAll('button')].find(each => each.textContent === label))).click();

  /**
   * @param {number} start
   * @param {() => unknown} isShown
   * @returns {Promise<string>} the JSON of a `Browser.Visit`
   */
  const finished = async (start, isShown) => {
    const failure = () => document.querySelector('.failure, .bad[role=status]')?.textContent;
    await until(() => isShown() || failure());
    await new Promise(resolve => requestAnimationFrame(() => setTimeout(resolve)));
    const shownMillis = performance.now();
    await until(() => !tally.pending && performance.now() > tally.lastMillis + QUIET_MILLIS);
    const {requests, bytes, lastMillis} = tally;
    const seconds = (Math.max(shownMillis, lastMillis) - start) / 1000;
    return JSON.stringify({seconds, requests, bytes, failure: failure()});
  };

  /** @type {(labels: string[], title: string, year?: number) => Promise<string>} */
  const visit = async (labels, title, year) => {
    const isShown = () => document.querySelector('h1')?.textContent === title;
    const start = performance.now();
    Object.assign(tally, {requests: 0, bytes: 0});
    for (const label of labels) await tap(label);
    if (year) await until(() => isShown() || document.querySelector('select, .failure'));
    const years = document.querySelector('select');
    if (years && !isShown()) {
      years.value = String(year);
      await tap('Open');
    }
    return finished(start, isShown);
  };

  /** The balance is verified, and the history has a line with a name. */
  const isOpen = () =>
    document.querySelector('.good[role=status]') &&
    [...document.querySelectorAll('ul.list')].some(list => list.textContent?.includes('Member '));

  /** Until the balance is verified, and a payment to a name awaits its confirmation. */
  const readyToPay = async () => {
    await until(() => document.querySelector('.good[role=status]'));
    await until(() => /\d/.test(document.querySelector('.amount')?.textContent ?? ''));
    await tap('Pay');
    const [to, amount] = document.querySelectorAll('input');
    [to.value, amount.value] = ['Member 3', '1'];
    to.form?.requestSubmit();
    await until(() => document.querySelector('.confirmation'));
    return JSON.stringify({seconds: performance.now() / 1000, requests: tally.requests, bytes: tally.bytes});
  };

  Object.assign(globalThis, {member: {visit, readyToPay, opened: () => finished(0, isOpen)}});
}
