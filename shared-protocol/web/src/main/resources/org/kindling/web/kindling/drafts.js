// Bodies of new transactions: their nonce, fee, expiry and signers.
import {equal, fromHex, random} from './bytes.js';
import {encode, present} from './codec.js';
import {check} from './errors.js';
import {missingSignatures, signedAsync} from './messages.js';
import {hasFeature} from './state.js';
import {accountAt, lacksNext} from './submissions.js';

/** @import {Fields} from './schema.js' */
/** @import {Signable} from './messages.js' */
/** @typedef {{nonce: number, body: (payload: Partial<Fields<'Body'>>) => Fields<'Body'>}} Draft */

export const VALID_MILLIS = 7 * 86_400_000;
const SHORTENING_MILLIS_MAX = 3_600_000;

/** The payloads that need no fee, and that the key of their sender signs. */
const FREE = /** @type {const} */ (['join', 'memberChange', 'rename', 'recoverKeys', 'collect', 'configure', 'cosign']);

/**
 * The terms for the next transactions of an account. The nonce is the word of a peer.
 * @param {import('./client.js').Client} client
 * @param {Uint8Array} sender the first key of the account
 * @param {{isDistinct?: boolean}} [options] shortens the expiry at random, so that equal payments of two programs are
 *     two transactions. Not for a route that replaces: without fees, the earlier expiry wins there
 * @returns {Promise<Draft>}
 */
export async function draftFor(client, sender, {isDistinct = false} = {}) {
  const {header} = await client.prove([]);
  const {isShortened, account} = await client.ask(async peer => ({
    isShortened: isDistinct && !(await lacksNext(client, peer)),
    account: await accountAt(client, peer, sender)
  }));
  const {network, rules} = client.charter;
  const millis = VALID_MILLIS - (isShortened ? new Uint32Array(random(4).buffer)[0] % SHORTENING_MILLIS_MAX : 0);
  const interval = rules.proofOfWork?.blockIntervalMillis ?? present(rules.voting).slotMillis;
  const signers = account.keys && {needed: account.keys.needed, keys: account.keys.signers.map(fromHex)};
  const isOwn = !signers || (signers.keys.length === 1 && equal(signers.keys[0], sender));
  return {
    nonce: account.nextNonce,
    body(payload) {
      const isFree = FREE.some(kind => payload[kind]) || payload.pledging?.free;
      const body = {
        ...payload,
        network,
        branch: rules.branch,
        sender,
        nonce: account.nextNonce,
        expiry: hasFeature(header.version, 'expiry-by-time')
          ? Date.now() + millis
          : header.height + Math.ceil(millis / interval),
        signers: isFree || isOwn ? undefined : signers
      };
      const signatures = body.signers ? 102 * body.signers.needed : 66;
      // Room for the fee, a longer nonce, and the length of the body.
      const size = encode('Body', body).length + signatures + 24;
      return {...body, fee: isFree ? 0 : rules.feePerKibMin * Math.ceil(size / 1024)};
    }
  };
}

/** @type {(body: Fields<'Body'>, nonce: number, key: import('./keys.js').Key) => Promise<Signable>} */
export async function signedAlone(body, nonce, key) {
  const isSigner = (body.signers?.keys ?? [body.sender]).some(signer => equal(signer, key.publicKey));
  check(isSigner, 'wrong-signers', 'This key does not sign for the account.');
  const transaction = await signedAsync({body: {...body, nonce}}, key);
  check(!missingSignatures(transaction), 'wrong-signers', 'Several keys must sign for this account.');
  return transaction;
}
