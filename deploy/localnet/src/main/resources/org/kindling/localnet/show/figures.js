  /* Figures, verdicts and sentences about the networks. They are computed from the frames alone. */

  /**
   * @typedef {Object} Member
   * @property {number} number
   * @property {'joining'|'connected'|'isolated'|'killed'} state
   * @property {boolean} hasJoined whether it has ever reached the network
   * @property {number} [branch] 0 for that of most members; absent if it knows no tip
   */
  /**
   * The payments that were submitted in one second, by their present state.
   * @typedef {Object} Second
   * @property {number} final
   * @property {number} included
   * @property {number} waiting
   * @property {number} failed
   * @property {number} prompt those that were final in time
   * @property {number} longestWait until one was final, in seconds
   */
  /**
   * @typedef {Object} Link
   * @property {number} from
   * @property {number} to
   * @property {'dialled'|'accepted'|'local-network'|'punched-by-tracker'|'punched-by-neighbour'|'punched-by-clock'}
   *     origin
   */
  /**
   * The state of a network in a frame.
   * @typedef {Object} Network
   * @property {'server'|'pure'|'hybrid'} kind
   * @property {Member[]} members
   * @property {Link[]} links
   * @property {number[]} cutOff the members on the far side of a split
   * @property {number} promptSeconds a payment that is final within this time is final in time
   * @property {number} [withoutFinality] seconds since a block became final; absent without validators
   * @property {number} [longestWithoutFinality]
   * @property {boolean} overloaded whether a peer has just fallen behind its events or refused a payment as busy
   * @property {('not-accepted'|'accepted'|'final'|'undone')[][]} doubleSpends two payments for each attempt
   * @property {number} suspecting members whose peer has reported the tracker as false
   * @property {boolean} [server] whether the server or tracker runs
   * @property {boolean} [lying]
   * @property {number[]} [misled] members that have received false addresses
   * @property {number} [validators]
   * @property {number} [linkedValidators] in the linked group with the most stake
   * @property {boolean} [hasQuorum] whether that group can make blocks final
   * @property {Delivery} [file] the last one that was sent to all members
   * @property {Bar} bar
   * @property {Censorship} censorship
   */
  /** @typedef {{action: string, seconds: number, members: number, running: number}} ShowEvent */
  /** @typedef {{text: string, tone: 'good'|'accepting'|'bad'|''}} Verdict */
  /** @typedef {{accepted: ?number, final: ?number}} Shares from 0 to 1; null if no payment shows it */

  const NEARLY_ALL = .95, CLEAR_LEAD = .2, ADDING = ['newcomers', 'invite', 'lying-tracker'];
  const HOW_AT_HOME = {
    server: 'All homes dial one public server',
    pure: 'Homes have invitations, but no public meeting point',
    hybrid: 'Homes meet at the tracker and link directly'
  };
  /** @type {Second} */
  const NO_PAYMENTS = {final: 0, included: 0, waiting: 0, failed: 0, prompt: 0, longestWait: 0};

  /**
   * The payments of one second. Pending ones can still be final in time; late ones stay late when they become final.
   * @param {number} index of the network
   * @param {number} second
   * @returns {{prompt: number, pending: number, late: number, failed: number, wait: number}} wait: the longest
   *     time until final, in seconds
   */
  function outcomes(index, second) {
    const {final, included, waiting, failed, prompt, longestWait: wait} = payments[index].get(second) || NO_PAYMENTS;
    const network = networks[index], open = included + waiting, hasFinality = 'withoutFinality' in network;
    const pending = !hasFinality || now - second - 1 <= network.promptSeconds ? open : 0;
    const waited = hasFinality && open ? Math.max(wait, now - second - 1) : wait;
    return {prompt, pending, late: final - prompt + open - pending, failed, wait: waited};
  }

  /**
   * The shares of the recent payments that are accepted, and that are also final in time. The second one is
   * estimated from the accepted payments whose outcome is known.
   * @param {Network} network
   * @param {number} index
   * @returns {Shares}
   */
  function shares(network, index) {
    const accepted = share(index), last = Math.floor(shownSeconds()) - 1;
    if (accepted === null || !('withoutFinality' in network)) return {accepted, final: null};
    if (accepted === 0 || isFinalityStalled(network)) return {accepted, final: 0};
    let prompt = 0, known = 0;
    for (let second = last - network.promptSeconds - 2; second <= last; second++) {
      const one = outcomes(index, second);
      prompt += one.prompt;
      known += one.prompt + one.late;
    }
    return {accepted, final: known ? accepted * prompt / known : null};
  }

  /**
   * @param {number} index of the network
   * @returns {{second: number, wait: number}} the second whose payments have waited longest for finality
   */
  function longestWait(index) {
    let longest = {second: 0, wait: 0};
    for (const second of payments[index].keys()) {
      const {wait} = outcomes(index, second);
      if (wait > longest.wait) longest = {second, wait};
    }
    return longest;
  }

  /**
   * @param {Network} network
   * @returns {{attempts: number, twice: number, undone: number}} twice: attempts with both payments accepted
   */
  function doubleSpends(network) {
    const all = network.doubleSpends;
    return {
      attempts: all.length,
      twice: all.filter(two => !two.includes('not-accepted')).length,
      undone: all.filter(two => two.includes('undone')).length
    };
  }

  /** @returns {ShowEvent[]} the events until the time that is shown */
  const pastEvents = () => events.filter(event => event.seconds <= shownSeconds());

  /**
   * @param {Network} network
   * @param {ShowEvent} event that adds members
   * @returns {Member[]} the members that it has added
   */
  function addedBy(network, event) {
    const earlier = events.slice(0, events.indexOf(event)).filter(one => ADDING.includes(one.action));
    const first = founders + earlier.reduce((sum, one) => sum + one.members, 0);
    return network.members.filter(member => member.number >= first && member.number < first + event.members);
  }

  /**
   * @param {Network} network
   * @returns {Verdict} on the last double spend
   */
  function doubleSpendVerdict(network) {
    const two = network.doubleSpends.at(-1) || [], accepted = two.filter(fate => fate !== 'not-accepted').length;
    if (two.includes('undone')) return {text: 'Accepted both, undid one', tone: 'bad'};
    if (accepted === 2) return {text: 'Accepted both payments', tone: 'bad'};
    if (accepted === 1) return {text: 'Accepted only one payment', tone: 'good'};
    return {text: two.length ? 'Accepted neither payment' : '', tone: ''};
  }

  /**
   * @param {Network} network
   * @param {ShowEvent} event that adds members
   * @returns {Verdict}
   */
  function joinVerdict(network, event) {
    const joined = addedBy(network, event).filter(member => member.hasJoined).length;
    const misled = (network.misled || []).length;
    const isLiedTo = event.action === 'lying-tracker' && misled > 0;
    const way = event.action === 'lying-tracker' && network.kind === 'pure' ? ' by invitation' : '';
    return {
      text: joined + ' of ' + event.members + ' joined' + way,
      tone: joined === event.members && !isLiedTo ? 'good' : joinObstacle(network, event) ? 'bad' : ''
    };
  }

  /**
   * @param {Shares[]} all of every network
   * @param {number} index
   * @returns {Verdict} on the present payments
   */
  function paymentVerdict(all, index) {
    const own = all[index];
    /** @param {keyof Shares} name */
    const leads = name => {
      const value = own[name], known = all.flatMap(other => other[name] ?? []);
      return value !== null && Math.max(...known) < value + CLEAR_LEAD && Math.min(...known) <= value - CLEAR_LEAD;
    };
    if (own.accepted === 0) return {text: 'Accepts no payment', tone: 'bad'};
    if (leads('accepted') && leads('final')) return {text: 'Payments go on', tone: 'good'};
    if (leads('accepted')) return {text: 'Better at accepting', tone: 'accepting'};
    if (leads('final')) return {text: 'Better at finality', tone: 'good'};
    return own.final === 0 ? {text: 'Nothing is final in time', tone: 'bad'} : {text: '', tone: ''};
  }

  /**
   * @param {Network[]} shown
   * @returns {Verdict[]} for each network, on the last event; a double spend is decided only after the restore
   */
  function verdicts(shown) {
    const past = pastEvents(), last = past.at(-1), cause = past.findLast(event => event.action !== 'restore');
    if (isFileShown()) return shown.map(fileVerdict);
    if (isBarShown()) return shown.map(barVerdict);
    if (isCensorShown()) return shown.map(censorVerdict);
    if (cause?.action === 'double-spend') return shown.map(doubleSpendVerdict);
    if (last && ADDING.includes(last.action)) return shown.map(network => joinVerdict(network, last));
    const all = shown.map(shares);
    return shown.map((network, index) =>
      isStranded(network) ? {text: 'The homes cannot meet', tone: 'bad'} : paymentVerdict(all, index));
  }

  /** @param {Member} member */
  const isAtHome = member => firstAtHome !== undefined && member.number >= firstAtHome;

  /**
   * @param {Network} network
   * @returns {boolean} whether only peers at home run, without a link and without a tracker
   */
  function isStranded(network) {
    return network.kind !== 'server' && !network.links.length && !network.server
      && network.members.every(member => member.state === KILLED || isAtHome(member));
  }

  /**
   * @param {Network} network
   * @returns {string} how many links there are, and how they came about
   */
  function linkCounts(network) {
    const punched = network.links.filter(link => link.origin.startsWith('punched')).length;
    return counted(network.links.length, 'link') + (punched ? ', ' + punched + ' punched' : '');
  }

  /**
   * @param {Network[]} shown
   * @param {(network: Network, index: number) => string} causeOf a network with its index; empty if it has no trouble
   * @returns {string[]} a sentence for each cause of trouble, with the networks that have it
   */
  function byCause(shown, causeOf) {
    const causes = new Map();
    shown.forEach((network, index) => {
      const cause = causeOf(network, index);
      if (cause) causes.set(cause, [...causes.get(cause) || [], label(network)]);
    });
    return [...causes].map(([cause, labels]) => names(labels) + ': ' + cause + '.');
  }

  /**
   * @param {Network[]} shown
   * @returns {string[]} sentences about a lying tracker
   */
  function explanations(shown) {
    const sentences = [];
    for (const network of shown) {
      if (!network.lying || !network.misled?.length) continue;
      sentences.push(label(network) + ': ' + counted(network.misled.length, 'member') + ' got false addresses, '
        + network.suspecting + ' noticed the lie.');
    }
    return sentences;
  }

  /**
   * Draws the payments of one network: a bar for each second, and above it the wait until they were final.
   * @param {CanvasRenderingContext2D} pen
   * @param {number} index of the network
   * @param {{x: (value: number) => number, from: number, base: number, height: number, bar: number, rem: number,
   *     waitMax: number}} lane x maps seconds to pixels; waitMax is the wait that fills the lane
   */
  function drawLane(pen, index, {x, from, base, height, bar, rem, waitMax}) {
    const barHeight = .42 * height, waitBase = base - barHeight - 2, waitHeight = .5 * height;
    for (const second of payments[index].keys()) {
      if (second < from || second >= Math.floor(now)) continue;
      const one = outcomes(index, second), all = one.prompt + one.pending + one.late + one.failed;
      let y = base;
      for (const name of /** @type {const} */ (['prompt', 'pending', 'late', 'failed'])) {
        const tall = barHeight * one[name] / Math.max(1, all);
        pen.fillStyle = colours[name === 'prompt' ? 'final' : name];
        pen.fillRect(x(second), y - tall, bar, tall);
        y -= tall;
      }
      const tall = waitHeight * Math.min(1, one.wait / waitMax);
      pen.fillStyle = colours.wait;
      pen.fillRect(x(second), waitBase - tall, x(second + 1) - x(second) + .5, tall);
    }
    const {second, wait} = longestWait(index);
    if (wait > networks[index].promptSeconds && second >= from) {
      pen.fillStyle = colours.ink;
      pen.fillText('waited up to ' + Math.round(wait) + ' s', x(second) + .5 * rem, waitBase - .25 * rem);
    }
  }

  /**
   * Draws the links of a network; punched ones have the colour of their introducer.
   * @param {CanvasRenderingContext2D} pen
   * @param {Network} network
   * @param {(index: number) => [number, number]} spot the place of a member, the server or the tracker
   */
  function drawLinks(pen, network, spot) {
    for (const {from, to, origin} of network.links) {
      const isPunched = origin.startsWith('punched');
      pen.strokeStyle = colours[origin === 'punched-by-tracker' ? 'fire' : isPunched ? 'fork' : 'edge'];
      pen.lineWidth = isPunched ? 1.8 : 1.2;
      pen.globalAlpha = isPunched ? .75 : .55;
      pen.beginPath();
      pen.moveTo(...spot(from));
      pen.lineTo(...spot(to));
      pen.stroke();
    }
    pen.globalAlpha = 1;
  }

  /**
   * Adds the outline of a house to the path.
   * @param {CanvasRenderingContext2D} pen
   * @param {number[]} centre x and y
   * @param {number} size the radius of a member that is not at home
   */
  function outlineHome(pen, [x, y], size) {
    const half = [[0, -1.35], [1.35, -.1], [.9, -.1], [.9, 1]];
    for (const [right, down] of half) pen.lineTo(x + right * size, y + down * size);
    for (const [left, down] of half.toReversed()) pen.lineTo(x - left * size, y + down * size);
    pen.closePath();
  }

  /**
   * Places the two sides of a split in the two halves of a picture.
   * @param {Network} network
   * @param {number} number of a member, the server or the tracker
   * @param {{width: number, height: number, rem: number}} size of the picture
   * @returns {number[]} x and y
   */
  function placeApart(network, number, {width, height, rem}) {
    if (number === SERVER) return network.kind === 'server' ? [width / 4, height / 2] : [width - 2.2 * rem, 1.5 * rem];
    const isCutOff = network.cutOff.includes(number), top = network.kind === 'hybrid' ? 2.5 * rem : 0;
    const side = network.members.map(member => member.number)
      .filter(other => network.cutOff.includes(other) === isCutOff);
    const turn = 2 * Math.PI * side.indexOf(number) / side.length - Math.PI / 2, down = (height - top) / 2;
    return [
      width * (isCutOff ? .75 : .25) + (width / 4 - 2.2 * rem) * Math.cos(turn),
      top + down + (down - 1.4 * rem) * Math.sin(turn)
    ];
  }
