// Notarising files, and saving and checking proofs.
import {
  TRUSTING_PERIOD_MILLIS,
  addressText,
  amountText,
  check,
  hashFile,
  hex,
  nameIn,
  verifyProof
} from '../kindling/index.js';
import {details, wordsOf} from './deeds.js';
import {VERBATIM, button, confirmation, facts, field, fill, form, h, open, p, when} from './dom.js';
import {sendOrPassOn} from './pay.js';
import {download} from './sharing.js';

/** @typedef {import('./wallet.js').Wallet} Wallet */
/** @typedef {import('./dom.js').Screen} Screen */

const PROOF_BYTES_MAX = 8 << 20;

/** @type {(file: File, progress: HTMLElement) => Promise<Uint8Array>} */
const hashed = (file, progress) =>
  hashFile(file, share => fill(progress, `Reading the file: ${Math.floor(100 * share)} %`)).finally(() =>
    fill(progress)
  );

/** @type {(wallet: Wallet, transaction: import('../kindling/proofs.js').ProvenTransaction, name?: string) => Screen} */
export function receiptScreen(wallet, {id, body, timeMillis}, name = id.slice(0, 8)) {
  const save = async () =>
    download(
      `${name}.proof`,
      await wallet.client.ask(async peer => {
        const query = new URLSearchParams({transactions: id, with: 'evidence', time: String(Date.now())});
        const bytes = await peer.bytes(`/v1/proof?${query}`);
        const {transactions} = await verifyProof(bytes, wallet.fingerprint);
        check(
          transactions.length === 1 && transactions[0].id === id,
          'incomplete',
          'No peer proves it now. Try again later.'
        );
        return bytes;
      })
    );
  const {rows, isKnown} = details(body, wordsOf(wallet));
  return {
    title: 'Receipt',
    content: [
      facts([
        ...rows.filter(([title]) => isKnown || title !== 'Does'),
        ['Time', when(timeMillis)],
        ['Transaction', id]
      ]),
      isKnown && button('Save a proof', save, 'main'),
      isKnown && p(`An outsider can check it with the fingerprint of this network: ${wallet.fingerprint}`, 'quiet')
    ]
  };
}

/** @type {(wallet: Wallet) => Screen} */
export function notariseScreen(wallet) {
  const input = h('input', {type: 'file', required: ''});
  const progress = h('p', {role: 'status'});
  const review = async () => {
    const [file] = input.files ?? [];
    const hash = await hashed(file, progress);
    /** @type {string[]} */
    const ids = await wallet.client
      .ask(peer => peer.json(`/v1/notarisations/${hex(hash)}`))
      .then(
        found => found.transactions.map((/** @type {{id: string}} */ each) => each.id),
        () => []
      );
    const first = (await wallet.client.transactions(ids)).find(each => hex(each.body.notarisation ?? []) === hex(hash));
    open({
      title: 'Confirm',
      content: [
        facts([
          ['File', file.name],
          ['SHA-256', hex(hash)],
          ['Already notarised', first && when(first.timeMillis)]
        ]),
        first && button('Show that receipt', () => open(receiptScreen(wallet, first, file.name))),
        confirmation(first ? 'Notarise it again' : 'Notarise', () => sendOrPassOn(wallet, {notarisation: hash}))
      ]
    });
  };
  return {
    title: 'Notarise a file',
    content: [
      p('This proves later that the file existed today, unchanged. The file stays on this device, so keep it.'),
      form('Continue', review, field('File', input), progress)
    ]
  };
}

/** @type {(fingerprint?: string) => Screen} */
export function checkScreen(fingerprint = '') {
  const proof = h('input', {type: 'file', required: ''});
  const document = h('input', {type: 'file'});
  const trusted = h('input', {...VERBATIM, required: '', value: fingerprint});
  const progress = h('p', {role: 'status'});
  const verify = async () => {
    const bytes = new Uint8Array(await (proof.files ?? [])[0].slice(0, PROOF_BYTES_MAX).arrayBuffer());
    const {
      charter: {rules},
      transactions,
      isFinal,
      header
    } = await verifyProof(bytes, trusted.value.trim());
    check(transactions.length, 'incomplete', 'The proof contains no transaction.');
    const [{body, timeMillis}] = transactions;
    const [file] = document.files ?? [];
    check(
      !file || hex(await hashed(file, progress)) === hex(body.notarisation ?? []),
      'other-document',
      'The proof is not for this file: it is another one, or it was changed.'
    );
    const {rows} = details(body, {
      address: address => addressText(rules.addressPrefix, address),
      amount: units => amountText(rules.unit ?? {symbol: '', decimals: 0}, units)
    });
    const name = transactions
      .map(each => nameIn(each.body, body.sender))
      .filter(Boolean)
      .pop();
    open({
      title: isFinal ? 'The proof is valid' : 'Not proven',
      content: [
        isFinal
          ? p(`✓ This is final in the network ${rules.name}.`, 'good')
          : p(
              `This network has no validators. Ask a peer that you trust whether block ${header.height} is that of` +
                ' the proof; “kindling verify” shows how.',
              'bad'
            ),
        facts([['File', file?.name], ['Signed by', name], ...rows, ['Time', when(timeMillis)]]),
        isFinal &&
          Date.now() - rules.genesisTimeMillis > TRUSTING_PERIOD_MILLIS &&
          p('The network is more than 400 days old. Its former validators could forge a proof together.', 'quiet')
      ]
    });
  };
  return {
    title: 'Check a proof',
    content: [
      form(
        'Check',
        verify,
        field('Proof', proof),
        field('The notarised file (optional)', document),
        field('Fingerprint of the network, from a source that you trust', trusted),
        progress
      )
    ]
  };
}
