// Durable stores for a till, a cheque book or an exit, which several processes or tabs of a browser can share.
import {hex, random} from './bytes.js';
import {KindlingError, check} from './errors.js';

/**
 * @template T plain JSON
 * @typedef {object} ListStore
 * @property {() => T[] | Promise<T[]>} read may lack the latest changes of others
 * @property {(change: (all: T[]) => T[]) => Promise<void>} update one atomic and durable transaction; it may call the
 *     change again, and the last call counts
 */

const VERSION = /^\d+\.json$/;
const DRAFT = '.draft';
const TABLE = 'lists';

/**
 * A list in IndexedDB, whose transactions exclude each other across tabs, also over plain HTTP.
 * @type {(list: string) => ListStore<any>}
 */
export function browserStore(list) {
  /** @type {(change?: (all: any[]) => any[]) => Promise<any[]>} */
  const transact = change =>
    new Promise((resolve, reject) => {
      const fail = () => reject(new KindlingError('cannot-store', 'This browser cannot store anything for this page.'));
      // A connection of its own, because a browser may close that of a page in the background.
      const opening = indexedDB.open('kindling-client', 1);
      opening.onupgradeneeded = () => opening.result.createObjectStore(TABLE);
      opening.onerror = fail;
      opening.onsuccess = () => {
        const mode = change ? 'readwrite' : 'readonly';
        const transaction = opening.result.transaction(TABLE, mode, {durability: 'strict'});
        const reading = transaction.objectStore(TABLE).get(list);
        reading.onsuccess = () => {
          try {
            const text = change && JSON.stringify(change(JSON.parse(reading.result ?? '[]')));
            if (text && text !== reading.result) transaction.objectStore(TABLE).put(text, list);
          } catch (error) {
            reject(error);
            transaction.abort();
          }
        };
        transaction.oncomplete = () => resolve(JSON.parse(reading.result ?? '[]'));
        transaction.onabort = fail;
        opening.result.close();
      };
    });
  return {read: () => transact(), update: change => transact(change).then(() => undefined)};
}

/** @type {(error: unknown, ...codes: string[]) => void} */
function rethrowUnless(error, ...codes) {
  if (!codes.includes(Object(error).code)) throw error;
}

/**
 * A list in a directory of its own, on a file system with hard links. It has no lock that a killed process could leave:
 * each change is the next numbered file, which only one writer can create.
 * @param {any} fs the module `node:fs`, which this package does not import, so that it can be bundled for browsers
 * @param {string} directory
 * @returns {{read: () => any[], update: (change: (all: any[]) => any[]) => Promise<void>}}
 */
export function fileStore(fs, directory) {
  /** @type {() => string[]} */
  const names = () => fs.readdirSync(directory);
  /** @param {string} file */
  const remove = file => fs.rmSync(`${directory}/${file}`, {force: true});

  /** @param {string} path */
  function syncDirectory(path) {
    let handle;
    try {
      fs.fsyncSync((handle = fs.openSync(path, 'r')));
    } catch (error) {
      // Windows cannot do so.
      rethrowUnless(error, 'EPERM', 'EISDIR');
    } finally {
      if (handle !== undefined) fs.closeSync(handle);
    }
  }

  function latest() {
    for (;;) {
      const version = Math.max(0, ...names().flatMap(file => (VERSION.test(file) ? parseInt(file) : [])));
      const path = `${directory}/${version}.json`;
      try {
        const text = version ? String(fs.readFileSync(path, 'utf8')) : '[]';
        return {version, text, all: JSON.parse(text)};
      } catch (error) {
        check(!(error instanceof SyntaxError), 'cannot-store', `${path} is damaged. Restore it from a backup.`);
        rethrowUnless(error, 'ENOENT');
      }
    }
  }

  /**
   * The draft exists before the list is read, and a writer removes all drafts before an earlier version. So a writer
   * that has read a replaced version cannot take a number which has become free again.
   * @type {(change: (all: any[]) => any[]) => boolean} false if another writer has come first
   */
  function attempt(change) {
    const draft = hex(random(8)) + DRAFT;
    const handle = fs.openSync(`${directory}/${draft}`, 'wx', 0o600);
    try {
      const {version, text, all} = latest();
      const changed = JSON.stringify(change(all));
      if (changed === text) return true;
      fs.writeFileSync(handle, changed);
      fs.fsyncSync(handle);
      try {
        fs.linkSync(`${directory}/${draft}`, `${directory}/${version + 1}.json`);
      } catch (error) {
        rethrowUnless(error, 'EEXIST', 'ENOENT');
        return false;
      }
      syncDirectory(directory);
      const present = names();
      present.filter(file => file.endsWith(DRAFT)).forEach(remove);
      present.filter(file => VERSION.test(file) && parseInt(file) <= version).forEach(remove);
      return true;
    } finally {
      fs.closeSync(handle);
      remove(draft);
    }
  }

  if (fs.mkdirSync(directory, {recursive: true, mode: 0o700})) syncDirectory(`${directory}/..`);
  return {
    read: () => latest().all,
    async update(change) {
      while (!attempt(change));
    }
  };
}
