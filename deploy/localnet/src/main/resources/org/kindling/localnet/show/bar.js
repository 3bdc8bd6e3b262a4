  /* The bar at which a member buys while all servers and peers are killed: its figures, verdicts and sentences. */

  /**
   * All purchases so far.
   * @typedef {Object} Bar
   * @property {number} accepted
   * @property {number} refused
   * @property {number} units the sum of the accepted ones
   * @property {number} settledUnits the balance of the bar after its last final settlement
   * @property {number} settlements
   * @property {string} [failure] why there is no tab, or no settlement yet
   */

  /** @returns {boolean} whether the bar is the topic: until another action, or the second restore */
  function isBarShown() {
    const past = pastEvents();
    return past.at(past.at(-1)?.action === 'restore' ? -2 : -1)?.action === 'blackout';
  }

  const isBlackout = () => pastEvents().at(-1)?.action === 'blackout';

  /**
   * @param {Network} network
   * @returns {Verdict}
   */
  function barVerdict({bar}) {
    if (!bar.accepted && !bar.refused) return {text: '', tone: ''};
    if (!bar.accepted) return {text: isBlackout() ? 'Accepts no purchase' : 'Has sold nothing', tone: 'bad'};
    if (isBlackout()) return {text: 'The tab still pays', tone: 'good'};
    return bar.settledUnits === bar.units ? {text: 'Settled exactly', tone: 'good'} : {text: 'Settling', tone: ''};
  }

  /**
   * @param {Network} network
   * @returns {string} the end of a sentence; empty if there is nothing to explain
   */
  function barOutcome({kind, bar}) {
    if (kind === 'server') return 'each purchase needs the server';
    if (bar.failure && !bar.accepted) return bar.failure;
    if (isBlackout()) return 'a member buys at the bar, whose till checks each cheque offline';
    if (bar.settledUnits < bar.units) return 'the till hands in its last cheque';
    return counted(bar.accepted, 'purchase') + ' took ' + counted(bar.settlements, 'settlement');
  }

  /**
   * @param {Bar} bar
   * @returns {string} for the panel and the report
   */
  const barTotals = bar => 'sold for ' + bar.units + ', settled ' + bar.settledUnits;
