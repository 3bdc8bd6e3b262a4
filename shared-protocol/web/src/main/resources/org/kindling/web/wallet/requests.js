// Requests and standing orders: what waits for an answer, the lists, and the answers.
import {
  addressOf,
  charges,
  fromHex,
  fundsOf,
  hex,
  isOpen,
  isUnanswered,
  listRequests,
  payloads,
  requestId,
  schedules,
  termsOf,
  transactionOf
} from '../kindling/index.js';
import {asTold, isPayable} from '../kindling/requests.js';
import {askScreen, oldRulesNote, orderScreen, overlapNote} from './asking.js';
import {isForTreasury} from './books.js';
import {CHARGE_WORDS, purposeRows, purposeText, scheduleText, termsText} from './deeds.js';
import {button, confirmation, facts, folded, h, open, p} from './dom.js';
import {actingFor, creditNote, reviewScreen} from './fields.js';
import {fileLinks, filesPart} from './files.js';
import {day, t} from './language.js';
import {onDemand} from './modules.js';
import {demand} from './refusals.js';
import {importedBefore, requestsOf, twinOf, withUnsent} from './repeats.js';
import {message, page} from './sharing.js';
import {sendOrPassOn} from './signing.js';

/** @typedef {import('./wallet.js').Wallet} Wallet */
/** @typedef {import('./dom.js').Screen} Screen */
/** @typedef {import('../kindling/requests.js').ProvenRequest} ProvenRequest */

const STATE_WORDS = {
  unknown: '',
  open: t('stateOpen'),
  overdue: t('stateOverdue'),
  active: t('stateActive'),
  paid: t('statePaid'),
  declined: t('stateDeclined'),
  withdrawn: t('stateWithdrawn'),
  stopped: t('stateStopped')
};

/** @param {ProvenRequest} request */
export const isAlive = ({paid, periods}) => paid < periods;

/** @type {(wallet: Wallet, request: ProvenRequest) => string} */
function stateText(wallet, request) {
  const {state, arrears, cosigned} = request;
  if (isPayable(request) && cosigned.length) {
    return t(cosigned.includes(hex(wallet.key.publicKey)) ? 'waitsForOthers' : 'waitsForSignature');
  }
  const stage = state === 'active' && isPayable(request) ? t('agreeAgain') : STATE_WORDS[state];
  if (!termsOf(request).schedule.months) return stage;
  const word = isUnanswered(request) ? t('notAgreed') : stage;
  return arrears ? `${word} · ${t('amountDue', {amount: wallet.amount(arrears)})}` : word;
}

/**
 * @param {Wallet} wallet
 * @param {ProvenRequest} request
 * @param {Uint8Array} account from whose side it is seen
 */
export function requestLine(wallet, request, account) {
  const {payer, payee, amount, purpose, schedule} = termsOf(request);
  const title =
    hex(payer) !== hex(account)
      ? wallet.label(addressOf(payer))
      : wallet.isOwn(payer)
        ? t('toName', {name: wallet.label(payee)})
        : t('fromTo', {from: wallet.label(addressOf(payer)), to: wallet.label(payee)});
  const isCharged = isAlive(request) && isForTreasury(wallet, termsOf(request));
  const charge = isCharged && charges.chargeOf(termsOf(request));
  const note = charge ? CHARGE_WORDS[charge] : termsText({purpose, schedule});
  const isToAnswer = hex(payer) === hex(account) && request.state === 'open' && !request.cosigned.length;
  const state = isToAnswer && !schedule.months ? t('payOrDecline') : stateText(wallet, request);
  const hasOwnScreen = charge || (isCharged && isPayable(request));
  const show = async () => {
    const screen = hasOwnScreen ? (await onDemand(import('./charging.js'))).chargeScreen : requestScreen;
    open(await screen(wallet, request, account));
  };
  return h(
    'li',
    {},
    h('strong', {}, title),
    h('strong', {}, wallet.amount(amount)),
    note && p(note),
    button(`${hasOwnScreen ? t('details') : state} ›`, show, request.arrears ? 'plain bad' : 'plain'),
    ...fileLinks(wallet, [request.id])
  );
}

/** Leads from a new payment to an equal one that waits. @type {(wallet: Wallet, request: ProvenRequest) => Node} */
export const waitingButton = (wallet, request) =>
  button(t('openWaiting'), async () => open(await requestScreen(wallet, request, termsOf(request).payer)), 'main');

/** What the accounts of this wallet should answer or have not paid, unless an answer is on its way. */
export function waiting(/** @type {Wallet} */ wallet) {
  const {requests = [], outbox} = wallet.stored;
  const answered = outbox.filter(isOpen).flatMap(entry => {
    const {body} = transactionOf(entry);
    const answer = body.answer ?? body.cosign?.answer;
    return answer ? [requestId(answer.request)] : [];
  });
  /** @param {ProvenRequest} request */
  const needsMoney = request =>
    !isForTreasury(wallet, termsOf(request)) &&
    request.arrears > 0 &&
    termsOf(request).amount > fundsOf(wallet.stored.proven ?? {units: 0});
  return requests.map(asTold).filter(each => !answered.includes(each.id) && (isPayable(each) || needsMoney(each)));
}

/** @type {(wallet: Wallet, request: ProvenRequest, account: Uint8Array) => Promise<Screen>} */
async function requestScreen(wallet, request, account) {
  const terms = termsOf(request);
  const {payer, payee, amount, purpose, schedule} = terms;
  const {state, paid, periods, arrears, cosigned, prepaid} = request;
  const isPayer = hex(payer) === hex(account);
  const isOrder = schedule.months > 0;
  const mustAnswer = isPayer && isPayable(request);
  const isNewOrder = mustAnswer && isOrder && state !== 'stopped';
  const byHand = request.told?.paidByHand ?? 0;
  const twin = isNewOrder && twinOf(terms, withUnsent(await requestsOf(wallet, account), []));
  const imported = mustAnswer && (await importedBefore(wallet, terms));
  const parties = /** @type {[string, string][]} */ ([
    [t('from'), wallet.label(addressOf(payer))],
    [t('to'), wallet.label(payee)]
  ]);
  const accept = () => {
    const funds = wallet.isOwn(payer) && !isOrder ? wallet.available : Infinity;
    demand(amount <= funds, t('haveOnly', {amount: wallet.amount(Math.min(funds, amount))}));
    return sendOrPassOn(wallet, payloads.answer(terms, 'accept'), account);
  };
  /** @type {(action: import('../kindling/payloads.js').Action, label: string, note?: string | false) => HTMLElement} */
  const ending = (action, label, note) =>
    button(label, () =>
      open(
        reviewScreen(wallet, {
          account,
          units: amount,
          rows: [...parties, ...purposeRows(purpose)],
          notes: [note && p(note)],
          label,
          // One of several signers cannot waive arrears.
          action: () =>
            sendOrPassOn(wallet, payloads.answer(terms, action), account, {
              needsText: action === 'withdraw' && !isUnanswered(request)
            })
        })
      )
    );
  const due = {amount: wallet.amount(arrears || amount)};
  const remind = () => {
    const about = purposeText(purpose) || wallet.label(payee);
    const text = t('reminder', {...due, name: wallet.label(addressOf(payer)), about, url: page()});
    open({title: t('remind'), content: [message(text, t('remind'))]});
  };
  const acceptLabel = cosigned.length ? t('sign') : isNewOrder ? t('agree') : t('payAmount', due);
  const stopNote = `${t('arrearsStay')} ${t(wallet.has('mandates') ? 'notCollected' : 'stillCollected')}`;
  const attached = filesPart(wallet, {shown: [request.id], attachable: [request.id]});
  return {
    title: t(payloads.KINDS[purpose.kind] === 'dues' ? 'kindDues' : isOrder ? 'order' : 'request'),
    onChange: attached.onChange,
    content: [
      actingFor(wallet, account),
      p(wallet.amount(amount), 'amount'),
      facts([
        ...parties,
        ...purposeRows(purpose),
        [isOrder ? t('howOften') : t('payBy'), scheduleText(schedule)],
        [t('state'), !(isPayer && isUnanswered(request)) && stateText(wallet, request)],
        [t('statePaid'), isOrder && !mustAnswer && t('someOf', {count: paid, keys: periods})],
        [t('paidByHand'), byHand > 0 && wallet.amount(byHand)],
        [t('nextDay'), isOrder && state === 'active' && day(schedules.dateOf(schedule, paid))],
        [t('signedBy'), cosigned.map(key => wallet.label(addressOf(fromHex(key)))).join(', ')]
      ]),
      twin && overlapNote(twin),
      imported && p(imported, 'bad'),
      isNewOrder && arrears > 0 && p(t('dueAtOnce', due), 'bad'),
      mustAnswer && creditNote(wallet, payer, isOrder ? arrears : amount),
      isNewOrder && oldRulesNote(wallet),
      mustAnswer && byHand > 0 && !wallet.has('mandates') && p(t('maybeTwice'), 'bad'),
      mustAnswer && p(t(isNewOrder ? 'consentOnce' : 'irreversible'), 'quiet'),
      isPayer && !mustAnswer && arrears > 0 && p(t('collectedLater', due)),
      mustAnswer && !cosigned.includes(hex(wallet.key.publicKey)) && confirmation(acceptLabel, accept),
      (mustAnswer || (isPayer && !isOrder && state === 'active')) && ending('decline', t('decline')),
      !isPayer && (arrears > 0 || isPayable(request)) && button(t('remind'), remind, 'main'),
      isOrder && (prepaid ?? state) === 'active' && ending('stop', t('stop'), stopNote),
      !isPayer &&
        (isAlive(request) || Boolean(prepaid)) &&
        ending('withdraw', t('withdrawRequest'), arrears > 0 && t('waives', due)),
      ...attached.content
    ]
  };
}

/**
 * The single requests of an account, or its standing orders.
 * @type {(wallet: Wallet, account: Uint8Array, areOrders: boolean) => Promise<Screen>}
 */
export async function requestsScreen(wallet, account, areOrders) {
  const {client} = wallet;
  /** @param {import('../kindling/schema.js').Fields<'Request'>} terms */
  const only = terms => terms.schedule.months > 0 === areOrders;
  const [all] = await Promise.all([
    listRequests(client, client.addressText(addressOf(account)), {only}).then(proven => proven.map(asTold)),
    wallet.loadMembers()
  ]);
  // The screen of a request says why its files are missing.
  await wallet.attachments.load(all.map(request => request.id)).catch(() => undefined);
  /** @param {ProvenRequest[]} some */
  const list = some => h('ul', {class: 'list'}, ...some.map(request => requestLine(wallet, request, account)));
  /** @type {(title: string, some: ProvenRequest[]) => import('./dom.js').Child[]} */
  const section = (title, some) => (some.length ? [h('h2', {}, title), list(some)] : []);
  const asked = all.filter(request => hex(termsOf(request).payer) !== hex(account));
  const owed = all.filter(request => !asked.includes(request));
  const [current, ended] = [owed.filter(isAlive), owed.filter(request => !isAlive(request))];
  return {
    title: t(areOrders ? 'orders' : 'requests'),
    content: [
      actingFor(wallet, account),
      areOrders
        ? button(t('newOrder'), () => open(orderScreen(wallet, account)), 'main')
        : h(
            'div',
            {class: 'row'},
            button(t('askMembers'), () => open(askScreen(wallet, account, false)), 'main'),
            button(t('splitBill'), () => open(askScreen(wallet, account, true)))
          ),
      ...section(t('toPay'), current),
      ...section(t('toReceive'), [...asked.filter(isAlive), ...asked.filter(request => !isAlive(request))]),
      ended.length > 0 && folded(t('ended'), list(ended)),
      !all.length && p(t('nothingYet'), 'quiet')
    ]
  };
}
