  /* The payer that validators leave out of their blocks: its verdicts and sentences. */

  /**
   * @typedef {Object} Censorship
   * @property {number} omitting how many of the first validators leave the payer out; a server is one validator
   * @property {number} withholding how many sign no votes
   * @property {number} finalised payments of the payer since censors were last added
   * @property {number} waiting
   * @property {number} longestWait in seconds
   */

  const CENSOR_LIMITS = 'P2P does not help if there is only one validator,'
    + ' if a third withholds votes, or if administrators remove the member.';

  /** @returns {boolean} whether the payer is the topic: until another action, or the second restore */
  function isCensorShown() {
    const past = pastEvents();
    return past.at(past.at(-1)?.action === 'restore' ? -2 : -1)?.action === 'censor';
  }

  /** @param {Network} network */
  const isShutOut = network => network.censorship.omitting >= (network.validators || 1);

  /**
   * @param {ShowEvent} event
   * @param {string} verb for several
   * @returns {string} such as "The server and 3 of 4 validators leave"
   */
  function censorsDo(event, verb) {
    const hasServer = networks[0].kind === 'server', all = Math.max(...still().map(one => one.validators ?? 0));
    const some = event.members + ' of ' + all + ' validators ';
    if (!all) return 'The server ' + verb + 's';
    return hasServer ? 'The server and ' + some + verb : some + verb + (event.members === 1 ? 's' : '');
  }

  /**
   * @param {Network} network
   * @returns {Verdict}
   */
  function censorVerdict(network) {
    const {omitting, finalised, waiting} = network.censorship;
    if (network.kind === 'server' && !network.server) return {text: 'Accepts no payment', tone: 'bad'};
    if (!omitting) return waiting ? {text: 'Catching up', tone: ''} : {text: 'The payer has caught up', tone: 'good'};
    if (finalised) return {text: 'The payer gets through', tone: 'good'};
    return isShutOut(network) ? {text: 'The payer is shut out', tone: 'bad'} : {text: 'The payer waits', tone: ''};
  }

  /**
   * @param {Network} network
   * @returns {number[]} the members whose peers censor or withhold votes
   */
  const censorsOf = ({kind, censorship}) =>
    kind === 'server' ? [] : [...Array(Math.max(censorship.omitting, censorship.withholding)).keys()];
