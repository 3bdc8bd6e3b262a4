// When requests are due, as in `Schedule` of Java. A date is a text such as 2027-01-31.
import {check} from './errors.js';

/** @typedef {import('./schema.js').Fields<'Schedule'>} Schedule */

const DAY_MILLIS = 86_400_000;
/** The encoding of UTC; a zone is this plus its minutes ahead. */
const UTC = 840;
const PERIODS_MAX = 1_200;

/** @param {number} millis */
const dateAt = millis => new Date(millis).toISOString().slice(0, 10);

/** @param {string} date */
function dayOf(date) {
  const millis = /^(19[7-9]\d|2\d{3})-\d\d-\d\d$/.test(date) ? Date.parse(date) : NaN;
  check(millis >= 0 && dateAt(millis) === date, 'bad-date', 'Write a date between 1970 and 2999, as in 2027-01-31.');
  return millis / DAY_MILLIS;
}

/** Of this device. Midnight of winter time is on the same date in summer, too. @param {string} date */
const winterMinutes = date =>
  Math.min(...[0, 6].map(month => -new Date(Number(date.slice(0, 4)), month, 1).getTimezoneOffset()));

/**
 * One payment.
 * @param {string} [due] the last day on which it is in time
 * @param {number} [zoneMinutes] ahead of UTC; by default those of this device
 * @returns {Schedule}
 */
export const once = (due = undefined, zoneMinutes = due ? winterMinutes(due) : 0) => ({
  firstDay: due ? dayOf(due) : 0,
  zone: UTC + zoneMinutes,
  months: 0,
  periods: 1
});

/**
 * Periods that begin on the first day, and no later than the last.
 * @param {number} months 1, 3 or 12
 * @param {string} first
 * @param {string} last
 * @param {number} [zoneMinutes] ahead of UTC; by default those of this device
 * @returns {Schedule}
 */
export function every(months, first, last, zoneMinutes = winterMinutes(first)) {
  check([1, 3, 12].includes(months), 'bad-schedule', 'A period has 1, 3 or 12 months.');
  const schedule = {firstDay: dayOf(first), zone: UTC + zoneMinutes, months, periods: 0};
  const periods = begunBy(schedule, dayOf(last) * DAY_MILLIS);
  check(periods >= 1 && periods <= PERIODS_MAX, 'bad-schedule', `An order has 1 to ${PERIODS_MAX} periods.`);
  return {...schedule, periods};
}

/**
 * The day on which a period begins, counted from 0. In a shorter month the 31st becomes its last day.
 * @type {(schedule: Schedule, period: number) => string}
 */
export function dateOf({firstDay, months}, period) {
  const first = new Date(firstDay * DAY_MILLIS);
  const [year, month] = [first.getUTCFullYear(), first.getUTCMonth() + period * months];
  return dateAt(Math.min(Date.UTC(year, month, first.getUTCDate()), Date.UTC(year, month + 1, 0)));
}

/** @type {(schedule: Schedule, localMillis: number) => number} */
function begunBy(schedule, localMillis) {
  const [first, day] = [new Date(schedule.firstDay * DAY_MILLIS), new Date(localMillis)];
  if (day < first) return 0;
  const months = 12 * (day.getUTCFullYear() - first.getUTCFullYear()) + day.getUTCMonth() - first.getUTCMonth();
  const whole = Math.floor(months / schedule.months);
  return dateOf(schedule, whole) > dateAt(localMillis) ? whole : whole + 1;
}

/**
 * How many periods have begun at this time. A single payment counts once its day is over.
 * @type {(schedule: Schedule, millis: number) => number}
 */
export function dueAt(schedule, millis) {
  const local = millis + (schedule.zone - UTC) * 60_000;
  if (schedule.months) return Math.min(schedule.periods, begunBy(schedule, local));
  return Number(schedule.firstDay > 0 && local >= (schedule.firstDay + 1) * DAY_MILLIS);
}
