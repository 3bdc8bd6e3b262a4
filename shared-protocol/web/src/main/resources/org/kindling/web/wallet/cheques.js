// The payer's side of tabs: opening one, paying from it without a connection, and getting the rest back.
import {addressOf, hex, payees} from '../kindling/index.js';
import {browserStore} from '../kindling/stores.js';
import {ChequeBook, giveNotice, openTab, parseCheque, tabState} from '../kindling/tabs.js';
import {camera, codeIn, linkTo} from './camera.js';
import {VERBATIM, button, confirmation, field, fill, folded, form, h, open, p, part} from './dom.js';
import {actingFor, amountPart, creditNote, memberPart, reviewScreen, today} from './fields.js';
import {framesOf} from './frames.js';
import {t, when} from './language.js';
import {goHome} from './navigation.js';
import {demand} from './refusals.js';
import {qr, shared} from './sharing.js';
import {sendOrPassOn} from './signing.js';

/** @typedef {import('./wallet.js').Wallet} Wallet */
/** @typedef {import('./dom.js').Screen} Screen */
/** @typedef {import('./dom.js').Child} Child */
/** @typedef {import('../kindling/tabs.js').PayerTab} OwnTab */

const DAY_MILLIS = 86_400_000;
const USUAL_DAYS = 30;
const FRAME_MILLIS = 700;

/** @param {Wallet} wallet */
export const bookOf = ({client, key, account}) =>
  new ChequeBook(client, key, browserStore(`cheques-${hex(account)}`), {account});

/** @type {(wallet: Wallet, tab: OwnTab) => string} */
const payeeOf = (wallet, tab) => wallet.label(wallet.client.parseAddress(tab.payee));

/** @param {OwnTab} tab */
const stateText = tab =>
  tab.noticeEndsMillis
    ? t('restComes', {time: when(tab.noticeEndsMillis)})
    : t(tabState(tab) === 'open' ? 'untilTime' : 'endedOn', {time: when(tab.untilMillis)});

/** @type {(wallet: Wallet) => Screen} */
export function tabsScreen(wallet) {
  const list = h('ul', {class: 'list'});
  /** @param {OwnTab} tab */
  const line = tab =>
    h(
      'li',
      {},
      h('strong', {}, payeeOf(wallet, tab)),
      h('strong', {}, wallet.amount(tab.left)),
      p(stateText(tab), 'quiet'),
      button(t('open'), () => open(tabScreen(wallet, tab.id)))
    );
  const show = part(list, () => wallet.pledges.tabs.map(line));
  return {
    title: t('tabs'),
    onChange: () => show(wallet.pledges.tabs.map(tab => [tab.id, tab.left, stateText(tab)])),
    content: [p(t('tabsHow')), list, button(t('newTab'), async () => open(await newTabScreen(wallet)), 'main')]
  };
}

/** @type {(wallet: Wallet) => Promise<Screen>} */
async function newTabScreen(wallet) {
  if (!wallet.members.length) await wallet.loadMembers();
  const {account, client, key} = wallet;
  const others = payees(wallet.members).filter(member => member.address !== wallet.address);
  const who = client.charter.rules.membership && memberPart(wallet, t('tabAt'), others);
  const address = h('input', {...VERBATIM, required: ''});
  const amount = amountPart(wallet);
  const usual = new Date(Date.parse(today()) + USUAL_DAYS * DAY_MILLIS).toISOString().slice(0, 10);
  const lastDay = h('input', {type: 'date', required: '', min: today(), value: usual});
  const review = () => {
    const payee = client.parseAddress(who ? who.read().address : address.value.trim());
    const units = amount.read();
    demand(hex(payee) !== hex(addressOf(account)), t('chooseSomebody'));
    demand(units <= wallet.available, t('haveOnly', {amount: wallet.amount(wallet.available)}));
    const untilMillis = new Date(`${lastDay.value}T23:59:59`).getTime();
    const payload = openTab({payer: account, signer: key.publicKey, payee, amount: units, untilMillis});
    open(
      reviewScreen(wallet, {
        account,
        units,
        rows: [
          [t('tabAt'), who ? wallet.label(payee) : client.addressText(payee)],
          [t('until'), when(untilMillis)]
        ],
        notes: [
          p(t('tabBinds')),
          creditNote(wallet, account, units),
          !navigator.serviceWorker?.controller && p(t('keepPageOpen'), 'bad')
        ],
        label: t('openTheTab'),
        action: () => sendOrPassOn(wallet, payload)
      })
    );
  };
  const payee = who ? who.content : [field(t('address'), address)];
  return {
    title: t('newTab'),
    content: [
      actingFor(wallet, account),
      form(t('review'), review, ...payee, ...amount.content, field(t('tabLastDay'), lastDay))
    ]
  };
}

/** @type {(wallet: Wallet, id: string) => Screen} */
export function tabScreen(wallet, id) {
  const present = () => wallet.pledges.tabs.find(each => each.id === id);
  let tab = present();
  demand(tab, t('tabClosed'));
  const first = tab;
  const price = amountPart(wallet, t('price'));
  const pay = async () => {
    const [units, {left}] = [price.read(), tab ?? first];
    demand(units <= left, t('tabHasOnly', {amount: wallet.amount(left)}));
    const cheque = await bookOf(wallet).pay(id, units);
    paying.reset();
    await wallet.pledges.read();
    open(chequeScreen(wallet, tab ?? first, cheque));
  };
  const paying = form(t('showCode'), pay, ...price.content);
  const card = h('section', {class: 'card'});
  const showCard = part(card, () =>
    tab
      ? [p(t('leftInTab'), 'quiet'), p(wallet.amount(tab.left), 'amount'), p(stateText(tab), 'quiet')]
      : [p(t('tabClosed'))]
  );
  const more = h('div', {class: 'stack'});
  const showMore = part(more, () => (tab ? otherActions(wallet, tab) : []));
  const onChange = () => {
    tab = present();
    const state = tab && [tab.left, tab.cheque, stateText(tab)];
    paying.hidden = !tab || tabState(tab) !== 'open' || !tab.left;
    showCard([state]);
    showMore([state, Boolean(tab?.proof)]);
  };
  return {title: t('tabAtName', {name: payeeOf(wallet, first)}), onChange, content: [card, paying, more]};
}

/** @type {(wallet: Wallet, tab: OwnTab) => Child[]} */
function otherActions(wallet, tab) {
  const {cheque} = tab;
  const state = tabState(tab);
  const last = cheque && parseCheque(cheque);
  const days = Math.ceil(tab.noticeMillis / DAY_MILLIS);
  return [
    state === 'over' && p(t('restHow', {days})),
    state === 'over' && confirmation(t('askForRest'), () => sendOrPassOn(wallet, giveNotice(tab))),
    last &&
      last.total > tab.paid &&
      button(t('lastCode', {amount: wallet.amount(last.amount)}), () => open(chequeScreen(wallet, tab, cheque))),
    state === 'open' && button(t('scanTill'), () => open(resumeScreen(wallet))),
    state === 'open' && proofButton(tab)
  ];
}

/** @type {(wallet: Wallet, tab: OwnTab, cheque: string) => Screen} */
function chequeScreen(wallet, tab, cheque) {
  const amount = wallet.amount(parseCheque(cheque).amount);
  const takeBack = async () => {
    demand(await bookOf(wallet).takeBack(cheque), t('cannotTakeBack'));
    await wallet.pledges.read();
    history.back();
  };
  return {
    title: t('toName', {name: payeeOf(wallet, tab)}),
    content: [
      p(amount, 'amount'),
      qr(linkTo('till', cheque), t('codeFor', {amount})),
      button(t('tillAccepted'), goHome, 'main'),
      confirmation(t('takeBack'), takeBack, ''),
      folded(
        t('tillRefuses'),
        h('div', {class: 'stack'}, proofButton(tab), button(t('scanTill'), () => open(resumeScreen(wallet))))
      ),
      folded(t('asText'), shared(cheque, t('codeFor', {amount}), {isBare: true}))
    ]
  };
}

/**
 * After a restore, or a purchase with another device, the till has a later total than this wallet.
 * @type {(wallet: Wallet, link?: string) => Screen}
 */
export function resumeScreen(wallet, link = '') {
  /** @param {string} text */
  const take = async text => {
    await bookOf(wallet).resume(text);
    await wallet.pledges.read();
    const screen = tabScreen(wallet, parseCheque(text).tab);
    goHome();
    open({...screen, content: [h('p', {class: 'good', role: 'status'}, t('resumed')), ...screen.content]});
    return true;
  };
  const code = h('input', {...VERBATIM, required: '', value: codeIn(link)});
  const typing = form(t('continue'), () => take(codeIn(code.value)), field(t('code'), code));
  return {
    title: t('scanTill'),
    content: [p(t('scanTillHow')), ...(link ? [] : camera(take)), typing]
  };
}

/** @param {OwnTab} tab */
const proofButton = ({proof}) => proof && button(t('showTabProof'), () => open(proofScreen(proof)));

/** @type {(proof: string) => Screen} */
function proofScreen(proof) {
  const frames = framesOf(proof);
  const frame = h('div', {class: 'stack'});
  let position = 0;
  const next = () => {
    const label = t('partOf', {position: position + 1, count: frames.length});
    const old = frame.querySelector('canvas');
    fill(frame, qr(linkTo('till', frames[position]), label), p(label, 'quiet'));
    // Safari limits the memory of all canvases, and frees it late.
    if (old) old.width = 0;
    position = (position + 1) % frames.length;
  };
  next();
  const timer = setInterval(() => (frame.isConnected ? next() : clearInterval(timer)), FRAME_MILLIS);
  if (matchMedia('(prefers-reduced-motion)').matches) clearInterval(timer);
  const step = button(t('nextPart'), () => {
    clearInterval(timer);
    next();
  });
  return {
    title: t('tabProof'),
    content: [p(t('tabProofHow')), frame, step, folded(t('asText'), shared(proof, t('tabProof'), {isBare: true}))]
  };
}
