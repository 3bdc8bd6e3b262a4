// The wallets in IndexedDB, whose transactions exclude each other across tabs, also over plain HTTP.
import {t} from './language.js';
import {Refusal} from './refusals.js';

const NAME = 'kindling-wallet';
const TABLE = 'wallets';

/** @param {unknown} cause */
const unusable = cause => new Refusal(t('cannotStore', {reason: cause instanceof Error ? cause.name : '?'}));

/** @returns {Promise<IDBDatabase>} */
const connect = () =>
  new Promise((resolve, reject) => {
    const request = indexedDB.open(NAME, 1);
    request.onupgradeneeded = () => request.result.createObjectStore(TABLE);
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });

/**
 * Reads all records, after changing one, in one transaction. Each has a connection of its own, because a browser may
 * close that of a page in the background.
 * @template T
 * @param {{key: string, change: (record: T | undefined) => T | undefined}} [write] gives nothing to remove the record
 * @returns {Promise<Map<string, T>>} once the change is on the disk
 */
export async function transact(write) {
  const database = await connect().catch(error => Promise.reject(unusable(error)));
  return new Promise((resolve, reject) => {
    const transaction = database.transaction(TABLE, write ? 'readwrite' : 'readonly', {durability: 'strict'});
    const table = transaction.objectStore(TABLE);
    const [keys, values] = [table.getAllKeys(), table.getAll()];
    /** @type {Map<string, T>} */
    const records = new Map();
    values.onsuccess = () => {
      keys.result.forEach((key, i) => records.set(String(key), values.result[i]));
      if (!write) return;
      try {
        const before = JSON.stringify(records.get(write.key));
        const record = write.change(records.get(write.key));
        if (record === undefined) {
          table.delete(write.key);
          records.delete(write.key);
        } else if (JSON.stringify(record) !== before) {
          table.put(record, write.key);
          records.set(write.key, record);
        }
      } catch (error) {
        reject(error);
        transaction.abort();
      }
    };
    transaction.oncomplete = () => resolve(records);
    transaction.onabort = () => reject(unusable(transaction.error));
    // It closes after the transaction.
    database.close();
  });
}
