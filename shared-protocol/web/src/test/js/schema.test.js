import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {test} from 'node:test';
import {SCHEMA} from '../../main/resources/org/kindling/web/kindling/schema.js';

const PROTO = ['ledger', 'identity', 'proof']
  .map(name => readFileSync(new URL(`../../../../protocol/src/main/protobuf/kindling/${name}.proto`, import.meta.url)))
  .join('\n')
  .replace(/\/\/.*/g, '');

/** Fields that only the capsule of a peer has. */
const LEFT_OUT = ['InvitationMessage.secret', 'InvitationMessage.renewal', 'InvitationMessage.newSecret'];
/** Where one message of the wallet stands for several, their fields have the names of the first. */
const RENAMED = {
  'SignedSealMessage.validator': 'operator',
  'AllocationMessage.owner': 'to',
  'FounderMessage.stake': 'weight'
};
/** The wallet keeps these messages as bytes. */
const OPAQUE = ['OriginMessage'];

/** The fields of a message of the .proto files, in the order of their numbers, which is that of the encoding. */
function declared(proto, message) {
  const [, body] = proto.match(new RegExp(`^message ${message} \\{(\\}|.*?^\\})`, 'ms'));
  const choices = body.match(/oneof \w+ \{.*?\}/gs)?.join() ?? '';
  return Array.from(body.matchAll(/(repeated )?(\w+) (\w+) = (\d+)/g), ([text, repeated, type, name, number]) => ({
    number: Number(number),
    name: name.replace(/_(.)/g, (_, letter) => letter.toUpperCase()),
    type: OPAQUE.includes(type) ? 'bytes' : type.replace(/^(uint32|uint64|bool)$/, 'uint'),
    isList: Boolean(repeated),
    isChoice: choices.includes(text)
  }))
    .filter(({name}) => !LEFT_OUT.includes(`${message}.${name}`))
    .sort((a, b) => a.number - b.number);
}

/** Compares a message and all that it contains, and returns their names in the schema. */
function compare(proto, own, message) {
  const fields = Array.from(SCHEMA[own].matchAll(/(\d+) (\w+) (\w+)([*?]?)/g));
  const wanted = declared(proto, message);
  assert.deepEqual(
    fields.map(([, number, name, type, mark]) => [
      Number(number),
      name,
      type in SCHEMA ? 'message' : type.replace(/^\d+$/, 'bytes'),
      mark === '*'
    ]),
    wanted.map(({number, name, type, isList}) => [
      number,
      RENAMED[`${message}.${name}`] ?? name,
      type.endsWith('Message') ? 'message' : type,
      isList
    ]),
    `${own} in schema.js differs from ${message}`
  );
  return fields
    .flatMap(([, , name, type, mark], i) => {
      assert.ok(!wanted[i].isChoice || mark === '?', `${own}.${name} is one of several, so it needs a ?`);
      return type in SCHEMA ? compare(proto, type, wanted[i].type) : [];
    })
    .concat(own);
}

const compareAll = proto => ['Transaction', 'Proof', 'WalletLink'].flatMap(own => compare(proto, own, `${own}Message`));

test('each message has the fields of the .proto files', () => {
  assert.deepEqual(new Set(compareAll(PROTO)), new Set(Object.keys(SCHEMA)));
});

test('a changed, added or removed field of a .proto file is noticed', () => {
  const field = 'uint64 unstaked = 2;';
  for (const changed of [
    'uint64 unstaked = 4;',
    'uint64 released = 2;',
    'fixed64 unstaked = 2;',
    `repeated ${field}`,
    `${field} bytes note = 4;`,
    ''
  ]) {
    assert.throws(() => compareAll(PROTO.replace(field, changed)), /Withdrawal in schema.js differs/, changed);
  }
});
