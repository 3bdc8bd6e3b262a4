// The bytes of files that no peer has yet. They have a database of their own, which no payment needs.

const NAME = 'kindling-wallet-contents';
const TABLE = 'contents';

/** @type {<T>(mode: IDBTransactionMode, call: (table: IDBObjectStore) => IDBRequest<T>) => Promise<T>} */
const transact = (mode, call) =>
  new Promise((resolve, reject) => {
    const opening = indexedDB.open(NAME, 1);
    opening.onupgradeneeded = () => opening.result.createObjectStore(TABLE);
    opening.onerror = () => reject(opening.error);
    opening.onsuccess = () => {
      try {
        const transaction = opening.result.transaction(TABLE, mode, {durability: 'strict'});
        const request = call(transaction.objectStore(TABLE));
        transaction.oncomplete = () => resolve(request.result);
        transaction.onabort = () => reject(transaction.error);
      } catch (error) {
        reject(error);
      } finally {
        opening.result.close();
      }
    };
  });

/** @param {string} key */
export const has = async key => (await transact('readonly', table => table.count(key))) > 0;

/** Safari stores no `Blob` in its private mode. @type {(key: string, bytes: ArrayBuffer) => Promise<void>} */
export async function keep(key, bytes) {
  if (!(await has(key))) await transact('readwrite', table => table.put(bytes, key));
}

/** @type {(key: string) => Promise<ArrayBuffer | undefined>} */
export const read = key => transact('readonly', table => table.get(key));

/** @param {() => Promise<string[]>} needed asked last, because a key is needed before its bytes are stored */
export async function dropOthers(needed) {
  const keys = await transact('readonly', table => table.getAllKeys());
  const kept = await needed();
  for (const key of keys.filter(each => !kept.includes(String(each)))) {
    await transact('readwrite', table => table.delete(key));
  }
}
