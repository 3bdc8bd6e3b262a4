import {check} from '../kindling/errors.js';
import {missingSignatures, signedAsync} from '../kindling/messages.js';

/** @type {(...all: any[]) => Promise<string>} */
export async function sendInTurn(client, {key, account}, payload) {
  const isOwn = payload.cosign || payload.configure || payload.pledging?.free;
  const sender = isOwn ? key.publicKey : (account ?? key.publicKey);
  const transaction = await signedAsync({body: await client.draft(payload, sender)}, key);
  check(!missingSignatures(transaction), 'wrong-signers', 'Several keys must sign for this account.');
  return client.submit(transaction);
}
