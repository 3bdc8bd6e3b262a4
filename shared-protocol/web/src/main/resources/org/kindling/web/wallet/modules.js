// The parts of the wallet that are loaded on demand. The service worker stores them with all others.
import {t} from './language.js';
import {Refusal} from './refusals.js';

/**
 * Explains a part that has not arrived, because a browser does not try a module again.
 * @type {<T>(part: Promise<T>) => Promise<T>}
 */
export const onDemand = part =>
  part.catch(() => {
    throw new Refusal(t('partNotLoaded'));
  });
