// Waiting that a signal or a time limit ends. Safari 15 has no `AbortSignal.timeout`.
import {KindlingError} from './errors.js';

export const unreachable = () => new KindlingError('unreachable', 'No peer answers.');

/**
 * Fails as `unreachable` on the signal, also if the promise never settles.
 * @template T
 * @param {Promise<T>} promise
 * @param {AbortSignal} [signal]
 * @returns {Promise<T>}
 */
export const unlessAborted = (promise, signal) =>
  new Promise((resolve, reject) => {
    const abort = () => reject(unreachable());
    if (signal?.aborted) abort();
    signal?.addEventListener('abort', abort);
    promise.then(resolve, reject).finally(() => signal?.removeEventListener('abort', abort));
  });

/**
 * Runs a task with a signal that comes after a time.
 * @template T
 * @param {number} millis
 * @param {(signal: AbortSignal) => Promise<T>} task
 */
export async function within(millis, task) {
  const stop = new AbortController();
  const timer = setTimeout(() => stop.abort(), millis);
  try {
    return await unlessAborted(task(stop.signal), stop.signal);
  } finally {
    clearTimeout(timer);
  }
}

/** @type {(millis: number, signal?: AbortSignal) => Promise<void>} ends early on the signal */
export const pause = (millis, signal) =>
  new Promise(resolve => {
    const end = () => {
      clearTimeout(timer);
      signal?.removeEventListener('abort', end);
      resolve();
    };
    const timer = setTimeout(end, millis);
    signal?.addEventListener('abort', end);
  });
