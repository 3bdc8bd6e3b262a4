// This device as the till of an account: it takes the codes of payers without a connection, and settles them later.
import {addressOf, fromHex} from '../kindling/index.js';
import {browserStore} from '../kindling/stores.js';
import {parseCheque, tabState} from '../kindling/tabs.js';
import {Till, isRent} from '../kindling/till.js';
import {camera, codeIn, linkTo} from './camera.js';
import {VERBATIM, button, choice, confirmation, field, fill, folded, form, h, open, p, part} from './dom.js';
import {actingFor, reviewScreen} from './fields.js';
import {collected} from './frames.js';
import {t, when} from './language.js';
import {goHome} from './navigation.js';
import {demand, hasCode, sentence} from './refusals.js';
import {qr, shared} from './sharing.js';

/** @typedef {import('./wallet.js').Wallet} Wallet */
/** @typedef {import('./dom.js').Screen} Screen */
/** @typedef {import('./dom.js').Child} Child */
/** @typedef {import('../kindling/till.js').TillTab} TillTab */

const CHEQUE_PREFIX = 'kindling-cheque:';
const PROOF_PREFIX = 'kindling-tab:';
/** The camera app opens each frame of a proof in a new page. */
const FRAMES = 'kindling-wallet-frames';

/** @type {(wallet: Wallet, account: string) => Till} */
export const tillOf = (wallet, account) =>
  new Till(wallet.client, browserStore(`till-${account}`), {
    account: fromHex(account),
    send: (payload, ticket) => wallet.outbox.add(payload, fromHex(account), ticket)
  });

/** @type {(wallet: Wallet, tab: TillTab) => string} */
const payerOf = (wallet, tab) => wallet.label(wallet.client.parseAddress(tab.payer));

/** @type {(wallet: Wallet | undefined, link?: string) => Screen} `link`: what the camera app has read */
export function tillScreen(wallet, link) {
  const account = wallet?.pledges.tillAccount;
  if (wallet && account) return sellingScreen(wallet, account, codeIn(link ?? ''));
  if (wallet && !link) return setUpScreen(wallet);
  const code = shared(codeIn(link ?? ''), t('code'), {isBare: true});
  return {title: t('till'), content: [p(t('notTheTill'), 'bad'), code]};
}

/** @type {(wallet: Wallet) => Screen} */
function setUpScreen(wallet) {
  const account = choice(wallet.accounts.map(key => [key, wallet.label(addressOf(fromHex(key)))]));
  const begin = async () => {
    navigator.storage?.persist?.();
    await wallet.pledges.setTill(account.value, true);
    goHome();
    open(tillScreen(wallet));
  };
  return {
    title: t('till'),
    content: [
      p(t('tillHow')),
      p(t('oneTill'), 'card'),
      form(t('beTill'), begin, wallet.accounts.length > 1 && field(t('account'), account))
    ]
  };
}

/** @type {(wallet: Wallet, account: string, linked: string) => Screen} */
function sellingScreen(wallet, account, linked) {
  const {symbol} = wallet.client.unit;
  const price = h('input', {inputmode: 'decimal', autocomplete: 'off', class: 'total'});
  const code = h('input', {...VERBATIM, required: ''});
  const result = h('div', {class: 'stack', role: 'status'});
  const readPrice = () => {
    demand(price.value.trim(), t('priceFirst'));
    const units = wallet.parseAmount(price.value);
    demand(units > 0, t('amountZero'));
    return units;
  };
  /** @param {string} scanned */
  const take = async scanned => {
    const {text, parts, count} = collected(JSON.parse(localStorage.getItem(FRAMES) ?? '[]'), scanned);
    localStorage.setItem(FRAMES, JSON.stringify(parts));
    if (text === undefined) {
      const progress = t('partsRead', {have: parts.length, count});
      if (result.textContent !== progress) fill(result, p(progress, 'card'));
      return false;
    }
    fill(result);
    const {isPaid, content} = await verdict(wallet, tillOf(wallet, account), text, readPrice);
    if (isPaid) price.value = '';
    fill(result, ...content);
    scrollTo(0, 0);
    navigator.vibrate?.(isPaid ? 80 : [200, 100, 200]);
    // Not awaited: the seller goes on at once, and a late change of focus would cut the next price in two.
    wallet.pledges.read().finally(() => wallet.refresh());
    return true;
  };
  const typed = async () => {
    const text = codeIn(code.value);
    // The code stays in its field until there is a price.
    if (text.startsWith(CHEQUE_PREFIX)) readPrice();
    code.value = '';
    await take(text);
    (price.value ? code : price).focus({preventScroll: true});
  };
  // The result of one purchase must not pass for that of the next.
  price.addEventListener('input', () => fill(result));
  price.addEventListener('keydown', press => {
    if (press.key !== 'Enter') return;
    press.preventDefault();
    if (code.value) submit?.click();
    else code.focus();
  });
  const checking = form(t('check'), typed, field(t('scannerCode'), code));
  const submit = checking.querySelector('button');
  if (linked.startsWith(CHEQUE_PREFIX)) {
    code.value = linked;
    fill(result, p(t('codeWaits'), 'card'));
  } else {
    submit?.classList.remove('main');
    if (linked) take(linked).catch(error => fill(result, p(sentence(error), 'bad')));
  }
  const state = h('section', {class: 'card stack'});
  const showState = part(state, () => settlement(wallet));
  const storage = h('p', {class: 'quiet'});
  Promise.resolve(navigator.storage?.persisted?.()).then(isKept => isKept || fill(storage, t('mayBeDeleted')));
  return {
    title: t('till'),
    onChange: () => showState(settlement(wallet).map(line => line && line.textContent)),
    content: [
      result,
      actingFor(wallet, fromHex(account)),
      field(symbol ? `${t('price')} (${symbol})` : t('price'), price),
      ...camera(take, () => fill(result)),
      checking,
      state,
      button(t('tillTabs'), () => open(tillTabsScreen(wallet, account))),
      p(t('oneTill'), 'quiet'),
      storage,
      !navigator.serviceWorker?.controller && p(t('keepPageOpen'), 'quiet')
    ]
  };
}

/**
 * Takes a cheque or the proof of a tab.
 * @type {(wallet: Wallet, till: Till, text: string, price: () => number) =>
 *     Promise<{isPaid?: boolean, content: Child[]}>}
 */
async function verdict(wallet, till, text, price) {
  try {
    if (text.includes(PROOF_PREFIX)) {
      return {content: [p(t('tabLearnt', {name: payerOf(wallet, await till.learn(text))}), 'card')]};
    }
    const {tab, amount, unseen} = await till.accept(text, price()).catch(async error => {
      // With a connection, a tab that is new needs no proof from its payer.
      if (!hasCode(error, 'unknown-tab') || wallet.failure) throw error;
      await till.sync().catch(() => undefined);
      return till.accept(text, price());
    });
    const lines = [p(t('tillPaid'), 'amount'), p(wallet.amount(amount), 'amount'), p(payerOf(wallet, tab), 'total')];
    const earlier = unseen > 0 && p(t('unseenPurchases', {amount: wallet.amount(unseen)}));
    return {isPaid: true, content: [h('div', {class: 'verdict paid'}, ...lines), earlier]};
  } catch (error) {
    const {latest, values} = /** @type {Partial<import('../kindling/till.js').ChequeRefusal>} */ (error);
    // Only these refusals come after the check of the signature.
    const isSigned = hasCode(error, 'cheque-used', 'stale-cheque', 'wrong-price', 'tab-overdrawn');
    const tab = isSigned && wallet.pledges.tillTabs.find(each => each.id === parseCheque(text).tab);
    const reason = hasCode(error, 'wrong-price')
      ? t('otherPrice', {amount: wallet.amount(values?.amount ?? 0)})
      : sentence(error);
    const lines = [p(t('tillRefused'), 'amount'), tab && p(payerOf(wallet, tab), 'total'), p(reason)];
    const handedBack = latest && [
      p(t('handBackHow')),
      qr(linkTo('tab', latest), t('tillCode')),
      folded(t('asText'), shared(latest, t('tillCode'), {isBare: true}))
    ];
    const isMissed = tab && tab.collectable < tab.total && hasCode(error, 'cheque-used');
    const isLate = (isMissed || hasCode(error, 'tab-over')) && text.includes(CHEQUE_PREFIX);
    const last = isLate && lastCodePart(wallet, till, text);
    return {content: [h('div', {class: 'verdict refused'}, ...lines), ...(handedBack || []), last]};
  }
}

/**
 * Only on request, because a new purchase that is refused must not be collected.
 * @type {(wallet: Wallet, till: Till, text: string) => HTMLElement}
 */
function lastCodePart(wallet, till, text) {
  const card = h('div', {class: 'card stack'});
  const take = async () => {
    const tab = await till.resume(text);
    fill(card, p(t('lastCodeTaken', {name: payerOf(wallet, tab), amount: wallet.amount(tab.total)})));
    await wallet.pledges.read();
    wallet.refresh();
  };
  fill(card, p(t('lastCodeHow')), confirmation(t('takeLastCode'), take, ''));
  return card;
}

/** @type {(wallet: Wallet) => (HTMLElement | false)[]} */
function settlement(wallet) {
  const {unsettled, tillTabs, tillFailure} = wallet.pledges;
  const failure = wallet.failure ?? tillFailure;
  const owing = tillTabs.filter(tab => tab.unsettled);
  const ends = owing
    .filter(tab => !tab.isClosed || tab.isInDoubt)
    .map(tab => tab.noticeEndsMillis || tab.untilMillis + tab.noticeMillis);
  return [
    !owing.length && !wallet.pledges.losses.length && p(t('allSettled'), 'good'),
    unsettled > 0 && p(t('unsettled', {amount: wallet.amount(unsettled)})),
    unsettled > 0 && p(t('onlineBy', {time: when(Math.min(...ends))})),
    ...wallet.pledges.losses.map(loss => p(loss, 'bad')),
    Boolean(failure) && p(sentence(failure), 'quiet')
  ];
}

/** @type {(wallet: Wallet, account: string) => Screen} */
function tillTabsScreen(wallet, account) {
  const {pledges} = wallet;
  const list = h('ul', {class: 'list'});
  const alive = () => pledges.tillTabs.filter(tab => !tab.isClosed);
  /** @param {TillTab} tab */
  const line = tab =>
    h(
      'li',
      {},
      h('strong', {}, payerOf(wallet, tab)),
      h('strong', {}, wallet.amount(tab.left)),
      p(t(tabState(tab) === 'open' ? 'untilTime' : 'endedOn', {time: when(tab.untilMillis)}), 'quiet'),
      tab.unsettled > 0 && p(t('unsettled', {amount: wallet.amount(tab.unsettled)})),
      tab.isClosing
        ? p(t('beingClosed'), 'quiet')
        : wallet.signersNeeded(fromHex(account)) === 1 &&
            !isRent(tab) &&
            button(t('closeTab'), () => open(closingScreen(wallet, account, tab)))
    );
  const show = part(list, () => (alive().length ? alive().map(line) : [h('li', {}, t('nothingYet'))]));
  const stop = async () => {
    await pledges.read();
    demand(!pledges.unsettled, t('settleFirst', {amount: wallet.amount(pledges.unsettled)}));
    await pledges.setTill(account, false);
    goHome();
  };
  return {
    title: t('tillTabs'),
    onChange: () => show(alive().map(tab => [tab.id, tab.left, tab.unsettled, tab.isClosing])),
    content: [p(t('leftInTab'), 'quiet'), list, confirmation(t('stopTill'), stop, '')]
  };
}

/** @type {(wallet: Wallet, account: string, tab: TillTab) => Screen} */
const closingScreen = (wallet, account, tab) =>
  reviewScreen(wallet, {
    account: fromHex(account),
    units: tab.left,
    rows: [[t('to'), payerOf(wallet, tab)]],
    notes: [
      p(t('closeHow')),
      !tab.cheque && p(t('closeUnserved'), 'bad'),
      tab.collectable < tab.total &&
        p(t('codeNeeded', {name: payerOf(wallet, tab), amount: wallet.amount(tab.total - tab.collectable)}), 'bad')
    ],
    label: t('closeTab'),
    async action() {
      await tillOf(wallet, account).close(tab.id);
      await wallet.pledges.read();
      wallet.refresh();
      history.back();
    }
  });
