// Notarising files, and saving and checking proofs.
import {proofPath} from '../kindling/client.js';
import {TRUSTING_PERIOD_MILLIS, addressText, hashFile, hex, nameIn, verifyProof} from '../kindling/index.js';
import {subjectsOf} from './attachments.js';
import {details, wordsOf} from './deeds.js';
import {VERBATIM, button, confirmation, facts, field, fill, folded, form, h, open, p} from './dom.js';
import {filesPart} from './files.js';
import {shownAmount, t, when} from './language.js';
import {payBackButton} from './pay.js';
import {demand} from './refusals.js';
import {download} from './sharing.js';
import {sendOrPassOn} from './signing.js';

/** @typedef {import('./wallet.js').Wallet} Wallet */
/** @typedef {import('./dom.js').Screen} Screen */

const PROOF_BYTES_MAX = 8 << 20;

/** @type {(file: File, progress: HTMLElement) => Promise<Uint8Array>} */
const hashed = (file, progress) =>
  hashFile(file, share => fill(progress, t('reading', {percent: Math.floor(100 * share)}))).finally(() =>
    fill(progress)
  );

/** @type {(wallet: Wallet, transaction: import('../kindling/proofs.js').ProvenTransaction, name?: string) => Screen} */
export function receiptScreen(wallet, {id, body, timeMillis}, name = id.slice(0, 8)) {
  const save = async () =>
    download(
      `${name}.proof`,
      await wallet.client.ask(async peer => {
        const bytes = await peer.bytes(proofPath({transactions: id}));
        const {transactions} = await verifyProof(bytes, wallet.fingerprint);
        demand(transactions.length === 1 && transactions[0].id === id, t('catchingUp'));
        return bytes;
      })
    );
  const {rows, isKnown} = details(body, wordsOf(wallet));
  const attached = filesPart(wallet, subjectsOf({id, body}, wallet.account));
  return {
    title: t('receipt'),
    onChange: attached.onChange,
    content: [
      facts([...rows.filter(([title]) => isKnown || title !== t('does')), [t('time'), when(timeMillis)]]),
      isKnown && button(t('saveProof'), save, 'main'),
      payBackButton(wallet, id, body),
      ...attached.content,
      folded(
        t('details'),
        facts([
          [t('transaction'), id],
          [t('outsiderChecks'), isKnown && wallet.fingerprint]
        ])
      )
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
      title: t('confirm'),
      content: [
        facts([
          [t('file'), file.name],
          ['SHA-256', hex(hash)],
          [t('notarisedAlready'), first && when(first.timeMillis)]
        ]),
        first && button(t('showReceipt'), () => open(receiptScreen(wallet, first, file.name))),
        confirmation(first ? t('notariseAgain') : t('notarise'), () => sendOrPassOn(wallet, {notarisation: hash}))
      ]
    });
  };
  return {
    title: t('notariseFile'),
    content: [p(t('notariseWhy')), form(t('continue'), review, field(t('file'), input), progress)]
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
    demand(transactions.length, t('proofEmpty'));
    const [{body, timeMillis}] = transactions;
    const [file] = document.files ?? [];
    demand(!file || hex(await hashed(file, progress)) === hex(body.notarisation ?? []), t('otherFile'));
    const {rows} = details(body, {
      address: address => addressText(rules.addressPrefix, address),
      amount: units => shownAmount(rules.unit ?? {symbol: '', decimals: 0}, units)
    });
    const name = transactions
      .map(each => nameIn(each.body, body.sender))
      .filter(Boolean)
      .pop();
    open({
      title: isFinal ? t('proofValid') : t('proofInvalid'),
      content: [
        isFinal ? p(t('finalIn', {name: rules.name}), 'good') : p(t('noValidators', {height: header.height}), 'bad'),
        facts([[t('file'), file?.name], [t('signedBy'), name], ...rows, [t('time'), when(timeMillis)]]),
        isFinal && Date.now() - rules.genesisTimeMillis > TRUSTING_PERIOD_MILLIS && p(t('oldNetwork'), 'quiet')
      ]
    });
  };
  return {
    title: t('checkProof'),
    content: [
      form(
        t('check'),
        verify,
        field(t('proof'), proof),
        field(t('notarisedFile'), document),
        field(t('trustedFingerprint'), trusted),
        progress
      )
    ]
  };
}
