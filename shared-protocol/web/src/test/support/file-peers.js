// The routes for files in front of a `Network`, whose peers share one disk. Transactions are final at once.
import {fileRecords} from 'kindling-client';
import {refusal} from './network.js';

/** @typedef {'down' | 'old' | 'not-storing' | 'tampers' | 'tampers-and-dies' | 'cuts'} Fault */

export class FilePeers {
  /** @type {(url: URL) => Fault | undefined} */
  faultOf = () => undefined;
  /** What the peers make of the true answer about a file. */
  change = answer => answer;
  /** By the id of the file. @type {Map<string, Buffer>} */
  #contents = new Map();
  #ledger;

  /** @param {import('./network.js').Network} network */
  constructor(network) {
    const others = globalThis.fetch;
    this.#ledger = network.ledger;
    globalThis.fetch = async (text, options) => {
      const url = new URL(text);
      if (url.pathname.startsWith('/v1/file')) return this.#answer(url, options, this.faultOf(url));
      const answer = await others(text, options);
      if (url.pathname === '/v1/txs/next') network.produce();
      return answer;
    };
  }

  get #files() {
    return this.#ledger.final.flatMap(({id: transaction, body}) => {
      const {files, attachedTo} = fileRecords.recordIn(body);
      return files.map(entry => {
        const id = fileRecords.idOf(body.sender, entry, attachedTo);
        const isWhole = this.#contents.get(id)?.length === entry.size;
        return this.change({...entry, id, attachedTo, transaction, state: 'present', isWhole, copies: Number(isWhole)});
      });
    });
  }

  /** @type {(url: URL, options: RequestInit, fault?: Fault) => Response} */
  #answer({pathname, searchParams: query}, {method, body, headers}, fault) {
    if (fault === 'down') throw new TypeError('fetch failed');
    if (fault === 'old') return refusal('unknown-path', 404);
    if (pathname === '/v1/file-space') return Response.json(fault === 'not-storing' ? {refusal: {reason: fault}} : {});
    const [id, isContent] = pathname.split('/').slice(3);
    if (!id) return Response.json({files: this.#files});
    if (!isContent) return Response.json(this.#files.find(file => file.id === id));
    const stored = this.#contents.get(id) ?? Buffer.alloc(0);
    if (method === 'PUT') {
      const isNext = Number(query.get('offset')) === stored.length;
      this.#contents.set(id, isNext ? Buffer.concat([stored, Buffer.from(body)]) : stored);
      return Response.json({received: this.#contents.get(id).length});
    }
    const [first, last] = headers.Range.match(/\d+/g).map(Number);
    if (fault === 'tampers-and-dies' && first > 0) throw new TypeError('fetch failed');
    const bytes = stored.subarray(first, fault === 'cuts' ? last : last + 1);
    return new Response(fault?.startsWith('tampers') ? bytes.map(byte => byte ^ 1) : bytes);
  }
}
