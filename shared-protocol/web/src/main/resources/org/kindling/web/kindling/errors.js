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
    /** The numbers in the message, for a translation. @type {Record<string, number>} */
    this.values = {};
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
