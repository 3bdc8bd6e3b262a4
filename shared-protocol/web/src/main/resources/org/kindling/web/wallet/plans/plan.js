// Plans turn a view of the ledger and a wish into payloads and objections. They neither ask, show nor send. The
// originals are in org.kindling.club; both pass the cases in plans.json.

/** @import {Payload} from '../../kindling/payloads.js' */
/**
 * @template {string} Reason
 * @typedef {{reason: Reason, key: string, refuses?: boolean}} Objection `key`: what it is about, in hex
 */
/**
 * @template O
 * @typedef {{payloads: Payload[], objections: O[], refusal?: O}} Plan it has no payloads if an objection refuses
 */

/** @type {<O extends {refuses?: boolean}>(payloads: Payload[], objections: O[]) => Plan<O>} */
export function plan(payloads, objections) {
  const refusal = objections.find(each => each.refuses);
  return {payloads: refusal ? [] : payloads, objections, refusal};
}
