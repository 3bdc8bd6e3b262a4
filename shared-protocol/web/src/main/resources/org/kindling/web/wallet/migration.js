// Takes over the wallets that earlier pages keep in localStorage. Such a page may still be open in another tab.
import * as storage from './storage.js';

/** @typedef {storage.Stored} Stored */

const EARLIER = 'kindling-wallet:';
const MOVING = 'kindling-wallet-moving:';

/** @type {(text: string | null) => Stored | undefined} */
function parsed(text) {
  try {
    const record = JSON.parse(text ?? '');
    return record.seed && Array.isArray(record.outbox) ? record : undefined;
  } catch {
    return undefined;
  }
}

/** @param {string} prefix */
const fingerprints = prefix =>
  Object.keys(localStorage).flatMap(key => (key.startsWith(prefix) ? [key.slice(prefix.length)] : []));

/**
 * An entry that the earlier page has signed must not be signed a second time.
 * @type {(stored: Stored, earlier: Stored) => Stored['outbox']}
 */
const withSignatures = (stored, earlier) =>
  stored.outbox.map(own => (!own.id && earlier.outbox.find(each => each.id && each.ticket === own.ticket)) || own);

/**
 * Can be repeated with the same record, or with a later one.
 * @type {(stored: Stored | undefined, earlier: Stored) => Stored}
 */
export function merged(stored, earlier) {
  if (stored && stored.seed !== earlier.seed) return stored;
  const own = stored ?? {...earlier, outbox: []};
  const adopted = own.adopted ?? [];
  return {
    ...own,
    isBackedUp: own.isBackedUp || earlier.isBackedUp,
    outbox: [...withSignatures(own, earlier), ...earlier.outbox.filter(entry => !adopted.includes(entry.ticket))],
    adopted: [...new Set([...adopted, ...earlier.outbox.map(entry => entry.ticket)])]
  };
}

/** @param {string} fingerprint */
async function finishMove(fingerprint) {
  const text = localStorage.getItem(MOVING + fingerprint);
  const earlier = parsed(text);
  if (!earlier) return;
  await storage.update(fingerprint, stored => merged(stored, earlier));
  if (storage.read(fingerprint)?.seed === earlier.seed && localStorage.getItem(MOVING + fingerprint) === text) {
    localStorage.removeItem(MOVING + fingerprint);
  }
}

/**
 * Renames each record, which stops an earlier page at once, and deletes it when the database has it. A record with
 * another key than the wallet in the database stays where it is.
 */
export async function migrate() {
  for (const fingerprint of new Set([...fingerprints(MOVING), ...fingerprints(EARLIER)])) {
    await storage.load();
    await finishMove(fingerprint);
    const earlier = parsed(localStorage.getItem(EARLIER + fingerprint));
    const isFree = localStorage.getItem(MOVING + fingerprint) === null;
    if (earlier && isFree && (storage.read(fingerprint) ?? earlier).seed === earlier.seed) {
      localStorage.setItem(MOVING + fingerprint, JSON.stringify(earlier));
      localStorage.removeItem(EARLIER + fingerprint);
      await finishMove(fingerprint);
    }
  }
}

// localStorage has no lock, so the renaming can overwrite the last write of an earlier page. Its event still has it.
addEventListener('storage', ({key, newValue}) => {
  const earlier = parsed(key?.startsWith(EARLIER) ? newValue : null);
  if (!key || !earlier) return;
  storage.update(key.slice(EARLIER.length), stored => stored && {...stored, outbox: withSignatures(stored, earlier)});
});
