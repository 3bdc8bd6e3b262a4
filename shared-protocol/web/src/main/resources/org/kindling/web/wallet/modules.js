// The parts of the wallet that are loaded on demand. The service worker stores them with all others.
import {t} from './language.js';
import {Refusal} from './refusals.js';

/** A browser does not try a module again. @returns {never} */
function notLoaded() {
  throw new Refusal(t('partNotLoaded'));
}

export const chequesModule = () => import('./cheques.js').catch(notLoaded);
export const cosignModule = () => import('./cosign.js').catch(notLoaded);
export const partnersModule = () => import('./partners.js').catch(notLoaded);
export const statementModule = () => import('./statement.js').catch(notLoaded);
export const successionModule = () => import('./succession.js').catch(notLoaded);
export const tillModule = () => import('./till.js').catch(notLoaded);
export const treasurerModule = () => import('./treasurer.js').catch(notLoaded);
