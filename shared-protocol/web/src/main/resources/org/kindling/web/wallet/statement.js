// The statement of a year, drawn from the figures of a peer. Its files are saved, and never opened in this origin.
import {KindlingError, listRequests, payloads} from '../kindling/index.js';
import {asTold} from '../kindling/requests.js';
import {pause} from '../kindling/waiting.js';
import {chart} from './chart.js';
import {KIND_WORDS} from './deeds.js';
import {button, choice, facts, field, fill, folded, form, h, open, p} from './dom.js';
import {fileLinks} from './files.js';
import {day, hasDecimalComma, t} from './language.js';
import {Refusal, hasCode, sentence} from './refusals.js';
import {download} from './sharing.js';

/** @typedef {import('./wallet.js').Wallet} Wallet */
/** @typedef {import('./dom.js').Screen} Screen */
/** @typedef {{address: string, name?: string}} Party */
/** @typedef {{kind: string, category?: string, amount: number, change: number}} Sum */
/**
 * @typedef {Sum & {id: string, request?: string, date: string, from?: Party, to?: Party, balance: number,
 *     reference?: string, receipts?: unknown[]}} Row
 */
/**
 * @typedef {object} Statement the answer of `/v1/statement`
 * @property {string} scope
 * @property {string} since
 * @property {string} until
 * @property {string} [asOf]
 * @property {string} [bankDatesAsOf]
 * @property {string} [treasury]
 * @property {number} opening
 * @property {number} closing
 * @property {Row[]} rows
 * @property {(Sum & {rows: number})[]} sums
 * @property {import('./chart.js').Month[]} months
 * @property {{account: Party, opening: number, closing: number}[]} [members]
 * @property {Record<'income' | 'expenses', Omit<Sum, 'change'>[]>} [summary]
 */

const BANK_DATES = '&dates=bank';
const READING_ATTEMPTS = 30;
const READING_PAUSE_MILLIS = 1_000;
const FILE_MILLIS = 120_000;
const PAGE_ROWS = 1_000;
/** A longer statement is printed without its rows. */
const PRINTED_ROWS_MAX = 20_000;
/** For more, `files.list` would read the list of all files. */
const SUBJECTS_AT_ONCE = 256;

/** @param {Omit<Sum, 'change'>} sum */
function kindText({kind, category}) {
  const word = KIND_WORDS[/** @type {readonly string[]} */ (payloads.KINDS).indexOf(kind)];
  return [word ?? t(kind === 'fee' ? 'fee' : 'otherEntry'), category].filter(Boolean).join(' · ');
}

/**
 * Repeats the call while the peer still reads its blocks.
 * @type {<T>(wallet: Wallet, call: (peer: import('../kindling/peers.js').Peer) => Promise<T>) => Promise<T>}
 */
async function patiently(wallet, call) {
  for (let attempt = 1; ; attempt++) {
    try {
      return await wallet.client.ask(call);
    } catch (error) {
      if (hasCode(error, 'statement-too-large')) throw new Refusal(t('statementTooLarge'));
      if (!hasCode(error, 'indexing', 'busy') || attempt === READING_ATTEMPTS) throw error;
      await pause(READING_PAUSE_MILLIS);
    }
  }
}

/** @type {(wallet: Wallet, path: string, skip: number) => Promise<Statement>} */
const page = (wallet, path, skip) =>
  patiently(wallet, peer =>
    peer.json(`${path}&skip=${skip}&count=${PAGE_ROWS}`).catch(async error => {
      if (!(error instanceof KindlingError) || error.status !== 400) throw error;
      // An earlier release has no bank dates, and may have no pages.
      const whole = await peer.json(path.replace(BANK_DATES, ''));
      return {...whole, rows: whole.rows.slice(skip)};
    })
  );

/** @param {(Node | string)[]} cells */
const tableRow = cells => h('tr', {}, ...cells.map(cell => h('td', {}, cell)));

/** @type {(head: string[], rows: (Node | string)[][]) => HTMLElement} */
const table = (head, rows) =>
  h(
    'table',
    {},
    h('thead', {}, h('tr', {}, ...head.map(cell => h('th', {}, cell)))),
    h('tbody', {}, ...rows.map(tableRow))
  );

/**
 * Income, expenses and arrears.
 * @type {(wallet: Wallet, statement: Statement) => Promise<HTMLElement[]>}
 */
async function reportTables(wallet, {summary, treasury, members = []}) {
  if (!summary || !treasury) return [];
  const dues = await listRequests(wallet.client, treasury, {
    only: ({purpose}) => payloads.KINDS[purpose.kind] === 'dues'
  });
  /** @type {(heading: string, items: [string, number][]) => HTMLElement} */
  const total = (heading, items) =>
    table(
      [heading, wallet.amount(items.reduce((sum, [, units]) => sum + units, 0))],
      items.map(([label, units]) => [label, wallet.amount(units)])
    );
  /** @type {(item: Omit<Sum, 'change'>) => [string, number]} */
  const line = item => [kindText(item), item.amount];
  return [
    total(t('income'), summary.income.map(line)),
    total(t('expenses'), summary.expenses.map(line)),
    total(t('arrears'), [
      [t('unpaidDuesToday'), dues.map(asTold).reduce((sum, request) => sum + request.arrears, 0)],
      [t('debtsOfMembers'), members.reduce((sum, member) => sum + Math.max(0, -member.closing), 0)]
    ])
  ];
}

/** @type {(wallet: Wallet, isClub: boolean, account?: string) => Promise<Screen>} */
export async function statementScreen(wallet, isClub, account = wallet.address) {
  await wallet.loadMembers(true);
  const [first, last] = [wallet.client.charter.rules.genesisTimeMillis, Date.now()].map(millis =>
    new Date(millis).getFullYear()
  );
  if (first >= last) return yearScreen(wallet, isClub, last, account);
  const year = choice(Array.from({length: last - first + 1}, (_, i) => [last - i, String(last - i)]));
  const show = async () => open(await yearScreen(wallet, isClub, Number(year.value), account));
  return {title: t(isClub ? 'clubStatement' : 'statement'), content: [form(t('open'), show, field(t('year'), year))]};
}

/** @type {(wallet: Wallet, isClub: boolean, year: number, account: string) => Promise<Screen>} */
async function yearScreen(wallet, isClub, year, account) {
  const period = {since: `${year}-01-01`, zone: Intl.DateTimeFormat().resolvedOptions().timeZone};
  const query = new URLSearchParams({...period, until: `${year}-12-31`, ...(!isClub && {account})});
  const path = `/v1/statement?${query}${BANK_DATES}`;
  const first = await page(wallet, path, 0);
  const {scope, since, until, asOf, opening, closing, rows, sums, months, members = []} = first;
  if (first.bankDatesAsOf) query.set('dates', 'bank');
  const report = isClub ? await reportTables(wallet, first) : [];
  const count = sums.reduce((all, sum) => all + sum.rows, 0);
  const club = wallet.client.charter.rules.name;
  /** A member by the proven name; only the peer names a tab or another ledger. @param {Party | undefined} party */
  const who = party => {
    if (!party) return club;
    const pledge = wallet.stored.proven?.pledges && !wallet.memberAt(party.address) && party.name;
    return pledge || wallet.label(wallet.client.parseAddress(party.address));
  };
  /** @param {number} units */
  const number = units => wallet.amount(units).replace(wallet.client.unit.symbol, '').trim();
  /** A payment between members does not change what the club owes. @param {Sum} sum */
  const change = sum => (sum.change ? `${sum.change > 0 ? '+' : ''}${number(sum.change)}` : `(${number(sum.amount)})`);
  /** @type {(ending: string, path: string) => () => Promise<void>} */
  const save = (ending, path) => async () =>
    download(`${club}-${year}.${ending}`, await patiently(wallet, peer => peer.bytes(path, FILE_MILLIS)));
  const proofPath = `/v1/statement/proof?${new URLSearchParams(period)}`;
  const withSecret = h('div', {class: 'stack'});
  const saveProof = () =>
    save('proof', proofPath)().catch(error => {
      if (!hasCode(error, 'contains-secret')) throw error;
      fill(withSecret, p(t('proofHasSecret'), 'bad'), button(t('save'), save('proof', `${proofPath}&secret=true`)));
    });
  /** @param {Row} row */
  const subjectsOf = ({id, request, receipts}) => (receipts?.length ? [id, ...(request ? [request] : [])] : []);
  /** @param {Row} row */
  const line = row => {
    const other = row.from?.address === account ? row.to : row.from;
    const parties = isClub ? t('fromTo', {from: who(row.from), to: who(row.to)}) : who(other);
    const note = [day(row.date), kindText(row), row.reference].filter(Boolean).join(' · ');
    const links = fileLinks(wallet, subjectsOf(row));
    return tableRow([h('div', {}, parties, p(note, 'quiet'), ...links), change(row), number(row.balance)]);
  };
  const lines = table([t('details'), t('amount'), t('balance')], []);
  const withoutFiles = h('div', {});
  let shown = 0;
  /** @param {Row[]} next */
  const show = async next => {
    const added = next.slice(0, count - shown);
    try {
      for (const rest = added.flatMap(subjectsOf); rest.length; ) {
        await wallet.attachments.load(rest.splice(0, SUBJECTS_AT_ONCE));
      }
    } catch (error) {
      fill(withoutFiles, p(`${t('filesMissing')} ${sentence(error)}`, 'bad'));
    }
    lines.lastElementChild?.append(...added.map(line));
    shown += added.length;
    more.hidden = shown === count || !added.length;
  };
  /** One page after the other, also if two buttons ask at once. */
  let loading = Promise.resolve();
  const showMore = () =>
    (loading = loading.catch(() => undefined).then(async () => show((await page(wallet, path, shown)).rows)));
  const more = button(t('more'), showMore);
  await show(rows);
  const balances = members.map(each => [who(each.account), number(each.opening), number(each.closing)]);
  const parts = [
    folded(t('bookings', {count}), lines, more),
    ...(members.length ? [folded(t('members'), table([t('name'), t('opening'), t('closing')], balances))] : [])
  ];
  parts[0].open = !isClub;
  const printAll = async () => {
    while (!more.hidden && count <= PRINTED_ROWS_MAX) await showMore();
    parts.forEach(part => (part.open = true));
    parts[0].open = more.hidden === true;
    print();
  };
  return {
    title: `${t(isClub ? 'clubStatement' : 'statement')} ${year}`,
    content: [
      ...report,
      facts([
        [
          t('account'),
          scope === 'account' ? `${who({address: account})}, ${club}` : `${club}: ${t('clubOwes')}`
        ],
        [`${t('opening')}, ${day(since)}`, wallet.amount(opening)],
        [asOf ? t('soFar') : `${t('closing')}, ${day(until)}`, wallet.amount(closing)]
      ]),
      h(
        'div',
        {class: 'row'},
        button('CSV', save('csv', `/v1/statement/csv?${query}&decimal=${hasDecimalComma ? 'comma' : 'point'}`)),
        button(t('journal'), save('journal', `/v1/statement/journal?${query}`)),
        button(t('print'), printAll),
        isClub && wallet.isAdmin && button(t('auditorProof'), saveProof)
      ),
      withSecret,
      chart(months, t('chart'), units => wallet.amount(units)),
      p(t('chart'), 'quiet'),
      table(
        [t('kind'), t('amount')],
        sums.map(sum => [kindText(sum), report.length ? number(sum.amount) : change(sum)])
      ),
      ...parts,
      withoutFiles,
      p(t(isClub ? 'clubStatementHow' : 'reported'), 'quiet'),
      isClub && folded(t('fingerprint'), p(wallet.fingerprint, 'code'))
    ]
  };
}
