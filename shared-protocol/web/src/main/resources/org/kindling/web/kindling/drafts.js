// Bodies of new transactions: their nonce, fee, expiry and signers.
import {equal, fromHex, random} from './bytes.js';
import {encode, present} from './codec.js';
import {check} from './errors.js';
import {missingSignatures, signedAsync} from './messages.js';
import {hasFeature} from './state.js';
import {accountAt, lacksNext} from './submissions.js';
import {unreachable} from './waiting.js';

/** @import {Fields} from './schema.js' */
/** @import {Signable} from './messages.js' */
/**
 * @typedef {{nonce: number, room?: number, body: (payload: Partial<Fields<'Body'>>) => Fields<'Body'>}} Draft
 *     `room`: how many nonces may be used, if later ones are taken
 */

export const VALID_MILLIS = 7 * 86_400_000;
const SHORTENING_MILLIS_MAX = 3_600_000;
/** How often the peer may change between a proof and the question for the nonce. */
const MOVES_MAX = 16;

/** @typedef {{header: Fields<'Header'>, peer: import('./peers.js').Peer}} Tip a proven header, and who proved it */

/** @type {(client: import('./client.js').Client) => Promise<Tip>} */
export const provenTip = async client => ({header: (await client.prove([])).header, peer: client.peers.all[0]});

/** The payloads that need no fee, and that the key of their sender signs. */
const FREE = /** @type {const} */ (['join', 'memberChange', 'rename', 'recoverKeys', 'collect', 'configure', 'cosign']);

/**
 * The terms for the next transactions of an account. The nonce is the word of the peer that gave the proof: one that
 * lags would name a used nonce, and acknowledge a payment with it.
 * @param {import('./client.js').Client} client
 * @param {Uint8Array} sender the first key of the account
 * @param {object} [options]
 * @param {Tip} [options.tip] one that was proven a moment ago
 * @param {boolean} [options.isDistinct] shortens the expiry at random, so that equal payments of two programs are
 *     two transactions. Not for a route that replaces: without fees, the earlier expiry wins there
 * @returns {Promise<Draft>}
 */
export async function draftFor(client, sender, {isDistinct = false, tip} = {}) {
  const ask = () =>
    client.ask(async peer => ({
      peer,
      isShortened: isDistinct && !(await lacksNext(client, peer)),
      account: await accountAt(client, peer, sender)
    }));
  let proven = tip ?? (await provenTip(client));
  let answer = await ask();
  for (let moves = 0; answer.peer !== proven.peer; moves++) {
    if (moves === MOVES_MAX) throw unreachable();
    proven = await provenTip(client);
    answer = await ask();
  }
  const {version, height} = proven.header;
  const {isShortened, account} = answer;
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
        expiry: hasFeature(version, 'expiry-by-time')
          ? Date.now() + millis
          : height + Math.ceil(millis / interval),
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
