/** A failure with a sentence for people and a code for programs. */
export class KindlingError extends Error {
  /**
   * @param {string} code such as `forged`, `stale`, `unreachable`, or the `reason` of a peer's problem
   * @param {string} message
   * @param {number} [status] of the HTTP answer, if a peer refused
   */
  constructor(code, message, status = 0) {
    super(message);
    this.name = 'KindlingError';
    this.code = code;
    this.status = status;
    /** The numbers in the message, or its variant, for a translation. @type {Record<string, number>} */
    this.values = {};
    /** Of a failed payment or other transaction. @type {'not-made' | 'unknown' | undefined} */
    this.outcome = undefined;
    /** The id of the signed transaction, or that which the caller gave the payment. @type {string | undefined} */
    this.id = undefined;
    /** For `Client#outcome` and `Client#repeat`. @type {import('./messages.js').Signable | undefined} */
    this.transaction = undefined;
    /** With `id-reused`, the id of the transaction that has used it. @type {string | undefined} */
    this.first = undefined;
  }
}

/**
 * @param {unknown} holds
 * @param {string} code
 * @param {string} message
 * @param {Record<string, number>} [values]
 * @returns {asserts holds}
 */
export function check(holds, code, message, values = {}) {
  if (!holds) throw Object.assign(new KindlingError(code, message), {values});
}
