// The steps that are left until a successor has the place of one signer of the treasury.
import {accountOf, changeOfSigners, treasuryIn} from './club.js';
import {plan} from './plan.js';

/** @import {Account, Club} from './club.js' */
/**
 * @typedef {'no-person' | 'no-own-key' | 'no-signer' | 'too-few-signers' | 'foreign-signer' | 'key-replaced' |
 *     'stays-admin' | 'other-admin'} Reason
 */
/** @typedef {import('./plan.js').Objection<Reason>} Objection */
/**
 * Roles are no payloads yet, because administrators must approve them.
 * @typedef {import('./plan.js').Plan<Objection> & {promotion?: Account['role'], demotion?: Account['role']}} Handover
 */

/** @type {(reason: Reason, key: string) => Handover} */
const refused = (reason, key) => plan([], [{reason, key, refuses: true}]);

/** @type {(reason: Reason, keys: string[]) => Objection[]} */
const warnings = (reason, keys) => keys.map(key => ({reason, key}));

/** @type {(club: Club, leaving: string, successor: string) => Handover} */
export function handoverPlan(club, leaving, successor) {
  const account = accountOf(club, successor);
  if (!account?.isPerson) return refused('no-person', successor);
  const [next, ...more] = account.signers;
  if (more.length || next === leaving) return refused('no-own-key', successor);
  const {signers, needed} = treasuryIn(club);
  if (!signers.includes(leaving)) {
    return signers.includes(next) ? withRoles(club, leaving, account, []) : refused('no-signer', leaving);
  }
  // The successor must not sign twice, with its first key and with the one that has replaced it.
  const keys = [...new Set(signers.map(key => (key === leaving || key === successor ? next : key)))];
  return keys.length < needed ? refused('too-few-signers', successor) : withRoles(club, leaving, account, keys);
}

/** @type {(club: Club, leaving: string, successor: Account, newSigners: string[]) => Handover} */
function withRoles(club, leaving, successor, newSigners) {
  /** @type {(key: string, role: 'admin' | 'validator') => boolean} */
  const has = (key, role) => [role, 'validator-admin'].includes(accountOf(club, key)?.role ?? 'none');
  const [next] = successor.signers;
  const known = [club.treasury, ...club.accounts.filter(each => each.isPerson).flatMap(each => each.signers)];
  // The role goes to the present key, unless that is another member's.
  const isOwn = next === successor.key || !accountOf(club, next) || Boolean(successor.ownsSigner);
  const isPromoted = isOwn && !has(next, 'admin');
  const takesOver = isPromoted || has(next, 'admin');
  const others = club.accounts.map(({key}) => key).filter(key => key !== leaving && has(key, 'admin'));
  const isNeeded = !takesOver || others.length + Number(isPromoted) < club.adminsNeeded;
  const objections = [
    ...warnings('foreign-signer', newSigners).filter(({key}) => !known.includes(key)),
    ...warnings('key-replaced', takesOver ? [] : [next]),
    ...warnings('stays-admin', has(leaving, 'admin') && isNeeded ? [leaving] : []),
    ...warnings('other-admin', others).filter(({key}) => key !== successor.key)
  ];
  return {
    ...plan(newSigners.length ? [changeOfSigners(club, newSigners, treasuryIn(club).needed)] : [], objections),
    ...(isPromoted && {promotion: has(next, 'validator') ? 'validator-admin' : 'admin'}),
    ...(has(leaving, 'admin') && !isNeeded && {demotion: has(leaving, 'validator') ? 'validator' : 'member'})
  };
}
