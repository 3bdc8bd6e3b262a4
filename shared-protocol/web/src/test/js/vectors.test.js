import assert from 'node:assert/strict';
import {readFileSync, readdirSync} from 'node:fs';
import {test} from 'node:test';
import * as kindling from 'kindling-client';
import {isSigned} from '../../main/resources/org/kindling/web/kindling/keys.js';
import {trustInFounders} from '../../main/resources/org/kindling/web/kindling/validators.js';

const {Key, decode, encode, fromHex, hex, verifyProof} = kindling;
const VECTORS = new URL('../../../../protocol/src/test/resources/vectors/wire/', import.meta.url);

function vector(name) {
  const lines = readFileSync(new URL(`${name}.txt`, VECTORS), 'utf8')
    .trimEnd()
    .split('\n');
  const derived = Object.fromEntries(lines.filter(line => /^\w/.test(line)).map(line => line.split(' ')));
  return {
    ...derived,
    bytes: fromHex(
      lines
        .filter(line => line.startsWith('  '))
        .join('')
        .replaceAll(' ', '')
    )
  };
}

const typed = name => JSON.parse(readFileSync(new URL(`../../typed/${name}.json`, VECTORS), 'utf8'));
const named = start =>
  readdirSync(VECTORS)
    .filter(file => file.startsWith(start))
    .map(file => file.slice(0, -4));
const key = number => new Key(new Uint8Array(32).fill(number));

/** The same numbers in every run. */
function seeded(state) {
  return limit => (state = (state * 48271) % 2147483647) % limit;
}

test('every kind of transaction has its id, its sender and its signature', () => {
  assert.ok(named('transaction-').length >= 15);
  for (const name of named('transaction-')) {
    const {bytes, id, sender} = vector(name);
    const {body} = decode('Transaction', bytes);
    assert.equal(hex(kindling.transactionId(body)), id, name);
    assert.equal(kindling.addressText('kv', kindling.addressOf(body.sender)), sender, name);
    assert.deepEqual(kindling.parseAddress('kv', sender.toUpperCase()), kindling.addressOf(body.sender));
    if (hex(body.sender) === hex(key(1).publicKey)) {
      assert.deepEqual(encode('Transaction', kindling.signed({body}, key(1))), bytes, name);
    }
  }
});

test('the wallet has words for every kind of transaction, or calls it another entry on purpose', () => {
  const file = new URL('../../main/resources/org/kindling/web/wallet/deeds.js', import.meta.url);
  const source = readFileSync(file, 'utf8');
  const common = ['network', 'branch', 'sender', 'nonce', 'fee', 'expiry', 'signers'];
  const others = ['inscription', 'newSecret', 'ready', 'recovery', 'stake', 'unstake', 'withdrawal'];
  const kinds = named('transaction-').flatMap(name => {
    const {body} = decode('Transaction', vector(name).bytes);
    return Object.keys(body).filter(field => body[field] !== undefined && !common.includes(field));
  });

  assert.equal(kinds.length, named('transaction-').length);
  assert.deepEqual(kinds.filter(kind => !source.includes(`body.${kind}`)).sort(), others);
});

test('a failure notarises the transaction that it carries', () => {
  const {body, failed} = decode('Transaction', vector('failure').bytes);
  const {id, bytes} = vector('transaction-transfer');

  assert.deepEqual([hex(body.notarisation), body.expiry, hex(failed)], [id, 0, hex(bytes)]);
});

test('specs, headers and certificates are read', () => {
  const types = {'network-spec': 'Spec', 'block-header': 'Header', certificate: 'Certificate'};
  for (const [start, type] of Object.entries(types)) {
    for (const name of named(start))
      assert.deepEqual(encode(type, decode(type, vector(name).bytes)), vector(name).bytes);
  }
});

test('a second signer completes a transaction', async () => {
  const request = kindling.requestText(decode('Transaction', vector('payment-partly-signed').bytes));
  const {transaction} = await kindling.parseRequest(`> ${request.slice(0, 70)}\n> ${request.slice(70)}`);
  const complete = [2, 3, 4].map(number => hex(encode('Transaction', kindling.signed(transaction, key(number)))));
  assert.equal(kindling.missingSignatures(transaction), 1);
  assert.ok(complete.includes(hex(vector('payment-of-two-signers').bytes)));
});

test('a proof leads through a change of validators and a recovery, also without WebCrypto', async context => {
  const {bytes, fingerprint} = vector('proof-with-evidence');
  const proven = await verifyProof(bytes, fingerprint);
  assert.deepEqual([...proven.accounts.values()], [{balance: 2550, nonce: 3}]);
  assert.deepEqual(
    proven.transactions.map(each => each.cursor),
    ['2.1']
  );
  assert.deepEqual(Object.keys(proven.trust.weights), [hex(key(6).publicKey)]);
  await assert.rejects(verifyProof(bytes, '0'.repeat(64)), {code: 'other-network'});
  await assert.rejects(verifyProof(bytes, fingerprint, {trust: {...proven.trust, slot: 1e6}}), {code: 'stale'});

  context.mock.method(crypto.subtle, 'importKey', () => Promise.reject(new Error('plain HTTP')));
  assert.deepEqual((await verifyProof(bytes, fingerprint)).trust, proven.trust);
  const forged = decode('Proof', bytes.slice());
  forged.finality.certificate.signatures[0][0] ^= 1;
  await assert.rejects(verifyProof(encode('Proof', forged), fingerprint), {code: 'forged'});
});

test('signatures get the verdicts of the peers, with and without WebCrypto', async context => {
  const samples = readFileSync(new URL('../ed25519/samples.txt', VECTORS), 'utf8').trimEnd().split('\n');
  const judgeAll = async () => {
    for (const [id, signer, message, signature, verdict] of samples.map(line => line.split(' '))) {
      assert.equal(await isSigned(fromHex(signer), fromHex(message), fromHex(signature)), verdict === 'ACCEPTED', id);
    }
  };
  assert.ok(samples.length > 50);
  await judgeAll();
  context.mock.method(crypto.subtle, 'importKey', () => Promise.reject(new Error('plain HTTP')));
  await judgeAll();

  const random = seeded(Number(process.env.KINDLING_SEED ?? 44));
  const bytes = () => Uint8Array.from({length: 32}, () => random(256));
  for (let i = 0; i < Number(process.env.KINDLING_RUNS ?? 2000) / 20; i++) {
    const [signer, message] = [new Key(bytes()), bytes()];
    const parts = [signer.publicKey, message, signer.sign(message)];
    assert.ok(await isSigned(...parts), `run ${i}`);
    const changed = parts[random(3)];
    changed[random(changed.length)] ^= 1 << random(8);
    assert.ok(!(await isSigned(...parts)), `run ${i}, changed`);
  }
});

test('the header of the target is not final, and no step may be left out', async () => {
  const {bytes, fingerprint} = vector('proof-with-evidence');
  const proof = decode('Proof', bytes);
  const changed = change => verifyProof(encode('Proof', {...proof, ...change}), fingerprint);
  await assert.rejects(changed({header: proof.finality.target, accounts: [], transactions: []}), {code: 'forged'});
  for (const step of proof.steps) {
    await assert.rejects(changed({steps: proof.steps.filter(other => other !== step)}), {code: 'untrusted'});
  }
});

test('an invitation without its join makes no administrator, and an entering validator needs the image', async () => {
  const {bytes, fingerprint} = vector('proof-with-evidence');
  const without = part => {
    const proof = decode('Proof', bytes);
    delete proof.steps.at(-1).recovered[part];
    return verifyProof(encode('Proof', proof), fingerprint);
  };
  const refusal = {code: 'unproven-administrator', message: /make a new proof/};
  await assert.rejects(verifyProof(vector('proof').bytes, fingerprint), refusal);
  await assert.rejects(without('joins'), refusal);
  await assert.rejects(without('finality'), {code: 'untrusted'});
});

test('an administrator that was seen removed excludes no validator', async () => {
  const {bytes, fingerprint} = vector('proof-with-evidence');
  const {charter, steps} = decode('Proof', bytes);
  const [founder, invited] = [charter.rules.membership.admins[0], steps.at(-1).recovered.joins[0].body.sender].map(hex);
  const having = roles => verifyProof(bytes, fingerprint, {trust: {...trustInFounders(charter), roles}});
  const succeeded = {[founder]: 4, [invited]: 3};

  await assert.rejects(having({[invited]: 4}), {code: 'untrusted'});
  assert.deepEqual((await having(succeeded)).trust.roles, succeeded);
});

test('a proof file with any bit flipped is refused', async () => {
  const {bytes, fingerprint} = vector('proof-with-evidence');
  const file = encode('Proof', {...decode('Proof', bytes), accounts: []});
  await verifyProof(file, fingerprint);
  // Every byte, and every position in a byte.
  for (let bit = 0; bit < 8 * file.length; bit += 7) {
    const flipped = file.slice();
    flipped[bit >> 3] ^= 1 << (bit % 8);
    await assert.rejects(verifyProof(flipped, fingerprint), kindling.KindlingError, `bit ${bit}`);
  }
});

test('random changes of a proof are refused or read as they are written', () => {
  const random = seeded(Number(process.env.KINDLING_SEED ?? 44));
  const {bytes} = vector('proof-with-evidence');
  for (let i = 0; i < Number(process.env.KINDLING_RUNS ?? 2000); i++) {
    const changed = [...bytes];
    changed.splice(random(changed.length), random(4), ...Array.from({length: random(4)}, () => random(256)));
    try {
      assert.deepEqual([...encode('Proof', decode('Proof', Uint8Array.from(changed)))], changed);
    } catch (error) {
      assert.ok(error instanceof kindling.KindlingError, error);
    }
  }
});

test('a link is read and written as by the commands, and refused if it is cut', () => {
  const {link, fingerprint} = vector('proof');
  const read = kindling.parseLink(link);
  assert.equal(hex(read.fingerprint), fingerprint);
  assert.equal(read.invitation.name, 'Änna');
  assert.equal(kindling.linkText(read), link);
  for (let length = 0; length < link.length; length++) {
    assert.throws(() => kindling.parseLink(link.slice(0, length)), kindling.KindlingError);
  }
});

test('words are read as people type them', async () => {
  const words = await kindling.newWords(new Uint8Array(32).fill(7));
  const numbered = words.split(' ').map((word, i) => `${i + 1}. ${word.slice(0, 4).toUpperCase()}`);
  assert.equal(await kindling.parseWords(numbered.reverse().join('\n')), words);
  await assert.rejects(kindling.parseWords(words.split(' ').reverse().join(' ')), /wrong order/);
  await assert.rejects(kindling.parseWords(words.replace(/\w+$/, 'xyzzy')), {values: {position: 24}});
  await assert.rejects(kindling.parseWords(words.replace(/\w+$/, '')), {values: {count: 23}});
});

test('amounts are read as they are written', () => {
  const random = seeded(44);
  for (let i = 0; i < 2000; i++) {
    const unit = {symbol: i % 2 ? '€' : '', decimals: random(10)};
    const units = random(2 ** 31) * random(2 ** 22);
    assert.equal(kindling.parseAmount(unit, kindling.amountText(unit, units)), units);
  }
});

test('the example amounts are read or refused as by the commands', () => {
  assert.ok(typed('amounts').length > 20);
  for (const {texts, units, refusal, ...unit} of typed('amounts')) {
    for (const text of texts) {
      const read = () => kindling.parseAmount(unit, text);
      if (refusal) assert.throws(read, {code: 'bad-amount', message: RegExp(refusal)}, text);
      else assert.equal(read(), units, text);
    }
  }
});

test('cents are read as other countries write them', () => {
  const random = seeded(56);
  for (const locale of ['en', 'de', 'de-CH', 'fr', 'es', 'ar-EG', 'fa', 'my']) {
    const format = new Intl.NumberFormat(locale, {minimumFractionDigits: 2});
    for (let i = 0; i < 250; i++) {
      const units = random(10 ** random(10)) * random(10 ** random(5));
      const text = format.format(units / 100);
      assert.equal(kindling.parseAmount({symbol: 'EUR', decimals: 2}, text), units, text);
    }
  }
});

test('a link and a request to sign survive a mail, and a damaged request is refused', async () => {
  const request = kindling.requestText(decode('Transaction', vector('payment-partly-signed').bytes));
  const {link} = vector('proof');
  const [parts, random] = [typed('mails'), seeded(1)];
  const any = name => parts[name][random(parts[name].length)];
  const mailed = text => {
    const lines = text.replaceAll(...any('replacements')).match(RegExp(`.{1,${5 + random(150)}}`, 'g'));
    return any('surroundings').replace('%s', lines.join(any('breaks')));
  };
  for (const mail of [text => `${text.slice(0, -9)}, sorry, again: ${text}`, ...Array(200).fill(mailed)]) {
    const [withRequest, withLink] = [mail(request), mail(link)];
    assert.equal(kindling.requestText((await kindling.parseRequest(withRequest)).transaction), request, withRequest);
    assert.equal(kindling.linkText(kindling.parseLink(withLink)), link, withLink);
  }
  for (let length = 0; length < request.length; length += 7) {
    await assert.rejects(kindling.parseRequest(`${request.slice(0, length)}\nThanks`), {code: 'bad-request'});
  }
});

test('names with joiners survive, and formulas stay text', () => {
  assert.equal(kindling.shownName(kindling.storedName('👩‍🌾 Anna')), '👩‍🌾 Anna');
  assert.throws(() => kindling.storedName('An\u202ena'), {code: 'bad-name'});
  assert.equal(kindling.csv([['=1+1', 'a"b']]), `"'=1+1","a""b"\r\n`);
});

test('the largest request to co-sign is read from a mail', async () => {
  const signers = Array.from({length: 16}, (_, i) => key(i + 1)).sort((a, b) =>
    hex(a.publicKey).localeCompare(hex(b.publicKey))
  );
  const {body} = decode('Transaction', vector('payment-partly-signed').bytes);
  const largest = {
    ...body,
    transfer: undefined,
    inscription: new Uint8Array(60 << 10).fill(251),
    signers: {needed: 16, keys: signers.map(each => each.publicKey)}
  };
  const transaction = signers.slice(1).reduce((partly, each) => kindling.signed(partly, each), {body: largest});
  const text = kindling.requestText(transaction);

  const read = await kindling.parseRequest(`Hello,\n> ${text.replace(/.{70}/g, '$&\n> ')}\n\nBest wishes`);

  assert.ok(text.length > 80_000);
  assert.equal(kindling.requestText(read.transaction), text);
});
