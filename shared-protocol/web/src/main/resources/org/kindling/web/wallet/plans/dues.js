// Asks for dues so that no day is paid for twice. Running dues with other terms stay; only commands replace them.
import {equal, fromHex} from '../../kindling/bytes.js';
import {KINDS, ask} from '../../kindling/payloads.js';
import {requestId} from '../../kindling/requests.js';
import {dateOf} from '../../kindling/schedules.js';
import {plan} from './plan.js';

/** @import {Fields} from '../../kindling/schema.js' */
/** @import {Earlier} from '../repeats.js' */
/** @typedef {Fields<'Schedule'>} Schedule */
/**
 * @typedef {object} View
 * @property {Earlier[]} requests of the treasury, newest first
 * @property {Map<string, number>} unlisted the periods of those that only the state has, as after a fork, by id
 */
/**
 * @typedef {object} Wish
 * @property {Pick<Fields<'Request'>, 'payee' | 'amount' | 'purpose' | 'schedule'>} dues
 * @property {string[]} payers their first keys, in hex
 * @property {string[]} again those who are also asked for periods that were declined, waived or ended
 */
/** @typedef {{first: string, last: string, isAvoidable: boolean}} Gap days without dues, in a partly charged period */
/** @typedef {import('./plan.js').Objection<'other-terms' | 'waived' | 'gap' | 'just-asked'> & {gap?: Gap}} Objection */

const DAY_MILLIS = 86_400_000;
/** Periods from the 31st and from the 28th differ by so many days, which are no gap. */
const SLACK_DAYS = 3;
const SHARES_MAX = 256;

/** @type {(first: number, until: number) => number[]} */
const range = (first, until) => Array.from({length: until - first}, (_, i) => first + i);

/** Since 1970, as all days here. @type {(schedule: Schedule, period: number) => number} */
const dayOf = (schedule, period) => Date.parse(dateOf(schedule, period)) / DAY_MILLIS;

/** @param {number} day */
const dateAt = day => new Date(day * DAY_MILLIS).toISOString().slice(0, 10);

/** @type {(schedule: Schedule, first?: number, until?: number) => number[]} */
const days = (schedule, first = 0, until = schedule.periods) => range(dayOf(schedule, first), dayOf(schedule, until));

/** The runs of consecutive numbers. @type {(ascending: number[]) => {first: number, until: number}[]} */
function runsIn(ascending) {
  const firsts = ascending.filter((each, i) => ascending[i - 1] !== each - 1);
  const lasts = ascending.filter((each, i) => ascending[i + 1] !== each + 1);
  return firsts.map((first, i) => ({first, until: lasts[i] + 1}));
}

/** @param {Earlier} order */
const isRunning = ({state}) => ['open', 'overdue', 'active'].includes(state);

/** @type {(a: Fields<'Request'>, b: Fields<'Request'>) => boolean} */
export const areSameDues = (a, b) =>
  equal(a.payer, b.payer) &&
  equal(a.payee, b.payee) &&
  [a, b].every(({purpose, schedule}) => KINDS[purpose.kind] === 'dues' && schedule.months > 0) &&
  a.purpose.category.toLowerCase() === b.purpose.category.toLowerCase();

/**
 * Whether an order has other terms, and a period of it would begin during the new dues.
 * @type {(order: Earlier, dues: Wish['dues']) => boolean}
 */
function isRival(order, {amount, schedule}) {
  const [old, end] = [order.terms.schedule, dayOf(schedule, schedule.periods)];
  const fits = order.terms.amount === amount && old.months === schedule.months && dayOf(old, old.periods) <= end;
  return isRunning(order) && !fits && old.firstDay < end && dayOf(old, order.periods - 1) >= schedule.firstDay;
}

/**
 * The periods of which no day is charged or waived, and the gap that remains; an avoidable one comes first.
 * @type {(orders: Earlier[], schedule: Schedule, asksAgain: boolean) =>
 *     {parts: Schedule[], isWaived: boolean, gap?: Gap}}
 */
function missingPeriods(orders, schedule, asksAgain) {
  const charged = new Set(orders.flatMap(({terms, periods}) => days(terms.schedule, 0, periods)));
  const taken = asksAgain ? charged : new Set(orders.flatMap(({terms}) => days(terms.schedule)));
  const isWaived = days(schedule).some(day => taken.has(day) && !charged.has(day));
  if (isWaived && !orders.some(isRunning)) return {parts: [], isWaived};
  const [whole, gaps] = [/** @type {number[]} */ ([]), /** @type {Gap[]} */ ([])];
  for (const period of range(0, schedule.periods)) {
    const all = days(schedule, period, period + 1);
    for (const {first, until} of runsIn(all.filter(day => !taken.has(day)))) {
      if (until - first === all.length) {
        whole.push(period);
      } else if (until - first > SLACK_DAYS) {
        gaps.push({first: dateAt(first), last: dateAt(until - 1), isAvoidable: until === dayOf(schedule, period + 1)});
      }
    }
  }
  const parts = runsIn(whole).map(({first, until}) => ({
    ...schedule,
    firstDay: dayOf(schedule, first),
    periods: until - first
  }));
  return {parts, isWaived, gap: gaps.find(gap => gap.isAvoidable) ?? gaps[0]};
}

/**
 * Every device counts alike, so the ledger refuses the second of two that ask at the same time.
 * @type {(dues: Fields<'Request'>, earlier: Earlier[]) => number}
 */
export const serialOf = (dues, earlier) =>
  earlier.filter(({terms}) => requestId({...dues, serial: terms.serial}) === requestId(terms)).length;

/** As few payloads as open these requests, which have one purpose. @param {Fields<'Request'>[]} requests */
export function batched(requests) {
  /** @param {Fields<'Request'>} request */
  const batchOf = ({schedule, serial}) => `${schedule.firstDay} ${schedule.periods} ${serial}`;
  return [...new Set(requests.map(batchOf))].flatMap(batch => {
    const alike = requests.filter(request => batchOf(request) === batch);
    const [{purpose, schedule, serial}] = alike;
    const shares = alike.map(({payer, amount}) => ({payer, amount}));
    return range(0, Math.ceil(shares.length / SHARES_MAX)).map(part =>
      ask(shares.slice(part * SHARES_MAX, (part + 1) * SHARES_MAX), purpose, schedule, serial)
    );
  });
}

/** @type {(view: View, wish: Wish) => import('./plan.js').Plan<Objection>} */
export function duesPlan({requests, unlisted}, {dues, payers, again}) {
  /** @type {Objection[]} */
  const objections = [];
  const asked = [];
  let hasPayers = false;
  for (const key of new Set(payers)) {
    const wanted = {...dues, payer: fromHex(key), serial: 0};
    const orders = requests.filter(({terms}) => areSameDues(terms, wanted));
    if (orders.some(order => isRival(order, dues))) {
      objections.push({reason: 'other-terms', key});
      continue;
    }
    const {parts, isWaived, gap} = missingPeriods(orders, dues.schedule, again.includes(key));
    if (isWaived) objections.push({reason: 'waived', key});
    if (gap) objections.push({reason: 'gap', key, gap});
    if (gap?.isAvoidable) continue;
    hasPayers = true;
    for (const schedule of parts) {
      const request = {...wanted, schedule, serial: serialOf({...wanted, schedule}, orders)};
      while (again.includes(key) && unlisted.get(requestId(request)) === 0) request.serial++;
      if (unlisted.has(requestId(request))) objections.push({reason: 'just-asked', key});
      else asked.push(request);
    }
  }
  return plan(
    batched(asked),
    objections.map(each => ({...each, refuses: !hasPayers && each.reason === 'gap'}))
  );
}
