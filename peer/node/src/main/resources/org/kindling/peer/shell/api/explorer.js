  /* Lookup of blocks, transactions and accounts. The part of the address after # says what is shown, so that links can be sent and the back button works. */
  const ASSURANCES = {
    pending: 'pending: in no block yet', available: 'in a block that a heavier branch may still replace', justified: 'in a block that will soon be final',
    final: 'final: cannot be reverted', conflict: 'in conflict: a contradicting block is final elsewhere', dropped: 'dropped: in no block, and no longer valid'
  };
  const UNAVAILABLE = 503, HISTORY_COUNT = 20, RECORD_CHARACTERS = 600, NUMBERS = ['Height', 'Transactions', 'Fee', 'Amount', 'Sent', 'Received', 'Number', 'Posts'];
  const full = (text, href) => [text, 'long id', href];
  const plain = text => [text, 'long'];
  const when = time => new Date(time).toLocaleString([], {hourCycle: 'h23', dateStyle: 'medium', timeStyle: 'medium'});
  const account = address => full(address, '#account/' + address);
  const assuranceOf = one => ASSURANCES[one.status] || 'not on the best chain';

  /* What a block or transaction has reached, with the time, and what it has not. Without validators nothing becomes final. */
  function progress(one, start) {
    const hasValidators = !at('finality').hidden || one.backing !== undefined || ['justified', 'final', 'conflict'].includes(one.status);
    const isIn = one.status !== 'pending', isFinal = one.status === 'final';
    const finality = one.finalAt ? when(one.finalAt) : one.finalBefore ? 'before ' + when(one.finalBefore) : isFinal ? 'time unknown' : isIn ? 'not yet; ' + counted(one.depth, 'block') + ' deep' : 'not yet';
    return [[start, isIn, isIn ? when(one.time) : 'not yet'],
      ...hasValidators ? [['Justified', isFinal || one.status === 'justified', isFinal || one.status === 'justified' ? 'more than two thirds voted for it' : isIn ? Math.floor(100 * one.backing) + ' % voted for it' : 'not yet']] : [],
      ...hasValidators ? [['Final', isFinal, finality]] : isIn ? [[counted(one.depth, 'block') + ' deep', true, 'no validators, so never final']] : []];
  }

  async function showBlock(ref) {
    await loadWords();
    const found = await get('/v1/blocks/' + encodeURIComponent(ref));
    return {
      title: 'Block ' + found.height, steps: found.onBestChain ? progress(found, 'Made') : [], isSettled: found.status === 'final',
      facts: [['Status', plain(assuranceOf(found))], ...found.onBestChain ? [] : [['Made', plain(when(found.time))]], ['Id', full(found.id)], ['Parent', full(found.parent, found.height ? '#block/' + found.parent : undefined)], ['Made by', account(found.producer)]],
      heads: ['Transaction', 'What', 'From', 'Fee'],
      items: found.transactions.map(one => [[short(one.id), 'short id', '#transaction/' + one.id], plain(deed(one)), [named(one.sender), 'short id', '#account/' + one.sender], [money(one.fee), 'short n']]),
      otherwise: 'No transactions.'
    };
  }

  /* Never ends in half a character. */
  const shortened = (text, max = RECORD_CHARACTERS) => text.length > max ? text.slice(0, max).replace(/[\ud800-\udbff]$/, '') + '…' : text;

  /* The content of a record as text, or else as hexadecimal digits; always shortened. */
  function preview(hex) {
    const bytes = Uint8Array.from(hex.match(/../g) || [], pair => parseInt(pair, 16)), whole = ' (' + counted(bytes.length, 'byte') + ')';
    try {
      const text = new TextDecoder('utf-8', {fatal: true}).decode(bytes);
      return isolated(shortened(text)) + whole;
    } catch (notText) {
      return shortened(hex) + whole;
    }
  }

  async function showTransaction(id) {
    await loadWords();
    const found = await get('/v1/txs/' + id);
    const optional = [['Reason', found.reason], ['Record', found.recordHex && !found.payment && !found.fileRecord ? preview(found.recordHex) : undefined], ['Reference', found.reference], ['Nonce', found.nonce], ['Fee', found.fee && money(found.fee)], ['SHA-256 of the file', found.notarised], found.expiresAt ? ['Valid until', found.expiresAt] : ['Valid until block', found.expiry]];
    return {
      title: 'Transaction ' + short(id), steps: found.status === 'dropped' ? [] : progress(found, 'In a block'), isSettled: found.status === 'final',
      facts: [['Status', plain(assuranceOf(found))], ['Id', full(id)], ...found.block ? [['Block', full(found.height, '#block/' + found.block)]] : [],
        ...found.sender ? [['From', account(found.sender)], ['What', plain(deed(found))]] : [], ...optional.filter(([, value]) => value !== undefined).map(([name, value]) => [name, plain(value)])],
      heads: ['Recipient', 'Amount'],
      items: (found.payments || []).map(one => [account(one.to), [money(one.amount), 'short n']])
    };
  }

  async function showAccount(address, before) {
    await loadWords();
    const [found, history] = await Promise.all([get('/v1/accounts/' + encodeURIComponent(address)), get('/v1/accounts/' + encodeURIComponent(address) + '/history?count=' + HISTORY_COUNT + (before ? '&before=' + before : ''))]);
    return {
      title: 'Account', facts: [['Address', full(found.address)], ...words.names.has(found.address) ? [['Name', plain(named(found.address))]] : [], ['Balance', plain(found.debt ? '−' + money(found.debt) : money(found.balance))], ['Transactions sent', plain(found.nonce)]],
      heads: ['Time', 'Transaction', 'With', 'Sent', 'Received', 'Reference'],
      items: history.lines.map(one => [[when(one.time), 'short'], one.kind === 'reward' ? ['block reward', 'short', '#block/' + one.block] : [short(one.id), 'short id', '#transaction/' + one.id],
        one.from ? [named(one.from), 'short id', '#account/' + one.from] : one.to ? [one.to.map(named).join(', '), 'long id', one.to.length === 1 ? '#account/' + one.to[0] : undefined] : [''],
        [one.sent ? money(one.sent) : '', 'short n'], [one.received ? money(one.received) : '', 'short n'], plain(one.reference || (one.notarised ? 'notarises ' + one.notarised : ''))]),
      otherwise: 'No transactions yet.', more: history.next && '#account/' + address + '/' + history.next
    };
  }

  async function showBlocks(from) {
    const {blocks} = await get('/v1/blocks?count=' + HISTORY_COUNT + (from ? '&from=' + from : '')), last = blocks[blocks.length - 1];
    return {title: 'Blocks', facts: [], heads: ['Height', 'Time', 'Id', 'Made by', 'Transactions', 'Status'], items: blocks.map(block), more: last && last.height > 1 && '#blocks/' + (last.height - 1)};
  }

  /* A number is a height, 40 hexadecimal digits are a peer, 64 are a transaction, a notarised file or else a block, and everything else is a name or an address. */
  async function resolve(text) {
    if (/^[0-9]+$/.test(text)) return '#block/' + text;
    if (/^[0-9a-f]{40}$/i.test(text)) return '#peer/' + text.toLowerCase();
    if (!/^[0-9a-f]{64}$/i.test(text)) {
      await loadWords();
      const called = [...words.names].filter(([, name]) => name.toLowerCase() === text.toLowerCase());
      return '#account/' + (called.length === 1 ? called[0][0] : text.toLowerCase());
    }
    const isTransaction = await get('/v1/txs/' + text.toLowerCase()).then(() => true, error => error.status === UNAVAILABLE && get('/v1/blocks/' + text.toLowerCase()).then(() => false, () => true));
    const [notarisation] = isTransaction ? [] : await get('/v1/notarisations/' + text.toLowerCase()).then(found => found.transactions, () => []);
    if (notarisation) return '#transaction/' + notarisation.id;
    return (isTransaction ? '#transaction/' : '#block/') + text.toLowerCase();
  }

  const VIEWS = {block: showBlock, transaction: showTransaction, account: showAccount, blocks: showBlocks};

  function showSteps(steps) {
    at('steps').hidden = !steps.length;
    const said = JSON.stringify(steps);
    if (at('steps').said === said) return;
    at('steps').said = said;
    at('steps').replaceChildren(...steps.map(([name, isReached, detail]) => {
      const step = document.createElement('li'), label = step.appendChild(document.createElement('strong'));
      step.className = isReached ? 'reached' : '';
      label.textContent = (isReached ? '✓ ' : '○ ') + name;
      step.append(' ' + detail);
      return step;
    }));
  }

  function showHeads(names) {
    const known = [...at('item-heads').children].map(head => head.textContent);
    if (known.join() === names.join()) return;
    at('item-heads').replaceChildren(...names.map(name => {
      const head = document.createElement('th');
      head.role = 'columnheader';
      head.className = NUMBERS.includes(name) ? 'n' : '';
      head.textContent = name;
      return head;
    }));
  }

  /* Everything but a final block or transaction is read again with each refresh of the page. */
  let isFoundSettled = true;

  async function showFound(isRefresh) {
    const place = location.hash, [kind, ...rest] = place.slice(1).split('/').map(decodeURIComponent), view = VIEWS[kind];
    at('found').hidden = !view;
    isFoundSettled = true;
    if (!view) return;
    let found;
    try {
      found = await view(...rest);
      put('found-note', '');
    } catch (error) {
      const isSilent = isSilence(error), isUnavailable = error.status === UNAVAILABLE;
      isFoundSettled = false;
      if (isRefresh && isSilent) return;
      found = {title: isSilent ? 'No answer' : isUnavailable ? 'Not available yet' : 'Not found', facts: [], items: [], heads: [], isSettled: !isSilent && !isUnavailable};
      put('found-note', isSilent ? 'The peer does not answer. This page retries automatically.' : error.message);
    }
    if (location.hash !== place) return;
    isFoundSettled = !!found.isSettled;
    put('found-title', found.title);
    showSteps(found.steps || []);
    fill('facts', found.facts.map(([name, value]) => [[name, 'short'], value]), '');
    const actions = found.actions || [];
    if (!isRefresh || actions.map(([name]) => name).join('') !== at('actions').textContent) at('actions').replaceChildren(...actions.map(([name, act]) => button(name, act)));
    showHeads(found.heads);
    at('facts-table').hidden = !found.facts.length;
    at('items-table').hidden = !found.items.length && !found.otherwise;
    fill('items', found.items, found.otherwise || '');
    at('more').hidden = !found.more;
    put('more', found.moreLabel || 'Older');
    if (found.more) at('more').href = found.more;
    if (!isRefresh) at('found-title').focus();
  }

  at('search').onsubmit = async event => {
    event.preventDefault();
    const text = at('query').value.trim();
    if (!text) return;
    const target = await resolve(text);
    if (location.hash === target) showFound();
    location.hash = target;
  };
  addEventListener('hashchange', () => showFound());

  /* An alarm stays until it is dismissed; the same one again only counts. */
  const raised = new Map();
  function raise(text) {
    const known = raised.get(text);
    if (known) {
      known.count++;
      known.label.textContent = clock(Date.now()) + '  ' + text + ' (' + known.count + ' times)';
      return;
    }
    const line = document.createElement('li'), label = line.appendChild(document.createElement('span')), button = line.appendChild(document.createElement('button'));
    label.textContent = clock(Date.now()) + '  ' + text;
    button.type = 'button';
    button.textContent = 'Dismiss';
    button.onclick = () => {
      raised.delete(text);
      line.remove();
      at('alarms').hidden = !raised.size;
    };
    raised.set(text, {count: 1, label});
    at('alarm-list').append(line);
    at('alarms').hidden = false;
  }
