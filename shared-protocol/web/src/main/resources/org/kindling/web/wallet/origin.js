// The host of this page as a peer, and its name in a local network.
import {within} from '../kindling/waiting.js';

const LOCAL_NAME = /^http:\/\/kindling-[0-9a-f]{12}\.local(:\d+)?$/;
const NAME_MILLIS = 3_000;

/** After a change of address, the host of the page may be the only peer that works. @param {string[]} peers */
export const originFirst = peers =>
  [...peers].sort((a, b) => Number(b === location.origin) - Number(a === location.origin));

/**
 * A link begins with its peer's address, which every phone can open. A wallet belongs to its URL, so a new one is
 * better made at the peer's name, which stays.
 * @param {string[]} peers of a link
 * @returns {Promise<string | undefined>} the name, if this page is at the address and this device reaches the name
 */
export async function lastingOrigin([address, name = '']) {
  if (address !== location.origin || !LOCAL_NAME.test(name)) return undefined;
  const answer = await within(NAME_MILLIS, signal => fetch(`${name}/v1/session`, {signal})).catch(() => undefined);
  return answer?.ok ? name : undefined;
}

export const isAtLocalName = () => LOCAL_NAME.test(location.origin);
