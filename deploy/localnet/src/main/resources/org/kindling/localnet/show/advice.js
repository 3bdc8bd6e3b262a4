  /* Why something fails in a network, what to try next, and the tour on which pure P2P and hybrid differ. */

  /**
   * @typedef {Object} Advice
   * @property {string} cause
   * @property {string} remedy if there is an action, the rest of a sentence that begins with its button
   * @property {string} [action]
   */

  /** @type {Record<string, string>} */
  const BUTTONS = {
    'newcomers': 'Newcomers', 'kill-servers': 'Kill servers', 'invite': 'Invite', 'restore': 'Restore',
    'lying-tracker': 'Lying tracker', 'censor': 'Censor', 'restart': 'Restart'
  };
  const TOUR = [
    {action: 'newcomers', lesson: 'Hybrid is ahead: its tracker admits people who know no member.'},
    {action: 'lying-tracker', lesson: 'Now hybrid needs invitations too, as pure P2P always does.'},
    {action: 'kill-servers', lesson: 'Without its tracker, hybrid is pure P2P: the members of both go on.'},
    {action: 'invite', lesson: 'Both grow by invitation. The tracker only adds a way in.'}
  ];
  const OVERLOADED = {cause: 'This machine is overloaded.', remedy: 'Start with fewer --peers or a longer --slot.'};

  /** @type {(cause: string, remedy: string) => Advice} */
  const restoring = (cause, remedy) => ({cause, remedy, action: 'restore'});

  /** If all are at home, the two differ from the start. */
  const hasTour = () => isRepeatable && networks.length > 1 && firstAtHome !== 0;

  /**
   * @param {ShowEvent[]} past
   * @returns {number} the steps that are done; -1 after any other action
   */
  const tourSteps = past =>
    hasTour() && past.every((event, step) => event.action === TOUR[step]?.action) ? past.length : -1;

  /**
   * @param {Network} network
   * @param {string} cause
   * @returns {Advice} for peers that lack a meeting point
   */
  function meetingAdvice(network, cause) {
    if (network.kind === 'hybrid') return restoring(cause, 'brings back an honest tracker.');
    if (firstAtHome === 0) return {cause, remedy: 'Start with --homes --reachable 1.'};
    return restoring(cause, 'brings back a member that can be dialled; then invite.');
  }

  /**
   * @param {Network} network
   * @param {ShowEvent} event that adds members
   * @returns {Advice|undefined} what keeps them out; nothing if they only need time
   */
  function joinObstacle(network, event) {
    if (network.kind === 'server') {
      return network.server ? undefined : restoring('The server is down, and is the only way in.', 'lets them in.');
    }
    if (network.server && !network.lying) return undefined;
    const canInvite = network.members.some(member => member.hasJoined && member.state !== KILLED && !isAtHome(member));
    if (event.action === 'invite' || event.action === 'lying-tracker' && network.kind === 'pure') {
      return canInvite ? undefined : meetingAdvice(network, 'Their invitation names no member that can be dialled.');
    }
    const cause = network.kind === 'pure' ? 'They know no member, and there is no tracker to ask.'
      : 'They know only the tracker, which ' + (network.lying ? 'names false peers.' : 'is down.');
    return canInvite ? {cause, action: 'invite', remedy: 'brings three who know a member.'}
      : meetingAdvice(network, cause);
  }

  /**
   * @param {Network} network
   * @returns {Advice|undefined} for newcomers that nothing keeps out
   */
  function joinDelay(network) {
    if (network.kind === 'hybrid' && network.server && !network.lying) {
      return {cause: 'Newcomers wait for the tracker to name running members.', remedy: 'Allow up to two minutes.'};
    }
    return network.overloaded ? OVERLOADED : undefined;
  }

  /**
   * @param {Network} network
   * @returns {Advice|undefined} if all or some members cannot get a payment final
   */
  function outageAdvice(network) {
    const alive = network.members.filter(member => member.state !== KILLED), {withholding} = network.censorship;
    const cutOff = alive.filter(member => network.cutOff.includes(member.number)).length;
    if (network.kind === 'server') {
      if (!network.server) return restoring('The server is down, and has the only ledger.', 'starts it again.');
      if (withholding) return restoring('The server is the only validator, and does not vote.', 'lets it vote.');
      const some = cutOff + ' of ' + counted(alive.length, 'member');
      return cutOff ? restoring(some + ' cannot reach the server.', 'ends the split.') : undefined;
    }
    if (isStranded(network)) return meetingAdvice(network, 'No home can be dialled, and nothing introduces them.');
    if (!network.validators || !('withoutFinality' in network)) return undefined;
    const ofAll = ' of ' + counted(network.validators, 'validator'), rule = '; finality needs more than two thirds.';
    if (withholding) return restoring(withholding + ofAll + ' do not vote' + rule, 'lets them vote.');
    if (network.hasQuorum) return undefined;
    const cause = network.linkedValidators + ofAll + (network.linkedValidators === 1 ? ' is' : ' are') + ' together'
      + rule;
    return cutOff || alive.length < network.members.length ? restoring(cause, 'brings the others back.')
      : {cause, remedy: 'Wait: they are dialling each other.'};
  }

  /**
   * @param {Network} network
   * @returns {Advice|undefined}
   */
  function censorAdvice(network) {
    if (!network.censorship.omitting) return undefined;
    if (!isShutOut(network)) {
      return {cause: 'The payer waits for the turn of an honest validator.', action: 'censor', remedy: 'adds censors.'};
    }
    const cause = network.kind === 'server' ? 'The server makes all blocks, and leaves the payer out.'
      : 'No honest validator is left to take the payer into a block.';
    return restoring(cause, 'lets its payments in.');
  }

  /**
   * @param {Network} network
   * @param {Shares} recent
   * @returns {Advice|undefined} for payments that are late or fail although all runs
   */
  function delayAdvice(network, recent) {
    if ((recent.final ?? recent.accepted ?? 1) >= NEARLY_ALL && !isFinalityStalled(network)) return undefined;
    if (network.overloaded) return OVERLOADED;
    const cause = isFinalityStalled(network) ? 'No block has enough votes yet.'
      : 'Some recent payments were late or failed.';
    return {cause, remedy: 'Wait for a few blocks.'};
  }

  /**
   * @param {Network} network
   * @returns {Advice|undefined} on the last file, double spend or newcomers, while these are the topic
   */
  function topicAdvice(network) {
    const last = pastEvents().at(-1), {file} = network, two = network.doubleSpends.at(-1) ?? [];
    if (last && ADDING.includes(last.action) && joinVerdict(network, last).tone !== 'good') {
      return joinObstacle(network, last) ?? joinDelay(network);
    }
    if (isFileShown() && file?.failure) {
      return outageAdvice(network) ?? {cause: 'The origin did not take the file.', remedy: 'Send another one.'};
    }
    if (isFileShown() && file && fileVerdict(network).tone === 'bad' && !isStranded(network)) {
      return restoring('The origin is killed, and no member has a whole copy.', 'lets the downloads go on.');
    }
    if (pastEvents().findLast(event => event.action !== 'restore')?.action !== 'double-spend') return undefined;
    if (two.includes('undone')) {
      return {cause: 'Only one of the two could become final.', remedy: 'As a payee, wait until a payment is final.'};
    }
    return doubleSpendVerdict(network).tone === 'bad' && network.cutOff.length && !isStranded(network)
      ? restoring('Each side of the split has seen only one of the two.', 'shows which one stays.') : undefined;
  }

  /**
   * @param {Network} network
   * @param {number} index
   * @returns {Advice|undefined} on the failure that its verdict shows, or else on any other
   */
  function advice(network, index) {
    if (isBlackout() && network.kind !== 'server' && !(network.kind === 'pure' && firstAtHome === 0)) {
      return network.bar.failure && !network.bar.accepted
        ? restoring('No tab was opened, because nothing became final.', 'first, and repeat the blackout.')
        : restoring('The till needs no network.', 'settles the purchases.');
    }
    const isAnyOutside = network.server && network.members.some(member => member.state === 'joining');
    return topicAdvice(network) ?? outageAdvice(network) ?? censorAdvice(network)
      ?? delayAdvice(network, shares(network, index)) ?? (isAnyOutside ? joinDelay(network) : undefined);
  }
